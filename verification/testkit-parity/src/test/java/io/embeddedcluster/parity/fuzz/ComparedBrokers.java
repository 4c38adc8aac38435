package io.embeddedcluster.parity.fuzz;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.ClusterBuilder;
import io.embeddedcluster.parity.fixture.RealKraft;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.TransactionalIdNotFoundException;

/** Two of our brokers and two real ones, with the configs and internal topics that a {@link Story} needs. */
final class ComparedBrokers implements AutoCloseable {

    private final RealKraft realBrokers;
    private final Cluster cluster;
    /** The addresses of each listener of the real brokers. */
    private final List<String> realListeners;

    /**
     * Starts the brokers. Their first listener must be PLAINTEXT.
     *
     * @param ofBoth further configs of all brokers
     * @param ofReal further configs of the real brokers
     */
    ComparedBrokers(Path directory, ClusterBuilder builder, Map<String, String> ofBoth, Map<String, String> ofReal)
            throws Exception {
        Map<String, String> settings = settings();
        settings.putAll(ofBoth);
        settings.forEach(builder::brokerConfig);
        settings.putAll(ofReal);
        realBrokers = RealKraft.launch(
                directory, 2, List.of("-Xmx384m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"), settings);
        // A leader must not lose its session because the machine is busy. The real brokers have 9 seconds by default.
        cluster = builder.brokers(2)
                .brokerConfig("zookeeper.session.timeout.ms", "9000")
                .start();
        if (cluster.controller().id() != 1) {
            // Only the controller creates and deletes topics, and the tests ask the first broker to do this.
            cluster.broker(2).shutdown();
            cluster.broker(2).start();
        }
        realListeners = List.of(realBrokers.awaitAddresses().split(" ", -1));
        for (String addresses : List.of(cluster.bootstrapServers(), realListeners.get(0))) {
            createCoordinators(addresses);
            try (FuzzedServer server = new FuzzedServer(addresses)) {
                FuzzedInitProducerId.awaitIds(server);
            }
        }
    }

    private static Map<String, String> settings() {
        Map<String, String> settings = new TreeMap<>();
        // Each server would place the replicas of automatically created topics differently.
        settings.put("auto.create.topics.enable", "false");
        // The timestamps of the records are long ago. They must not end a segment or delete records.
        settings.put("log.retention.ms", "-1");
        settings.put("log.roll.ms", Long.toString(Long.MAX_VALUE));
        // Followers soon learn the high watermark.
        settings.put("replica.fetch.wait.max.ms", "10");
        // A follower must not leave the ISR because the machine is busy.
        settings.put("replica.lag.time.max.ms", "30000");
        settings.put("offsets.topic.num.partitions", "1");
        settings.put("transaction.state.log.num.partitions", "1");
        // A group has only one member. A second one is refused at once, because it would wait for the first.
        settings.put("group.max.size", "1");
        settings.put("group.consumer.max.size", "1");
        settings.put("group.initial.rebalance.delay.ms", "0");
        settings.put("group.consumer.heartbeat.interval.ms", "5000");
        settings.put("group.consumer.assignment.interval.ms", "0");
        settings.put("group.share.max.size", "1");
        settings.put("group.share.heartbeat.interval.ms", "5000");
        settings.put("group.share.assignment.interval.ms", "0");
        settings.put("group.share.min.record.lock.duration.ms", "1000");
        // A member must not lose its session or a lock in the middle of a story, or between two requests of a later
        // story.
        settings.put("group.share.max.session.timeout.ms", "3600000");
        settings.put("group.share.session.timeout.ms", "3600000");
        settings.put("group.share.max.record.lock.duration.ms", "3600000");
        settings.put("group.share.record.lock.duration.ms", "3600000");
        settings.put("share.coordinator.state.topic.num.partitions", "1");
        settings.put("group.streams.heartbeat.interval.ms", "5000");
        settings.put("group.streams.assignment.interval.ms", "0");
        settings.put("group.streams.initial.rebalance.delay.ms", "0");
        settings.put("group.streams.max.size", "1");
        // Offsets are deleted soon after they expire.
        settings.put("offsets.retention.check.interval.ms", "10");
        return settings;
    }

    /** Creates the internal topics, so that the first broker is the coordinator of all groups and transactions on both servers. */
    private static void createCoordinators(String addresses) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", addresses))) {
            admin.createTopics(Stream.of("__consumer_offsets", "__transaction_state", "__share_group_state")
                            .map(name -> new NewTopic(name, Map.of(0, List.of(1)))
                                    .configs(Map.of("cleanup.policy", name.contains("share") ? "delete" : "compact")))
                            .toList())
                    .all()
                    .get(30, TimeUnit.SECONDS);
            admin.listConsumerGroupOffsets("nobody").all().get(30, TimeUnit.SECONDS);
            assertThatThrownBy(() ->
                            admin.describeTransactions(List.of("nobody")).all().get(30, TimeUnit.SECONDS))
                    .hasCauseInstanceOf(TransactionalIdNotFoundException.class);
        }
    }

    /** {@return new connections to our brokers} */
    FuzzedServer ours() {
        return new FuzzedServer(cluster.bootstrapServers());
    }

    /** {@return new connections to the real brokers} */
    FuzzedServer real() {
        return new FuzzedServer(realListeners.get(0));
    }

    Cluster cluster() {
        return cluster;
    }

    /** {@return the addresses of the second listener of the real brokers} */
    String realExtraListener() {
        return realListeners.get(1);
    }

    @Override
    public void close() {
        realBrokers.close();
        cluster.close();
    }
}
