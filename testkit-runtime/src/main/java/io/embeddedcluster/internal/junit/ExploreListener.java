package io.embeddedcluster.internal.junit;

import io.embeddedcluster.internal.config.JvmSettings;
import io.embeddedcluster.internal.explore.junit.JunitExplorer;
import io.embeddedcluster.internal.junit.platform.AutoDetection;
import io.embeddedcluster.internal.junit.platform.BuildTool;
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
        if (isOn) {
            AutoDetection.enable(AutoDetection.parametersOf(plan));
        }
        JunitExplorer.planBegins(isOn);
        if (isOn) {
            JunitExplorer.noteClasses(classesOf(plan).toList());
        }
        if (isOn || hasFaultTemplate(plan)) {
            JunitExplorer.noteOpenPorts();
        }
        if (BuildTool.MAVEN.isCaller()) {
            JunitExplorer.mavenBegins(plan.getRoots().stream()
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
        JunitExplorer.planEnds(isOn && plan.containsTests());
    }
}
