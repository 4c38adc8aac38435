package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.fault.Zone;
import io.embeddedcluster.fixture.KeyedLoad;
import io.embeddedcluster.history.JournalEntry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Brokers and quorum nodes in racks, and the faults of a whole rack. */
@Timeout(60)
class ZoneTest {

    private static Cluster cluster;

    @BeforeAll
    static void start() {
        cluster = Cluster.builder().brokers(6).quorum(3).zones(3).start();
    }

    @AfterAll
    static void close() {
        cluster.close();
    }

    private static List<String> names(Zone zone) {
        return zone.nodes().stream().map(ClusterNode::name).toList();
    }

    @Test
    void nodesTakeTheZonesInTurnAndEachPartitionHasAReplicaInEachZone() {
        TopicView topic = cluster.createTopic(TopicSpec.of("spread", 12, 3));

        assertThat(cluster.zones()).extracting(Zone::name).containsExactly("zone-a", "zone-b", "zone-c");
        assertThat(names(cluster.zone("b"))).containsExactly("broker-2", "broker-5", "quorum-2");
        assertThat(cluster.broker(4).zone()).isEqualTo(cluster.zone("a"));
        assertThat(cluster.describe()).contains("zone-c [broker-3, broker-6, quorum-3]");
        assertAReplicaInEachZone(topic);
    }

    @Test
    void aZoneThatIsDownGetsItsReplicasOfANewTopic() {
        Zone lost = cluster.zone("c");
        lost.kill();
        cluster.await()
                .until(
                        "the cluster knows of the loss",
                        () -> !cluster.describe().contains("still registered"));
        cluster.await().controller();
        TopicView topic = cluster.createTopic(TopicSpec.of("during", 6, 3));
        lost.start();
        cluster.await().isRecovered();
        assertAReplicaInEachZone(topic);
        cluster.deleteTopic("during");
    }

    private static void assertAReplicaInEachZone(TopicView topic) {
        assertThat(topic.partitions())
                .allSatisfy(partition -> assertThat(partition.replicas())
                        .extracting(replica ->
                                cluster.broker(replica.broker()).zone().rack())
                        .containsExactlyInAnyOrder("a", "b", "c"));
    }

    /** Each function takes a zone away, and returns the action that brings it back. */
    static Stream<Named<Function<Zone, Runnable>>> losses() {
        return Stream.of(
                Named.of("kill", zone -> {
                    zone.kill();
                    return zone::start;
                }),
                Named.of("pause", zone -> {
                    zone.pause();
                    return zone::resume;
                }),
                Named.of("isolate", zone -> cluster.faults().isolate(zone)::close));
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("losses")
    void theOtherZonesTakeOverAndLoseNothing(Function<Zone, Runnable> loss) {
        cluster.createTopic(TopicSpec.of("orders", 6, 3).withConfig("min.insync.replicas", "2"));
        Zone lost = cluster.controller().zone();
        Map<String, Object> impatient = Map.of("request.timeout.ms", 200, "metadata.max.age.ms", 100);
        try (KeyedLoad load = new KeyedLoad("orders", 6, cluster.clientProperties(), impatient)) {
            load.send(60);
            load.flush();

            Runnable bringBack = loss.apply(lost);
            cluster.await()
                    .until(
                            "the other zones lead",
                            () -> cluster.topic("orders").partitions().stream()
                                    .allMatch(partition -> partition.leader().isPresent()
                                            && partition.isr().stream()
                                                    .map(cluster::broker)
                                                    .noneMatch(lost.nodes()::contains)));
            load.send(60);
            load.flush();
            bringBack.run();
            cluster.await().isRecovered();

            load.assertEachRecordIsReadOnceInOrder();
        }
        cluster.check();
        cluster.deleteTopic("orders");
    }

    @Test
    void aLinkOfAZoneStandsForTheLinksOfItsNodes() {
        try (Fault far = cluster.faults()
                .link(cluster.zone("a"), cluster.broker(2))
                .latency(Duration.ofMillis(1))
                .mayNotFire()) {
            assertThat(far.description()).endsWith("[broker-1->broker-2, broker-4->broker-2, quorum-1->broker-2]");
        }
    }

    @Test
    void aScheduleKillsAllNodesOfOneZone() {
        int earlier = cluster.journal().entries().size();
        try (Fault schedule = cluster.faults()
                .schedule(1)
                .inOrder(FaultKind.KILL_ZONE)
                .every(Duration.ofMillis(20))
                .start()) {
            cluster.await().until("the schedule has ended", () -> !schedule.isActive());
        }

        List<String> killed = cluster.journal().entries().stream()
                .skip(earlier)
                .filter(entry -> entry.kind().equals("kill"))
                .map(JournalEntry::node)
                .sorted()
                .toList();
        assertThat(cluster.zones()).map(ZoneTest::names).contains(killed);
        assertThat(cluster.nodes()).allMatch(ClusterNode::isRunning);
        assertThat(cluster.brokers()).allMatch(cluster.metadataViews()::isRegistered);
    }

    @Test
    void wrongCallsAreRefused() {
        Zone zone = cluster.zone("a");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.zone("d"))
                .withMessage("zone: d (expected: one of [a, b, c])");
        assertThatIllegalStateException()
                .isThrownBy(zone::start)
                .withMessage("no node of zone-a is down (its nodes: [broker-1, broker-4, quorum-1])");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.faults().disk(zone))
                .withMessageStartingWith("zone-a is a zone (expected: a single node for this fault");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.faults().link(zone, cluster.broker(4)))
                .withMessage("broker-4 has no link to itself");
    }

    @Test
    void wrongZonesAreRefusedBeforeTheStart() {
        assertThatIllegalArgumentException()
                .isThrownBy(Cluster.builder().brokers(2).zones(3)::start)
                .withMessage("zones: 3 (expected: at most 2, the number of brokers, so that no zone is empty)");
        assertThatIllegalArgumentException()
                .isThrownBy(Cluster.builder().zones(-1)::start)
                .withMessage("zones: -1 (expected: 0 to 26)");
        assertThatIllegalArgumentException()
                .isThrownBy(Cluster.builder().zones(1).brokerConfig("broker.rack", "x")::start)
                .withMessageStartingWith("zones: 1, but brokerConfig: broker.rack=x");
    }

    @Test
    void aClusterWithoutZonesRefusesTheirCalls() {
        try (Cluster plain = Cluster.builder().start()) {
            assertThat(plain.zones()).isEmpty();
            assertThatIllegalStateException()
                    .isThrownBy(plain.broker(1)::zone)
                    .withMessageStartingWith("broker-1 lies in no zone");
            assertThatIllegalArgumentException()
                    .isThrownBy(plain.faults().schedule(1).with(FaultKind.KILL_ZONE)::start)
                    .withMessageContaining("at least two zones, as with zones = 3");
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> plain.faults().isolate(cluster.zone("a")))
                    .withMessageContaining("is not a node of this cluster");
        }
    }

    @Test
    void anEnsembleWithoutBrokersElectsALeaderInAnotherZone() {
        try (Cluster ensemble = Cluster.builder().brokers(0).quorum(3).zones(3).start()) {
            QuorumNode leader = ensemble.quorumLeader();

            ensemble.zones().get(leader.id() - 1).kill();

            assertThat(leader.isRunning()).isFalse();
            assertThat(ensemble.quorumReplicaSet().leader()).isNotEqualTo(leader);
        }
    }

    @Test
    void aBrokerWithARackOfItsOwnLiesThereAndAnotherBrokerTakesTheNextZone() throws Exception {
        try (Cluster growing = Cluster.builder()
                .brokers(3)
                .zones(2)
                .brokerConfig("broker-3.broker.rack", "b")
                .start()) {
            assertThat(growing.addBroker().zone().rack()).isEqualTo("b");
            assertThat(growing.addBroker(Map.of("broker.rack", "far")).zone().name())
                    .isEqualTo("zone-far");
            growing.broker(2).restart(Map.of("broker.rack", "a"));

            assertThat(growing.zones())
                    .map(ZoneTest::names)
                    .containsExactly(
                            List.of("broker-1", "broker-2", "quorum-1"),
                            List.of("broker-3", "broker-4"),
                            List.of("broker-5"));
            try (Admin admin = Admin.create(growing.clientProperties())) {
                assertThat(admin.describeCluster().nodes().get(20, TimeUnit.SECONDS))
                        .extracting(node -> node.id() + node.rack())
                        .containsExactlyInAnyOrder("1a", "2a", "3b", "4b", "5far");
            }
        }
    }
}
