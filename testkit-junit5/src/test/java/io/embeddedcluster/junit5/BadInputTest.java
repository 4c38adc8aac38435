package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.sun.management.UnixOperatingSystemMXBean;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.SecurityProtocol;
import io.embeddedcluster.world.junit.ChaosTest;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.TreeMap;
import org.apache.curator.framework.CuratorFramework;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.testkit.engine.Event;

/** A table of typical mistakes. The extension refuses each method with the message in its annotation. */
@Isolated("it counts the files and threads of this JVM")
class BadInputTest {

    @Test
    @Retention(RetentionPolicy.RUNTIME)
    @interface Refused {

        /** {@return a part of the message, which says what was given and what is allowed} */
        String value();
    }

    private static void assertEachIsRefused(Class<?> table) {
        Map<String, String> expected = new TreeMap<>();
        Map<String, String> actual = new TreeMap<>();
        Runs.of(table).testEvents().finished().stream().forEach(event -> {
            MethodSource method =
                    (MethodSource) event.getTestDescriptor().getSource().orElseThrow();
            String sentence =
                    method.getJavaMethod().getAnnotation(Refused.class).value();
            String message = message(event);
            expected.put(method.getMethodName(), sentence);
            actual.put(method.getMethodName(), message.contains(sentence) ? sentence : message);
        });
        assertThat(actual).isNotEmpty().isEqualTo(expected);
    }

    private static String message(Event finished) {
        return finished.getRequiredPayload(TestExecutionResult.class)
                .getThrowable()
                .map(Throwable::getMessage)
                .orElse("not refused");
    }

    @Test
    void clusterThatCannotBeIsRefusedAndNothingIsLeft() {
        assertEachIsRefused(ClusterTestCase.class);
        assumeFalse(OS.WINDOWS.isCurrentOs(), "the JVM does not count open files on Windows");
        long before = openFiles();
        assertEachIsRefused(ClusterTestCase.class);
        assertThat(openFiles()).as("files and sockets").isLessThanOrEqualTo(before);
    }

    private static long openFiles() {
        return ((UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getOpenFileDescriptorCount();
    }

    static class ClusterTestCase {

        @Refused("brokers: -1 (expected: 0 to 32)")
        @EmbeddedCluster(brokers = -1)
        void brokersNegative() {}

        @Refused("brokers: 33 (expected: 0 to 32)")
        @EmbeddedCluster(brokers = 33)
        void brokersTooMany() {}

        @Refused(
                "kafkaVersion: 5.0 (expected: one of [2.8, 3.0, 3.1, 3.2, 3.3, 3.4, 3.5, 3.6, 3.7, 3.8, 3.9, 4.0, 4.1, 4.2, 4.3, 4.4])")
        @EmbeddedCluster(kafkaVersion = "5.0")
        void kafkaVersionUnknown() {}

        @Refused("security: PLAINTEXT, extraListeners: [PLAINTEXT] (expected: each protocol once)")
        @EmbeddedCluster(extraListeners = SecurityProtocol.PLAINTEXT)
        void listenerTwice() {}

        @Refused("quorum: 0 (expected: 1 to 9)")
        @EmbeddedCluster(quorum = 0)
        void quorumNone() {}

        @Refused("quorum: -3 (expected: 1 to 9)")
        @EmbeddedCluster(quorum = -3)
        void quorumNegative() {}

        @Refused("quorum: 10 (expected: 1 to 9)")
        @EmbeddedCluster(quorum = 10)
        void quorumTooMany() {}

        @Refused("observers: -1 (expected: 0 to 9)")
        @EmbeddedCluster(quorum = 3, observers = -1)
        void observersNegative() {}

        @Refused("observers: 10 (expected: 0 to 9)")
        @EmbeddedCluster(quorum = 3, observers = 10)
        void observersTooMany() {}

        @Refused("observers: 1, but quorum: 1 (expected: at least 2 voting quorum nodes if there are observers")
        @EmbeddedCluster(observers = 1)
        void observersWithoutEnsemble() {}

        @Refused("quorumConnectString: \" \" (expected: host:port")
        @EmbeddedCluster(quorumConnectString = " ")
        void connectStringBlank() {}

        @Refused("\"localhost\" is not a host and a port (expected: host:port")
        @EmbeddedCluster(quorumConnectString = "localhost")
        void connectStringWithoutPort() {}

        @Refused("\"zk\" is not a port (expected: host:port")
        @EmbeddedCluster(quorumConnectString = "localhost:zk")
        void connectStringPortIsNoNumber() {}

        @Refused("99999 is not a port (expected: host:port")
        @EmbeddedCluster(quorumConnectString = "localhost:99999")
        void connectStringPortTooLarge() {}

        @Refused("expected: none of them, because quorumConnectString names a quorum outside of this cluster")
        @EmbeddedCluster(quorumConnectString = "localhost:2181", quorum = 1)
        void connectStringBesideQuorum() {}

        @Refused("expected: none of them, because quorumConnectString names a quorum outside of this cluster")
        @EmbeddedCluster(quorumConnectString = "localhost:2181", quorumConfig = "tickTime=100")
        void connectStringBesideQuorumConfig() {}

        @Refused("brokers: 0, and the quorum is outside (expected: at least 1 broker)")
        @EmbeddedCluster(quorumConnectString = "localhost:2181", brokers = 0)
        void connectStringWithoutBrokers() {}

        @Refused("topic name: \"\" (expected: not blank)")
        @EmbeddedCluster(topics = @Topic(name = ""))
        void topicWithoutName() {}

        @Refused("topic name \"a b\": Topic name is invalid")
        @EmbeddedCluster(topics = @Topic(name = "a b"))
        void topicWithAnIllegalName() {}

        @Refused("topic a_b collides with topic a.b (expected: names that differ in more than '.' and '_')")
        @EmbeddedCluster(topics = {@Topic(name = "a.b"), @Topic(name = "a_b")})
        void topicsThatKafkaCannotTellApart() {}

        @Refused("users: a is named twice (expected: each user once)")
        @EmbeddedCluster(users = {@User(name = "a", password = "b"), @User(name = "a", password = "c")})
        void userTwice() {}

        @Refused("topic a is named twice (expected: each topic once)")
        @EmbeddedCluster(topics = {@Topic(name = "a"), @Topic(name = "a")})
        void topicTwice() {}

        @Refused("brokers: 0, but topics are asked for (expected: at least 1 broker)")
        @EmbeddedCluster(brokers = 0, topics = @Topic(name = "a"))
        void topicWithoutBrokers() {}

        @Refused("topic a: partitions: 0 (expected: 1 to 1000)")
        @EmbeddedCluster(topics = @Topic(name = "a", partitions = 0))
        void partitionsNone() {}

        @Refused("topic a: partitions: -1 (expected: 1 to 1000)")
        @EmbeddedCluster(topics = @Topic(name = "a", partitions = -1))
        void partitionsNegative() {}

        @Refused("topic a: partitions: 1001 (expected: 1 to 1000)")
        @EmbeddedCluster(topics = @Topic(name = "a", partitions = 1001))
        void partitionsTooMany() {}

        @Refused("topic a: replicationFactor: -1 (expected: 1 to the number of brokers)")
        @EmbeddedCluster(topics = @Topic(name = "a", replicationFactor = -1))
        void replicationFactorNegative() {}

        @Refused("topic a: replicationFactor: 3 (expected: 1 to 2, the number of brokers)")
        @EmbeddedCluster(brokers = 2, topics = @Topic(name = "a", replicationFactor = 3))
        void replicationFactorTooLarge() {}

        @Refused("topic a: config: string 1 has no key (expected: key=value)")
        @EmbeddedCluster(topics = @Topic(name = "a", config = "retention.ms"))
        void topicConfigWithoutValue() {}

        @Refused("topic a: config: \"retention.ms\" appears twice (expected: each key once)")
        @EmbeddedCluster(
                topics =
                        @Topic(
                                name = "a",
                                config = {"retention.ms=1", "retention.ms=2"}))
        void topicConfigTwice() {}

        @Refused("topicDefaults: {retention.ms=1} without topics (expected: topics to which they apply)")
        @EmbeddedCluster(topicDefaults = "retention.ms=1")
        void topicDefaultsWithoutTopics() {}

        @Refused("topicDefaults: string 1 has no key (expected: key=value)")
        @EmbeddedCluster(topicDefaults = "=1", topics = @Topic(name = "a"))
        void topicDefaultsWithoutKey() {}

        @Refused("Unknown broker config name: no.such")
        @EmbeddedCluster(brokerConfig = "no.such=1")
        void brokerConfigUnknown() {}

        @Refused(
                "Invalid value many for configuration num.partitions: Not a number of type INT (allowed: INT, at least 1)")
        @EmbeddedCluster(brokerConfig = "num.partitions=many")
        void brokerConfigNoNumber() {}

        @Refused("Invalid value 0 for configuration num.partitions: Value must be at least 1")
        @EmbeddedCluster(brokerConfig = "num.partitions=0")
        void brokerConfigTooSmall() {}

        @Refused("brokerConfig: \"num.partitions\" appears twice (expected: each key once)")
        @EmbeddedCluster(brokerConfig = {"num.partitions=1", "num.partitions=2"})
        void brokerConfigTwice() {}

        @Refused("brokerConfig: broker-2.num.partitions=1 (expected: broker-1 to broker-1 before a config's name)")
        @EmbeddedCluster(brokerConfig = "broker-2.num.partitions=1")
        void brokerConfigOfNoBroker() {}

        @Refused(
                "brokerConfig: {num.partitions=1}, brokerPortBase: 0 (expected: at least 1 broker, or neither of these settings)")
        @EmbeddedCluster(brokers = 0, brokerConfig = "num.partitions=1")
        void brokerConfigWithoutBrokers() {}

        @Refused("Unknown quorum config name: no.such")
        @EmbeddedCluster(quorumConfig = "no.such=1")
        void quorumConfigUnknown() {}

        @Refused("Invalid value 0 for configuration tickTime: Value must be at least 1")
        @EmbeddedCluster(quorumConfig = "tickTime=0")
        void quorumConfigTooSmall() {}
    }

    @Test
    void clientThatCannotBeIsRefused() {
        assertEachIsRefused(ClientTestCase.class);
    }

    @EmbeddedCluster
    static class ClientTestCase {

        @Refused("@ClientConfig: string 1 has no key (expected: key=value)")
        void configWithoutValue(@ClientConfig("acks") KafkaProducer<String, String> producer) {}

        @Refused("@ClientConfig: \"acks\" appears twice (expected: each key once)")
        void configTwice(@ClientConfig({"acks=1", "acks=all"}) KafkaProducer<String, String> producer) {}

        @Refused("@ClientConfig: ack (expected: a config of KafkaProducer, or of a class that another config names)")
        void producerConfigUnknown(@ClientConfig("ack=1") KafkaProducer<String, String> producer) {}

        @Refused("Invalid value some for configuration acks")
        void producerConfigWrong(@ClientConfig("acks=some") KafkaProducer<String, String> producer) {}

        @Refused("@ClientConfig: group (expected: a config of KafkaConsumer, or of a class that another config names)")
        void consumerConfigUnknown(@ClientConfig("group=billing") KafkaConsumer<String, String> consumer) {}

        @Refused("@ClientConfig: timeout (expected: a config of Admin, or of a class that another config names)")
        void adminConfigUnknown(@ClientConfig("timeout=1") Admin admin) {}

        @Refused("@ClientConfig: {zookeeper.request.timeout=soon}: For input string: \"soon\" (expected: a number)")
        void zooKeeperConfigNoNumber(@ClientConfig("zookeeper.request.timeout=soon") ZooKeeper zooKeeper) {}

        @Refused("@ClientConfig: sessionTimeoutMs: \"0\" (expected: a number, at least 1)")
        void curatorConfigTooSmall(@ClientConfig("sessionTimeoutMs=0") CuratorFramework curator) {}

        @Refused("it is not a client (expected: on a client, one of ")
        void configOfNoClient(@ClientConfig("acks=1") Cluster cluster) {}
    }

    @Test
    void chaosThatCannotBeIsRefused() {
        assertThat(Runs.failures(Runs.of(ChaosTestCase.class)))
                .extracting(Throwable::getMessage)
                .allMatch(message -> message.startsWith("@ChaosTest on "))
                .map(message -> message.substring(message.indexOf("(): ") + 4))
                .containsExactlyInAnyOrder(
                        "runs = 0 (expected: at least 1)",
                        "everyMillis = -1 (expected: at least 1)",
                        "shrinkSeconds = -1 (expected: not negative)",
                        "there is no cluster (expected: @EmbeddedCluster, or the annotation of another system)");
    }

    static class ChaosTestCase {

        @ChaosTest(runs = 0)
        @EmbeddedCluster
        void runsNone() {}

        @ChaosTest(everyMillis = -1)
        @EmbeddedCluster
        void everyNegative() {}

        @ChaosTest(shrinkSeconds = -1)
        @EmbeddedCluster
        void shrinkNegative() {}

        @ChaosTest
        void withoutCluster() {}
    }
}
