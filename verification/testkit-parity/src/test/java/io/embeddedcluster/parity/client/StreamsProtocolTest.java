package io.embeddedcluster.parity.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.SecurityProtocol;
import io.embeddedcluster.TopicView;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyQueryMetadata;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.state.QueryableStoreTypes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs an unmodified Kafka Streams application with {@code group.protocol=streams}. */
@Timeout(180)
class StreamsProtocolTest {
    private static final Map<String, String> STREAMS = Map.of("group.protocol", "streams");
    private static final String WORD = "word-0";

    @TempDir
    Path state;

    @Test
    void countsExactlyOnceWhileEachBrokerDies() {
        try (Cluster cluster = Cluster.builder()
                        .brokers(3)
                        .quorum(1)
                        .topic("words", 3)
                        .topic("counts", 3)
                        .start();
                WordCount application = new WordCount(cluster, state)) {
            application.start(STREAMS);
            application.start(STREAMS);
            for (Broker broker : cluster.brokers()) {
                awaitTasks(cluster, 2);
                application.say(25);
                broker.kill();
                application.say(25);
                application.awaitExactCounts();
                broker.start();
                cluster.await().isRecovered();
            }
            application.stopAndCheck();
            assertThat(cluster.group(WordCount.GROUP).protocol()).isEqualTo("streams");
        }
    }

    @Test
    @Tag("comparison") // the gate has no time for it
    void aStandbyTaskHasTheCountsAndTakesOver() {
        try (Cluster cluster = Cluster.builder()
                        .brokerConfig("group.streams.num.standby.replicas", "1")
                        .topic("words", 2)
                        .topic("counts", 2)
                        .start();
                WordCount application = new WordCount(cluster, state);
                StringSerializer keys = new StringSerializer()) {
            Map<String, KafkaStreams> byHost = new TreeMap<>();
            for (String host : List.of("one", "two")) { // only names: no instance listens or connects there
                byHost.put(
                        host,
                        application.start(Map.of("group.protocol", "streams", "application.server", host + ":1")));
            }
            awaitTasks(cluster, 2);
            application.say(10);
            application.awaitExactCounts();
            cluster.await()
                    .until(
                            "each instance has the count",
                            () -> byHost.values().stream().allMatch(instance -> localCount(instance) == 10));
            KeyQueryMetadata hosts = byHost.get("one").queryMetadataForKey(WordCount.STORE, WORD, keys);
            assertThat(hosts.standbyHosts()).hasSize(1).doesNotContain(hosts.activeHost());

            byHost.remove(hosts.activeHost().host()).close();
            application.say(10);

            application.awaitExactCounts();
            assertThat(byHost.values())
                    .singleElement()
                    .extracting(StreamsProtocolTest::localCount)
                    .isEqualTo(20L);
        }
    }

    @Test
    @Tag("comparison") // the gate has no time for it
    void internalTopicsAreCreatedWithTheRightsOfTheApplication() {
        try (Cluster cluster = Cluster.builder()
                        .security(SecurityProtocol.SASL_PLAINTEXT)
                        .user("admin", "secret")
                        .user("counter", "secret")
                        .brokerConfig("super.users", "User:admin")
                        .acl("counter", "read,write,delete topic *")
                        .acl("counter", "read group word-count")
                        .acl("counter", "write transactional-id word-count*")
                        .topic("words", 1)
                        .topic("counts", 1)
                        .start();
                WordCount application = new WordCount(cluster, state)) {
            Map<Object, Object> configs = new TreeMap<>(cluster.clientProperties("counter"));
            configs.putAll(STREAMS);
            application.start(configs);
            cluster.await()
                    .until(
                            "the coordinator has refused the topics",
                            () -> cluster.journal().entries().stream()
                                    .anyMatch(entry -> entry.kind().equals("access-refused")
                                            && entry.detail().contains("CREATE")));
            assertThat(cluster.group(WordCount.GROUP).state()).isEqualTo("NotReady");
            assertThat(cluster.topics())
                    .extracting(TopicView::name)
                    .noneMatch(name -> name.startsWith(WordCount.GROUP));

            cluster.users().grant("counter", "create topic word-count-*");
            application.say(1);

            application.awaitExactCounts();
        }
    }

    private static void awaitTasks(Cluster cluster, int memberCount) {
        cluster.await()
                .atMost(Duration.ofSeconds(60))
                .group(WordCount.GROUP)
                .matches(
                        "each member has its tasks",
                        group -> group.isStable() && group.members().size() == memberCount);
    }

    /** Returns the count of a word in the store of an instance, active or standby; 0 while the store is not open. */
    private static long localCount(KafkaStreams instance) {
        try {
            Long count = instance.store(StoreQueryParameters.fromNameAndType(
                                    WordCount.STORE, QueryableStoreTypes.<String, Long>keyValueStore())
                            .enableStaleStores())
                    .get(WORD);
            return count == null ? 0 : count;
        } catch (InvalidStateStoreException notOpen) {
            return 0;
        }
    }
}
