package io.embeddedcluster;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import io.embeddedcluster.fault.Event;
import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.host.UnpausedTime;
import io.embeddedcluster.internal.journal.Wakeups;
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
            ".internal.junit.chaos",
            ".internal.junit",
            ".internal.junit.cluster",
            ".internal.junit.retry",
            ".internal.junit.spelling",
            ".internal.command",
            ".internal.junit.platform",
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
            ".internal.host.live.spill",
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

    RuntimeArchitectureTest() {
        super(Path.of("..", "..", "testkit-runtime"));
    }

    @Override
    protected List<String> layers() {
        return LAYERS;
    }

    /** The factory {@code World.of} knows its implementation. */
    @Override
    protected boolean isExempt(Dependency dependency) {
        return dependency.getOriginClass().isEquivalentTo(World.class)
                && dependency.getTargetClass().isEquivalentTo(JoinedWorld.class);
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
                        "..internal.bridge",
                        "..internal.library",
                        "..internal.junit..",
                        "..internal.jvm",
                        "..internal.world",
                        "..internal.caller",
                        "..internal.moment",
                        "..internal.rest",
                        "..internal.source",
                        "..internal.application")
                .or(belongToAnyOf(
                        Polling.class, UnpausedTime.class, Wakeups.class, World.class, TrustedCertificate.class))
                .or(simpleName("Deadline"));
    }

    @Test
    void onlyTheBridgeHasStaticStateOfExplorations() {
        assertThat(StaticState.of(code().that(resideInAnyPackage("..internal.bridge", "..internal.jvm")
                        .and(not(belongToAnyOf(Bridge.class))))))
                .isEmpty();
    }

    @Test
    void anUnknownKindOfEventIsRefused() {
        assertThatThrownBy(() -> Event.ofKind("raft-leader-electd"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("kind: raft-leader-electd (expected: one of ")
                .hasMessageContaining(" raft-leader-elected,");
    }
}
