package io.embeddedcluster;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.conditions.ArchConditions.callMethod;
import static com.tngtech.archunit.lang.conditions.ArchConditions.dependOnClassesThat;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import io.embeddedcluster.internal.kafka.log.ProducedRecords;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import io.embeddedcluster.internal.oauth.TokenLoginHandler;
import io.embeddedcluster.internal.zookeeper.session.SessionExpiry;
import io.embeddedcluster.internal.zookeeper.tree.HashOrderedSet;
import io.embeddedcluster.internal.zookeeper.tree.ZnodeTree;
import io.embeddedcluster.support.ModuleRules;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The rules of every module, and those that only brokers and quorum nodes have. */
class ArchitectureTest extends ModuleRules {

    /** The interface between the public API and the engines. */
    private static final String[] SEAM = {
        "io.embeddedcluster.internal.engine",
        "io.embeddedcluster.internal.engine.kafka",
        "io.embeddedcluster.internal.effect",
        "io.embeddedcluster.internal.fault",
        "io.embeddedcluster.internal.fault.kafka",
        "io.embeddedcluster.internal.journal",
        "io.embeddedcluster.internal.text",
        "io.embeddedcluster.internal.traffic"
    };

    private static final List<String> LAYERS = List.of(
            ".internal.launcher",
            ".internal.launcher.command",
            ".internal.launcher.demo",
            ".toxiproxy",
            ".listener",
            "",
            ".internal.traffic",
            ".internal.fault.kafka",
            ".internal.listener",
            ".internal.engine.real",
            ".internal.engine.existing",
            ".internal.engine.admin",
            ".internal.engine.embedded",
            ".internal.judge.recording",
            ".internal.judge.delivery",
            ".internal.judge.consistency",
            ".internal.judge.operation",
            ".internal.oauth",
            ".internal.engine.kafka",
            ".internal.judge.check",
            ".internal.kafka",
            ".internal.kafka.handler.records",
            ".internal.kafka.handler.topics",
            ".internal.kafka.handler.partitions",
            ".internal.kafka.handler.clients",
            ".internal.kafka.handler.configs",
            ".internal.kafka.handler.login",
            ".internal.kafka.handler.metadata",
            ".internal.kafka.handler.streams",
            ".internal.kafka.handler.sharegroups",
            ".internal.kafka.handler.groups",
            ".internal.kafka.handler.transactions",
            ".internal.kafka.handler.shares",
            ".internal.kafka.handler.forwarding",
            ".internal.kafka.server",
            ".internal.kafka.login",
            ".internal.kafka.acl",
            ".internal.kafka.share",
            ".internal.kafka.controller",
            ".internal.kafka.coordinator.streams",
            ".internal.kafka.coordinator.streams.topology",
            ".internal.kafka.coordinator.streams.task",
            ".internal.kafka.coordinator.group.share",
            ".internal.kafka.coordinator.group",
            ".internal.kafka.coordinator.group.assignor",
            ".internal.kafka.coordinator.transaction",
            ".internal.kafka.coordinator.sharestate",
            ".internal.kafka.coordinator",
            ".internal.kafka.replication",
            ".internal.kafka.fetcher",
            ".internal.kafka.quota",
            ".internal.kafka.peer",
            ".internal.kafka.replica",
            ".internal.kafka.log",
            ".internal.kafka.record",
            ".internal.kafka.znode",
            ".internal.kafka.metadata",
            ".internal.kafka.config",
            ".internal.kafka.wire",
            ".internal.kafka.rules",
            ".internal.kafka.model",
            ".internal.zookeeper",
            ".internal.zookeeper.server",
            ".internal.zookeeper.replicated",
            ".internal.zookeeper.config",
            ".internal.zookeeper.operator",
            ".internal.zookeeper.handler",
            ".internal.zookeeper.session",
            ".internal.zookeeper.watch",
            ".internal.zookeeper.tree",
            ".internal.zookeeper.gate",
            ".internal.zookeeper.client",
            ".internal.zookeeper.wire",
            ".internal.judge.promise",
            ".fault.kafka");

    @Override
    protected List<String> layers() {
        return LAYERS;
    }

    /** The generated messages belong to the layer of their codec. */
    @Override
    protected String layerOf(String packageName) {
        return packageName.replace(".kafka.wire.message", ".kafka.wire");
    }

    /** The engines list their capabilities by the constants that users see. */
    @Override
    protected boolean isExempt(Dependency dependency) {
        return dependency.getTargetClass().getBaseComponentType().isEquivalentTo(EngineCapability.class);
    }

    @Override
    protected DescribedPredicate<JavaClass> nodeCode() {
        return resideInAnyPackage("io.embeddedcluster.internal.kafka..", "io.embeddedcluster.internal.zookeeper..");
    }

    /** Two classes only look up in their maps, and {@code HashOrderedSet} is for elements whose hash is the same in each run. */
    @Override
    protected DescribedPredicate<JavaClass> mayHash() {
        return type(ZnodeTree.class).or(type(SessionExpiry.class)).or(type(HashOrderedSet.class));
    }

    @Override
    protected DescribedPredicate<JavaClass> mayUseTheSystem() {
        return resideInAnyPackage(
                "..internal.engine.real",
                "..internal.engine.existing",
                "..internal.oauth",
                "..internal.launcher..",
                "..internal.traffic");
    }

    @Test
    void thePublicApiUsesNoInternalPackageExceptTheEngineInterface() {
        noClasses()
                .that(resideInAnyPackage("io.embeddedcluster"))
                .should()
                .dependOnClassesThat(resideInAPackage("io.embeddedcluster.internal..")
                        .and(DescribedPredicate.not(resideInAnyPackage(SEAM))))
                .because("an engine can be exchanged only while nobody above the seam knows ours")
                .check(code());
    }

    @Test
    void theProgramUsesOnlyThePublicApi() {
        noClasses()
                .that()
                .resideInAPackage("io.embeddedcluster.internal.launcher..")
                .should()
                .dependOnClassesThat(resideInAPackage("io.embeddedcluster.internal..")
                        .and(DescribedPredicate.not(resideInAnyPackage(
                                "io.embeddedcluster.internal.launcher..", "io.embeddedcluster.internal.command"))))
                .check(code());
    }

    @Test
    void brokersKnowZooKeepersClientButNeitherItsServerNorConsensus() {
        DescribedPredicate<JavaClass> client = resideInAnyPackage(
                "io.embeddedcluster.internal.zookeeper.client..", "io.embeddedcluster.internal.zookeeper.wire..");
        noClasses()
                .that(resideInAPackage("io.embeddedcluster.internal.kafka.."))
                .should()
                .dependOnClassesThat(resideInAnyPackage(
                                "io.embeddedcluster.internal.zookeeper..", "io.embeddedcluster.internal.raft..")
                        .and(DescribedPredicate.not(client)))
                .check(code());
    }

    @Test
    void zooKeepersServerDoesNotUseItsClient() {
        noClasses()
                .that(resideInAPackage("io.embeddedcluster.internal.zookeeper.."))
                .and(DescribedPredicate.not(resideInAPackage("io.embeddedcluster.internal.zookeeper.client..")))
                .should()
                .dependOnClassesThat(resideInAPackage("io.embeddedcluster.internal.zookeeper.client.."))
                .check(code());
    }

    @Test
    void theControllerKnowsNoMessages() {
        noClasses()
                .that()
                .resideInAPackage("io.embeddedcluster.internal.kafka.controller..")
                .should()
                .dependOnClassesThat(resideInAPackage("io.embeddedcluster.internal.kafka.wire.."))
                .because("handlers translate between messages and what the controller is asked")
                .check(code());
    }

    @Test
    void theRulesOfBrokersAreDecisionsOnly() {
        classes()
                .that()
                .resideInAPackage("io.embeddedcluster.internal.kafka.rules")
                .should()
                .onlyDependOnClassesThat(resideInAnyPackage(
                        "io.embeddedcluster.internal.kafka.rules", "java.lang..", "java.util", "org.jspecify.."))
                .because("what is decided with is handed in, and what follows is for those who ask")
                .check(code());
    }

    @Test
    void theRulesOfReplicationArePure() {
        classes()
                .that()
                .resideInAPackage("io.embeddedcluster.internal.kafka.replica..")
                .should()
                .onlyDependOnClassesThat(resideInAnyPackage(
                        "io.embeddedcluster.internal.kafka.replica..",
                        "io.embeddedcluster.internal.kafka.log..",
                        "io.embeddedcluster.internal.kafka.model..",
                        "io.embeddedcluster.internal.kafka.rules",
                        "java.lang..",
                        "java.util..",
                        "java.nio",
                        "org.jspecify.."))
                .because("events come in and effects go out: host, messages, znodes and images are for those who carry"
                        + " the effects out")
                .check(code());
    }

    @Test
    void onlyTheProgramTrafficAndRealServersNeedTheUsersClients() {
        noClasses()
                .that(DescribedPredicate.not(resideInAnyPackage(
                        "io.embeddedcluster.internal.launcher..",
                        "io.embeddedcluster.internal.traffic",
                        "io.embeddedcluster.internal.engine.real",
                        "io.embeddedcluster.internal.engine.existing",
                        "io.embeddedcluster.internal.engine.admin")))
                .and(DescribedPredicate.not(belongToAnyOf(TokenLoginHandler.class)))
                .should(dependOnClassesThat(resideInAnyPackage("org.apache.kafka..", "org.apache.zookeeper..")))
                .check(code());
    }

    @Test
    void onlyKafkasClientLoadsTheLoginHandler() {
        noClasses()
                .that(DescribedPredicate.not(belongToAnyOf(TokenLoginHandler.class)))
                .should(dependOnClassesThat(belongToAnyOf(TokenLoginHandler.class)))
                .because("the testkit must work without a Kafka client")
                .check(code());
    }

    @Test
    void produceParsesTheBytesOfABatchOnce() {
        noClasses()
                .that(resideInAPackage("io.embeddedcluster.internal.kafka.."))
                .and(DescribedPredicate.not(type(ProducedRecords.class)
                        .or(simpleName("FetchedBatches"))
                        .or(simpleName("LogFiles"))
                        .or(simpleName("PartitionSource"))
                        .or(simpleName("HostedShard"))))
                .should(callMethod(RecordBatch.class, "split", ByteBuffer.class))
                .because(
                        "a produced batch is parsed where its request is read, a fetched one where it is appended, a stored one"
                                + " where producers, coordinators or share groups learn from it")
                .check(code());
    }

    @Test
    void noClassesOfTheSeamUseOneAnotherInACircle() {
        slices().assignedFrom(byName(
                        "classes of the seam",
                        each -> List.of(SEAM[0], SEAM[1]).contains(each.getPackageName())
                                ? Optional.of(outermost(each).getName())
                                : Optional.empty()))
                .should()
                .beFreeOfCycles()
                .check(code());
    }

    private static JavaClass outermost(JavaClass each) {
        return each.getEnclosingClass().map(ArchitectureTest::outermost).orElse(each);
    }
}
