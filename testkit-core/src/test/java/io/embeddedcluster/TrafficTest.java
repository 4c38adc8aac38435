package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.fault.KafkaRequest;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.world.ClusterStateException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(180)
class TrafficTest {

    private final Cluster cluster = Cluster.builder()
            .brokers(3)
            .topic(TopicSpec.of("orders", 3, 3).withConfig("min.insync.replicas", "2"))
            .start();

    @AfterEach
    void closeCluster() {
        cluster.close();
    }

    @Test
    void defaultsOfTheClientSurviveTheKillOfALeader() {
        try (Traffic traffic = cluster.traffic("orders").start()) {
            cluster.leaderOf("orders", 0).kill();
            traffic.awaitProgress();
            TrafficReport report = traffic.stop();

            report.check().nothingLost().nothingDoubled().inOrderPerKey().nothingFailed();
            assertThat(cluster.records("orders")).hasSize(report.acknowledgedCount());
            assertThat(report.longestPauses()).containsOnlyKeys(0, 1, 2);
            assertThat(traffic.stop()).isSameAs(report);
            assertThatThrownBy(traffic::awaitProgress).hasMessageContaining("the traffic has ended");
        }
    }

    @Test
    @Tag("slow")
    void clientsGetTheTimeToGiveUpAPausedLeader() {
        try (Traffic traffic = cluster.traffic("orders").recordsPerSecond(50).start()) {
            cluster.leaderOf("orders", 0).pause();
            traffic.awaitProgress();
            TrafficReport report = traffic.stop();

            report.check().nothingLost().nothingDoubled().inOrderPerKey();
            assertThat(report.longestPause()).isGreaterThan(Duration.ofSeconds(20));
        }
    }

    @Test
    void pageHasTheRatesOfTheTraffic() {
        try (Traffic traffic = cluster.traffic("orders").start();
                JoinedWorld world = new JoinedWorld(List.of(cluster), List.of())) {
            int count = traffic.stop().acknowledgedCount();

            assertThat(world.timeline().rates())
                    .map(rate -> rate.name() + " "
                            + rate.counts().stream().mapToInt(each -> each).sum())
                    .containsExactly("orders: acknowledged " + count, "orders: read " + count);
        }
    }

    @Test
    void copiesAreJudgedInPlaceOfTheRecords() {
        cluster.createTopic(TopicSpec.of("copies", 1, 1));
        try (var consumer = new KafkaConsumer<>(
                        cluster.clientProperties(), new StringDeserializer(), new StringDeserializer());
                var producer = new KafkaProducer<>(
                        cluster.clientProperties(), new StringSerializer(), new StringSerializer())) {
            consumer.assign(List.of(0, 1, 2).stream()
                    .map(each -> new TopicPartition("orders", each))
                    .toList());
            consumer.seekToBeginning(List.of());
            CompletableFuture<TrafficReport> report = CompletableFuture.supplyAsync(
                    () -> cluster.traffic("orders")
                            .readFrom(cluster, "copies")
                            .start()
                            .stop(),
                    Thread::startVirtualThread);
            cluster.await().until("the traffic has ended", () -> {
                for (var record : consumer.poll(Duration.ofMillis(10))) {
                    for (int count = record.value().endsWith(" 1") ? 2 : 1; count > 0; count--) {
                        var unusedFuture = producer.send(new ProducerRecord<>("copies", record.key(), record.value()));
                    }
                }
                producer.flush();
                return report.isDone();
            });

            assertThatThrownBy(report.join().check().nothingLost().inOrderPerKey()::nothingDoubled)
                    .hasMessageStartingWith("doubled-record: copies-0: 1 record written more than once: 1.");
        }
    }

    @Test
    void acksOneLosesTheRecordsOfALeaderThatIsCutOff() {
        try (Traffic traffic =
                cluster.traffic("orders").producerConfig(Map.of("acks", "1")).start()) {
            Broker leader = cluster.leaderOf("orders", 0);
            cluster.brokers().stream()
                    .filter(other -> !other.equals(leader))
                    .forEach(other -> cluster.faults().link(leader, other).blackHole());
            cluster.await()
                    .until(
                            "the leader has records alone",
                            () -> cluster.topic("orders").partition(0).replicas().stream()
                                    .anyMatch(replica -> replica.logEndOffset() > replica.highWatermark() + 30));
            leader.kill();
            traffic.awaitProgress();
            TrafficReport report = traffic.stop();

            assertThat(report.lostCount()).isPositive();
            assertThatThrownBy(report.check()::nothingLost)
                    .isInstanceOf(CheckFailedError.class)
                    .hasMessageContainingAll(
                            "lost-record: orders-0: ",
                            "acknowledged, but not in the log",
                            "kill of " + leader.name(),
                            "(expected: acks=all)");
        }
    }

    @Test
    void acksOnePassesOnlyWhileTheLeadersStay() {
        TrafficBuilder unsafe = cluster.traffic("orders").producerConfig(Map.of("acks", "1"));
        try (Traffic calm = unsafe.start()) {
            calm.stop().check().nothingLost().nothingDoubled().inOrderPerKey();
        }
        try (Traffic traffic = unsafe.start()) {
            cluster.leaderOf("orders", 0).shutdown();
            TrafficCheck check = traffic.stop().check();

            assertThatThrownBy(check::nothingLost).hasMessageContainingAll("shutdown of broker-", "With acks=1");
            assertThatThrownBy(check::nothingDoubled).hasMessageContaining("a retry writes a record again");
            assertThatThrownBy(check::inOrderPerKey).hasMessageContaining("max.in.flight.requests.per.connection=5");
        }
    }

    @Test
    void lostAnswerDoublesOnlyTheRecordsOfAProducerWithoutIdempotence() {
        assertThat(afterLostAnswer("true").doubledCount()).isZero();
        assertThatThrownBy(afterLostAnswer("false").check()::nothingDoubled)
                .hasMessageContainingAll("doubled-record: orders-", "written more than once", "PRODUCE");
    }

    private TrafficReport afterLostAnswer(String idempotence) {
        try (Traffic traffic = cluster.traffic("orders")
                .producerConfig(Map.of("enable.idempotence", idempotence))
                .start()) {
            cluster.faults()
                    .on(cluster.leaderOf("orders", 0))
                    .request(KafkaRequest.PRODUCE)
                    .once()
                    .loseAnswer();
            traffic.awaitProgress();
            return traffic.stop();
        }
    }

    @Test
    void configsOfAnApplicationReachOnlyThisCluster() {
        Properties defaults = new Properties();
        defaults.setProperty("partitioner.ignore.keys", "true");
        defaults.setProperty("batch.size", "0");
        Properties producer = new Properties(defaults);
        producer.setProperty("bootstrap.servers", "no address");
        producer.setProperty("value.serializer", "shop.OrderSerializer");
        Map<String, String> consumer = Map.of("group.id", "billing", "enable.auto.commit", "false");

        try (Traffic traffic = cluster.traffic("orders")
                .producerConfig(producer)
                .consumerConfig(consumer)
                .start()) {
            assertThat(cluster.groups())
                    .map(GroupView::id)
                    .singleElement()
                    .asString()
                    .startsWith("billing-traffic-");
            cluster.await()
                    .until(
                            "some dozen records are written",
                            () -> cluster.records("orders").size() > 60);

            assertThatThrownBy(traffic.stop().check().nothingLost()::inOrderPerKey)
                    .hasMessageContaining("not in the partition of the earlier records of the same key");
        }
    }

    @Test
    void partitionThatStandsStillIsNamed() {
        try (Traffic traffic = cluster.traffic("orders").start()) {
            cluster.brokers().forEach(Broker::kill);

            assertThatThrownBy(() -> traffic.awaitProgressWithin(Duration.ofMillis(50)))
                    .isInstanceOf(ClusterStateException.class)
                    .hasMessageContainingAll("in the partitions [0, 1, 2] of topic orders, in vain", "(sent ");
        }
    }

    @Test
    void wrongInputIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.traffic("order"))
                .withMessageStartingWith("there is no topic order (expected: one of [orders])");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.traffic("orders").recordsPerSecond(0))
                .withMessage("recordsPerSecond: 0 (expected: 1 to 100000)");
        assertThatIllegalArgumentException()
                .isThrownBy(cluster.traffic("orders").producerConfig(Map.of("acks", "2"))::start)
                .withMessageContainingAll("producerConfig: ", "acks");
        assertThatIllegalArgumentException()
                .isThrownBy(cluster.traffic("orders").consumerConfig(Map.of("max.poll.records", "0"))::start)
                .withMessageContainingAll("consumerConfig: ", "max.poll.records");
        assertThatIllegalArgumentException()
                .isThrownBy(cluster.traffic("orders").producerConfig(Map.of("transactional.id", "shop"))::start)
                .withMessageContaining("traffic sends no transactions");
    }

    @Test
    void trafficThatCannotSendDoesNotStart() {
        assertThatThrownBy(cluster.traffic("orders").producerConfig(Map.of("max.request.size", "1"))::start)
                .isInstanceOf(ClusterStateException.class)
                .hasMessageContainingAll("acknowledged 0", "RecordTooLargeException");
    }

    @Test
    void checkWithoutALastCallFailsAtTheEnd() {
        try (Traffic traffic = cluster.traffic("orders").start()) {
            TrafficCheck unusedCheck = traffic.stop().check();
        }

        assertThatThrownBy(cluster::close)
                .hasMessageStartingWith("check() of the traffic on orders has checked nothing");
    }
}
