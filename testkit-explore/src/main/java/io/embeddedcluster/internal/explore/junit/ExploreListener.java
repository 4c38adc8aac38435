package io.embeddedcluster.internal.explore.junit;

import io.embeddedcluster.internal.config.JvmSettings;
import io.embeddedcluster.internal.explore.run.store.OpenPorts;
import io.embeddedcluster.internal.explore.setting.ExplorationSpec;
import io.embeddedcluster.internal.junit.ConfigurationParameters;
import io.embeddedcluster.internal.junit.FaultTemplate;
import io.embeddedcluster.internal.junit.platform.AutoDetection;
import io.embeddedcluster.internal.junit.platform.BuildTool;
import io.embeddedcluster.internal.jvm.BuildConsole;
import java.util.stream.Stream;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Lets the switch see the tests without an annotation of the testkit, and writes the page of the build after the last test.
 * JUnit's launcher loads this class as a service.
 */
public final class ExploreListener implements TestExecutionListener {

    private boolean isOn;

    /** Called by JUnit's launcher. */
    public ExploreListener() {}

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        isOn = JvmSettings.value(ConfigurationParameters.EXPLORE)
                .or(() -> AutoDetection.parametersOf(plan).apply(ConfigurationParameters.EXPLORE))
                .filter(value -> !value.strip().equals("false"))
                .isPresent();
        ExploringJvm jvm = ExploringJvm.get();
        if ((isOn || JvmSettings.value(ExplorationSpec.MINUTES).isPresent())
                && (BuildTool.MAVEN.isCaller() || BuildTool.GRADLE.isCaller())) {
            jvm.sharesSuites = true;
        }
        if (isOn) {
            // Reference settings#explorations-in-a-build: The setting `embeddedcluster.explore` turns on JUnit's
            // automatic detection of extensions. Before JUnit 5.12, this also activates the extensions of other
            // libraries on your class path.
            AutoDetection.enable(AutoDetection.parametersOf(plan));
            jvm.switchUse.noteClasses(classesOf(plan).toList());
        }
        if (isOn || hasFaultTemplate(plan)) {
            // The tests have not started the servers that listen already.
            OpenPorts unusedAreKept = jvm.earlierPorts();
        }
        if (BuildTool.MAVEN.isCaller()) {
            jvm.listedFinds.addClassesOfMaven(plan.getRoots().stream()
                    .flatMap(engine -> plan.getChildren(engine).stream())
                    .map(TestIdentifier::getUniqueId)
                    .toList());
        }
    }

    private static Stream<Class<?>> classesOf(TestPlan plan) {
        return plan.getRoots().stream()
                .flatMap(engine -> plan.getDescendants(engine).stream())
                .flatMap(each -> each.getSource().stream())
                .flatMap(
                        source -> source instanceof ClassSource type ? Stream.of(type.getJavaClass()) : Stream.empty());
    }

    /** A plan without a template may lack the classes of Jupiter. */
    private static boolean hasFaultTemplate(TestPlan plan) {
        return plan.countTestIdentifiers(each -> each.getUniqueId().contains("[test-template:")) > 0
                && classesOf(plan)
                        .anyMatch(type -> !ReflectionSupport.findMethods(
                                        type, FaultTemplate::runs, HierarchyTraversalMode.TOP_DOWN)
                                .isEmpty());
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        ExploringJvm jvm = ExploringJvm.get();
        jvm.linesOfSeveralTests.takeRemarks().forEach(System.out::println);
        jvm.newExplorations.publish().forEach(BuildConsole::print);
        if (isOn && plan.containsTests()) {
            jvm.switchUse.takeComplaint().ifPresent(BuildConsole::print);
        }
    }
}
