package io.embeddedcluster;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaModifier;
import io.embeddedcluster.fault.Event;
import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.explore.junit.JunitExplorer;
import io.embeddedcluster.internal.explore.plan.Timing;
import io.embeddedcluster.internal.explore.program.ProgramExplorer;
import io.embeddedcluster.internal.explore.run.hold.TestWaits;
import io.embeddedcluster.internal.explore.run.store.StoreWatch;
import io.embeddedcluster.internal.explore.run.way.Calibration;
import io.embeddedcluster.internal.explore.run.way.Way;
import io.embeddedcluster.internal.host.UnpausedTime;
import io.embeddedcluster.internal.journal.Wakeups;
import io.embeddedcluster.internal.jvm.SkippedTime;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.support.ModuleRules;
import io.embeddedcluster.world.TrustedCertificate;
import io.embeddedcluster.world.World;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rules of every module for {@code testkit-runtime}, whose own tests cannot use this module. */
class RuntimeArchitectureTest extends ModuleRules {

    private static final List<String> LAYERS = List.of(
            ".world.junit",
            ".linearizability",
            ".internal.explore.junit",
            ".internal.junit.chaos",
            ".internal.junit",
            ".internal.junit.cluster",
            ".internal.junit.retry",
            ".internal.junit.spelling",
            ".internal.command",
            ".internal.explore.program",
            ".internal.explore.summary.overview",
            ".internal.junit.platform",
            ".internal.explore",
            ".internal.explore.confirm",
            ".internal.explore.plan.agenda",
            ".internal.explore.summary",
            ".internal.explore.explain",
            ".internal.explore.run.way",
            ".internal.explore.setting",
            ".internal.explore.run.kept",
            ".internal.explore.run",
            ".internal.explore.plan",
            ".internal.explore.plan.count",
            ".internal.explore.judge",
            ".internal.explore.run.hold",
            ".internal.explore.record",
            ".internal.explore.run.stub",
            ".internal.explore.run.hook",
            ".internal.explore.run.store",
            ".internal.explore.run.worker",
            ".internal.bridge",
            ".internal.world",
            ".internal.caller",
            ".internal.rest",
            ".internal.moment",
            ".internal.source",
            ".internal.application",
            ".internal.http",
            ".internal.toxiproxy",
            ".internal.report",
            ".internal.fault",
            ".internal.engine.process",
            ".internal.engine.live",
            ".internal.engine",
            ".internal.queue",
            ".internal.effect",
            ".internal.catalog",
            ".internal.history",
            ".internal.raft",
            ".internal.observer",
            ".internal.passage",
            ".internal.host.live",
            ".internal.host.live.certificate",
            ".internal.host.live.http",
            ".internal.jvm",
            ".internal.library",
            ".internal.host.toxic",
            ".internal.host",
            ".internal.edge",
            ".internal.config",
            ".world",
            ".fault",
            ".internal.journal",
            ".check",
            ".history",
            ".internal.text");

    private static final String TREE = "..internal.explore..";

    RuntimeArchitectureTest() {
        super(Path.of("..", "..", "testkit-runtime"));
    }

    @Override
    protected List<String> layers() {
        return LAYERS;
    }

    /**
     * The factory {@code World.of} knows its implementation. The extension calls the exploration, which uses the declarations of the extension:
     * published classes inherit from both parts of the package {@code junit}, so this package cannot be split.
     */
    @Override
    protected boolean isExempt(Dependency dependency) {
        JavaClass target = dependency.getTargetClass();
        return (dependency.getOriginClass().isEquivalentTo(World.class) && target.isEquivalentTo(JoinedWorld.class))
                || (dependency.getOriginClass().getPackageName().endsWith(".internal.junit")
                        && target.isEquivalentTo(JunitExplorer.class));
    }

    @Override
    protected DescribedPredicate<JavaClass> nodeCode() {
        return resideInAnyPackage("..internal.raft..", "..internal.passage..");
    }

    /** Beside the live host, these are child processes, programs, the JUnit extension, and the waits and files of a test. */
    @Override
    protected DescribedPredicate<JavaClass> mayUseTheSystem() {
        return resideInAnyPackage(
                        "..internal.host.live..",
                        "..internal.engine.process",
                        "..internal.command",
                        "..internal.library",
                        "..internal.junit..",
                        "..internal.explore",
                        "..internal.explore.confirm",
                        "..internal.explore.junit",
                        "..internal.explore.plan..",
                        "..internal.explore.program",
                        "..internal.explore.record",
                        "..internal.explore.run..",
                        "..internal.explore.setting",
                        "..internal.explore.summary..",
                        "..internal.jvm",
                        "..internal.world",
                        "..internal.caller",
                        "..internal.moment",
                        "..internal.rest",
                        "..internal.source",
                        "..internal.application")
                .or(belongToAnyOf(
                        Polling.class, UnpausedTime.class, Wakeups.class, World.class, TrustedCertificate.class))
                .or(simpleName("Deadline"))
                .or(simpleName("CurePage"));
    }

    @Test
    void onlyTheExtensionAndTheLauncherEnterTheExploration() {
        assertThat(code().stream()
                        .filter(not(resideInAPackage(TREE)))
                        .flatMap(each -> each.getDirectDependenciesFromSelf().stream())
                        .filter(dependency -> resideInAPackage(TREE)
                                .test(dependency.getTargetClass().getBaseComponentType()))
                        .filter(dependency -> !isEntry(dependency.getOriginClass(), dependency.getTargetClass()))
                        .map(Dependency::getDescription))
                .isEmpty();
    }

    private static boolean isEntry(JavaClass origin, JavaClass target) {
        return (resideInAnyPackage("..internal.junit", "..world.junit").test(origin)
                        && belongToAnyOf(JunitExplorer.class).test(target))
                || (resideInAPackage("..internal.command").test(origin)
                        && belongToAnyOf(ProgramExplorer.class).test(target));
    }

    @Test
    void onlyTheWayAsksWhetherTimeIsSkipped() {
        noClasses()
                .that(resideInAPackage(TREE).and(not(belongToAnyOf(Timing.class, Way.class, Calibration.class))))
                .should()
                .accessField(Timing.class, "SKIPPED")
                .orShould()
                .accessField(Timing.class, "REAL")
                .check(code());
        // These two classes work with the agent itself.
        noClasses()
                .that(resideInAPackage(TREE).and(not(belongToAnyOf(Timing.class, TestWaits.class, StoreWatch.class))))
                .should()
                .callMethod(SkippedTime.class, "isOn")
                .check(code());
    }

    @Test
    void onlyTheBridgeHasStaticState() {
        assertThat(code().stream()
                        .filter(resideInAnyPackage(TREE, "..internal.bridge", "..internal.jvm")
                                .and(not(belongToAnyOf(Bridge.class))))
                        .flatMap(each -> each.getFields().stream())
                        .filter(field -> field.getModifiers().contains(JavaModifier.STATIC)
                                && !field.getName().startsWith("$"))
                        .filter(field -> !field.getModifiers().contains(JavaModifier.FINAL) || mayHoldState(field))
                        .map(JavaField::getFullName))
                .isEmpty();
    }

    /** A constant has its collections from factories such as {@code List.of}, so its class makes no changeable object when it is initialized. */
    private static boolean mayHoldState(JavaField field) {
        return field.getOwner().getStaticInitializer().stream()
                .flatMap(initializer -> initializer.getCallsFromSelf().stream())
                .map(JavaAccess::getTargetOwner)
                .anyMatch(made -> made.getName()
                                .matches(
                                        "java\\.util\\.(concurrent\\..*|(Array|Linked|Hash|Tree|Weak|Identity).*)|.*ThreadLocal")
                        || made.isAssignableTo(ClassValue.class));
    }

    @Test
    void anUnknownKindOfEventIsRefused() {
        assertThatThrownBy(() -> Event.ofKind("raft-leader-electd"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("kind: raft-leader-electd (expected: one of ")
                .hasMessageContaining(" raft-leader-elected,");
    }
}
