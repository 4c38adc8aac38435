package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.ApplicationFault;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.world.Lifetime;
import io.embeddedcluster.world.Storm;
import io.embeddedcluster.world.junit.ChaosTest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Under the faults that reach it, a wrong application fails, and its corrected twin passes. */
@Timeout(120)
@Tag("slow")
class ApplicationFaultsTest {

    /** The test cases run once as a wrong application, and once as its twin. */
    private static volatile boolean isWrong;

    private static Throwable failureOfOnlyTheWrong(Class<?> testCase) {
        isWrong = false;
        Runs.assertAllSucceeded(Runs.of(testCase), 1);
        isWrong = true;
        List<Throwable> failures = Runs.failures(Runs.of(testCase));
        assertThat(failures).hasSize(1);
        Throwable failure = failures.get(0);
        // If the history has findings, they come first, and the application's exception is the cause.
        return String.valueOf(failure.getMessage()).startsWith("The history shows: ") ? failure.getCause() : failure;
    }

    /** A wrong application goes on until a fault hits it. */
    private static boolean goesOn(Storm storm) {
        return storm.lastsFor(isWrong ? 100 : 2);
    }

    private static void assertFired(Cluster cluster, String kind) {
        assertThat(cluster.journal().entries()).extracting(JournalEntry::kind).contains(kind);
    }

    @Test
    void consumerMustSurviveARefusedCommit() {
        assertThat(failureOfOnlyTheWrong(ExpelledTestCase.class))
                .isInstanceOfAny(CommitFailedException.class, RebalanceInProgressException.class);
    }

    @EmbeddedCluster(topics = @Topic(name = "orders"), lifetime = Lifetime.METHOD)
    static class ExpelledTestCase {
        @ChaosTest(runs = 1, everyMillis = 20, shrinkSeconds = 0, applicationFaults = ApplicationFault.EXPEL_MEMBER)
        void test(
                Cluster cluster,
                Storm storm,
                @ClientConfig({"group.id=shipping", "heartbeat.interval.ms=50"})
                        KafkaConsumer<String, String> consumer) {
            consumer.subscribe(List.of("orders"));
            while (goesOn(storm)) {
                consumer.poll(Duration.ofMillis(5));
                try {
                    consumer.commitSync();
                } catch (CommitFailedException | RebalanceInProgressException refused) {
                    if (isWrong) {
                        throw refused;
                    }
                }
            }
            assertFired(cluster, "member-expelled");
        }
    }

    @Test
    void consumerMustForgetAPartitionThatItHasLost() {
        assertThat(failureOfOnlyTheWrong(JoinedTestCase.class)).hasMessageContaining("assigned to this consumer");
    }

    @EmbeddedCluster(topics = @Topic(name = "orders", partitions = 2), lifetime = Lifetime.METHOD)
    static class JoinedTestCase {
        @ChaosTest(runs = 1, everyMillis = 50, shrinkSeconds = 0, applicationFaults = ApplicationFault.ADD_MEMBER)
        void test(
                Storm storm,
                @ClientConfig({"group.id=shipping", "heartbeat.interval.ms=20"})
                        KafkaConsumer<String, String> consumer) {
            Set<TopicPartition> known = new HashSet<>();
            consumer.subscribe(List.of("orders"));
            while (goesOn(storm)) {
                consumer.poll(Duration.ofMillis(5));
                if (!isWrong) {
                    known.clear();
                }
                known.addAll(consumer.assignment());
                known.forEach(consumer::position);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {TimedOutTestCase.class, FencedTestCase.class})
    void applicationMustReplaceAProducerWhoseTransactionHasFailed(Class<?> testCase) {
        assertThat(failureOfOnlyTheWrong(testCase)).isInstanceOf(KafkaException.class);
    }

    private static void runTransactions(Cluster cluster, Storm storm) {
        Properties settings = cluster.clientProperties();
        settings.putAll(Map.of("transactional.id", "shop", "retry.backoff.ms", "5"));
        List<String> committed = new ArrayList<>();
        while (goesOn(storm)) {
            try (KafkaProducer<String, String> shop =
                    new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
                shop.initTransactions();
                while (goesOn(storm)) {
                    String order = "order-" + committed.size();
                    shop.beginTransaction();
                    shop.send(new ProducerRecord<>("orders", order));
                    shop.flush();
                    shop.commitTransaction();
                    committed.add(order);
                }
            } catch (KafkaException failed) {
                if (isWrong) {
                    throw failed;
                }
            }
        }
        cluster.await()
                .until(
                        "all committed orders are there",
                        () -> cluster.records("orders").size() >= committed.size());
    }

    @EmbeddedCluster(topics = @Topic(name = "orders"), lifetime = Lifetime.METHOD)
    static class TimedOutTestCase {
        @ChaosTest(
                runs = 1,
                everyMillis = 20,
                shrinkSeconds = 0,
                applicationFaults = ApplicationFault.TIME_OUT_TRANSACTION)
        void test(Cluster cluster, Storm storm) {
            runTransactions(cluster, storm);
            assertFired(cluster, "transaction-time-out");
        }
    }

    @EmbeddedCluster(topics = @Topic(name = "orders"), lifetime = Lifetime.METHOD)
    static class FencedTestCase {
        @ChaosTest(runs = 1, everyMillis = 20, shrinkSeconds = 0, applicationFaults = ApplicationFault.FENCE_PRODUCER)
        void test(Cluster cluster, Storm storm) {
            runTransactions(cluster, storm);
            assertFired(cluster, "producer-fence");
        }
    }

    @Test
    void applicationMustCreateItsEphemeralZnodeAgainAndBrokersKeepTheirSessions() {
        assertThat(failureOfOnlyTheWrong(ExpiredTestCase.class)).hasMessageContaining("the registration");
    }

    @EmbeddedCluster(lifetime = Lifetime.METHOD)
    static class ExpiredTestCase {
        private final List<ZooKeeper> clients = new ArrayList<>();

        private ZooKeeper connect(Cluster cluster) throws IOException {
            ZooKeeper client = new ZooKeeper(cluster.quorumConnectString(), 30_000, event -> {});
            clients.add(client);
            return client;
        }

        @BeforeEach
        void register(Cluster cluster) throws Exception {
            connect(cluster).create("/worker", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        }

        @AfterEach
        void close() throws InterruptedException {
            for (ZooKeeper client : clients) {
                client.close();
            }
        }

        @ChaosTest(runs = 1, everyMillis = 20, shrinkSeconds = 0, applicationFaults = ApplicationFault.EXPIRE_SESSION)
        void test(Cluster cluster, Storm storm) throws Exception {
            cluster.await().until("the storm is over", () -> !storm.lastsFor(1));

            if (!isWrong) {
                register(cluster);
            }

            assertThat(connect(cluster).exists("/worker", false))
                    .as("the registration")
                    .isNotNull();
            assertThat(cluster.journal().entries())
                    .extracting(JournalEntry::kind)
                    .containsOnlyOnce("session-expired")
                    .doesNotContain("zk-session-expired");
        }
    }

    @Test
    void anyFaultIsOneThatHasASubject() {
        try (Cluster cluster = Cluster.builder().start();
                Fault schedule = cluster.faults()
                        .schedule(1)
                        .withApplicationFaults(ApplicationFault.ANY)
                        .only(1)
                        .every(Duration.ofMillis(1))
                        .start()) {
            cluster.await().until("a fault has come", () -> schedule.timesFired() > 0);

            assertThat(cluster.journal().entries())
                    .extracting(JournalEntry::detail)
                    .contains("1: OUTAGE of broker-1, quorum-1");
        }
    }
}
