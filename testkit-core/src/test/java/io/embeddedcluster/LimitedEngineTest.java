package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.Event;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.fault.FaultSchedule;
import io.embeddedcluster.fault.KafkaRequest;
import io.embeddedcluster.fault.kafka.NodeFaults;
import io.embeddedcluster.fixture.LimitedEngine;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.NodeCapability;
import java.util.Set;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** A cluster whose engine lacks some capabilities. */
class LimitedEngineTest {

    private final LimitedEngine engine = new LimitedEngine(Set.of(NodeCapability.KILL, NodeCapability.RESTART));
    private final Cluster cluster = new Cluster(engine);
    private final Broker broker = cluster.broker(1);

    @Test
    void handlesUseTheCapabilitiesOfTheEngine() {
        broker.kill();
        broker.start();
        assertThat(engine.orders()).containsExactly("kill broker-1", "start broker-1");
        assertThat(cluster.bootstrapServers()).isEqualTo("127.0.0.1:9091,127.0.0.1:9092");
    }

    @Test
    void handleNamesTheCapabilityThatTheEngineLacks() {
        assertLacks(broker::powerLoss, "power loss of broker-1", NodeCapability.POWER_LOSS);
        assertLacks(broker::shutdown, "shutdown of broker-1", NodeCapability.SHUTDOWN);
        assertLacks(broker::pause, "pause of broker-1", NodeCapability.PAUSE);
        assertLacks(broker::resume, "resume of broker-1", NodeCapability.PAUSE);
        assertLacks(broker::wipe, "wipe of broker-1", NodeCapability.WIPE);
        assertThat(engine.orders()).isEmpty();
    }

    @Test
    void clusterNamesTheCapabilityThatTheEngineLacks() {
        assertLacks(cluster::check, "a check", NodeCapability.CHECK);
        assertLacks(cluster::controller, "the controller", EngineCapability.CONTROLLER);
        assertLacks(cluster::clusterId, "the cluster id", EngineCapability.METADATA);
        assertLacks(() -> cluster.topic("orders"), "topic orders", EngineCapability.METADATA);
        assertLacks(() -> cluster.records("orders"), "records of topic orders", EngineCapability.COMMITTED_RECORDS);
        assertLacks(
                () -> cluster.createTopic(TopicSpec.of("orders", 1, 1)),
                "creation of topic orders",
                EngineCapability.CREATE_TOPIC);
        assertLacks(() -> cluster.group("readers"), "group readers", EngineCapability.GROUPS);
        assertLacks(() -> cluster.transaction("pays"), "transaction pays", EngineCapability.TRANSACTIONS);
        assertLacks(
                cluster::quorumConnectString, "the connect string of a ZooKeeper client", EngineCapability.ZOOKEEPER);
        assertLacks(cluster::quorumLeader, "the leader of the ensemble", EngineCapability.QUORUM_ROLES);
        assertLacks(cluster::addBroker, "a new broker", EngineCapability.ADD_BROKER);
        assertLacks(() -> cluster.broker(1).upgrade("4.4"), "upgrade of broker-1", EngineCapability.UPGRADE);
        assertLacks(cluster::addQuorumNode, "a new quorum node", EngineCapability.ADD_QUORUM_NODE);
        assertLacks(cluster::sessions, "a list of sessions", EngineCapability.SESSIONS);
        assertLacks(() -> cluster.session(7), "session 0x7", EngineCapability.SESSIONS);
        assertLacks(cluster::znodes, "the tree of znodes", EngineCapability.ZNODES);
    }

    @Test
    void faultsNameTheCapabilityThatTheEngineLacks() {
        Cluster other = new Cluster(new LimitedEngine(Set.of()));
        assertThatThrownBy(() -> cluster.faults().split(Set.of(broker), Set.of(other.broker(1))))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("broker-1 is not a node of this cluster");
        assertLacks(
                () -> cluster.faults().isolate(broker), "split [broker-1] from [broker-2]", NodeCapability.LINK_FAULTS);
        assertThat(cluster.faults().active()).isEmpty();
    }

    @Test
    void faultsInNodesNameTheCapabilityThatTheEngineLacks() {
        Event election = Event.controllerElected();
        NodeFaults faults = cluster.faults().on(broker);
        assertLacks(() -> faults.slowDown(2), "[broker-1] 2.0 times as slow", NodeCapability.SLOW_DOWN);
        assertLacks(
                () -> faults.at(election).crash(), "crash of [broker-1] at controller-elected", NodeCapability.EVENTS);
        assertLacks(
                () -> cluster.faults().when(election).then(now -> {}),
                "a fault at the event controller-elected",
                NodeCapability.EVENTS);
        assertThat(cluster.faults().active()).isEmpty();
    }

    @Test
    void requestFaultThatKillsTheNodeNeedsBothCapabilities() {
        Cluster relayed = new Cluster(new LimitedEngine(Set.of(NodeCapability.REQUEST_FAULTS)));
        assertLacks(
                () -> relayed.faults()
                        .on(relayed.broker(1))
                        .request(KafkaRequest.PRODUCE)
                        .serveAndCrash(),
                "serve and crash of PRODUCE at [broker-1]",
                NodeCapability.KILL);
    }

    @Test
    void scheduleNamesTheCapabilityThatTheEngineLacks() {
        FaultSchedule schedule = cluster.faults().schedule(1);
        assertLacks(schedule::start, "KILL_LEADER in a schedule of faults", EngineCapability.METADATA);
        Cluster described = new Cluster(new LimitedEngine(Set.of(EngineCapability.METADATA, NodeCapability.PAUSE)));
        assertLacks(
                described.faults().schedule(1).with(FaultKind.PAUSE, FaultKind.SLOW_DISK)::start,
                "SLOW_DISK in a schedule of faults",
                NodeCapability.DISK_FAULTS);
        assertLacks(
                described.faults().schedule(1).inOrder(FaultKind.SPLIT)::run,
                "SPLIT in a schedule of faults",
                NodeCapability.LINK_FAULTS);
        Cluster watched = new Cluster(new LimitedEngine(Set.of(EngineCapability.METADATA)));
        assertLacks(watched.faults().schedule(1)::start, "KILL_LEADER in a schedule of faults", NodeCapability.KILL);
    }

    @Test
    void publicCapabilitiesIncludeThoseOfAllSystems() {
        assertThat(EngineCapability.values())
                .extracting(EngineCapability::name)
                .containsAll(
                        Stream.of(NodeCapability.values()).map(Capability::name).toList());
        assertThat(cluster.supports(EngineCapability.KILL)).isTrue();
        assertThat(cluster.supports(EngineCapability.CHECK)).isFalse();
    }

    @Test
    void waitFailsAtOnceIfTheEngineCannotAnswer() {
        assertLacks(() -> cluster.await().registered(broker), "registration of broker-1", EngineCapability.METADATA);
        assertLacks(() -> cluster.await().topic("orders").hasLeaders(), "topic orders", EngineCapability.METADATA);
    }

    @Test
    void descriptionOmitsWhatTheEngineDoesNotKnow() {
        assertThat(cluster.describe()).isEqualToNormalizingNewlines("""
                cluster: seed=42 engine=limited
                  broker-1   127.0.0.1:9091         up
                  broker-2   127.0.0.1:9092         up
                """);
        assertThat(new Cluster(new LimitedEngine(Set.of(EngineCapability.GROUPS))).describe())
                .as("the lag of a group needs the metadata")
                .isEqualTo(cluster.describe());
    }

    @Test
    void closeReachesTheEngine() {
        cluster.close();
        assertThat(engine.isClosed()).isTrue();
    }

    private static void assertLacks(ThrowingCallable call, String what, Capability capability) {
        assertThatThrownBy(call)
                .isInstanceOf(UnsupportedOperationException.class)
                .hasMessage(what + " is not supported by engine limited (capability " + capability
                        + "; @RequiresCapability(" + capability + ") skips the test)");
    }
}
