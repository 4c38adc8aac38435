package io.embeddedcluster.internal.kafka.controller;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicName;
import io.embeddedcluster.internal.kafka.znode.MetadataWatcher;
import io.embeddedcluster.internal.kafka.znode.TopicCreation;
import io.embeddedcluster.internal.kafka.znode.ZnodeStore;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;

/**
 * Creates missing topics that clients use, on the broker that gets the request.
 *
 * <p>It writes configs and assignment, as Kafka's own tools did. The controller sees the topic and elects its leaders. If two brokers do
 * this at the same time, they create only one topic.
 *
 * <p>Threading: the broker's event loop.
 */
public final class TopicAutoCreator {

    /** The largest number of topics that the journal names because they cannot be created. */
    private static final int LIMIT = 1_000;

    private final Host host;
    private final ZnodeStore tree;
    private final MetadataWatcher watcher;
    private final BrokerConfig config;
    private final Set<String> underWay = new TreeSet<>();
    /** The topics that the journal names because they need more brokers than there are. */
    private final Set<String> journaledTopics = new TreeSet<>();

    public TopicAutoCreator(Host host, ZnodeStore tree, MetadataWatcher watcher, BrokerConfig config) {
        this.host = host;
        this.tree = tree;
        this.watcher = watcher;
        this.config = config;
    }

    /** Starts to create a topic that counts for no quota. */
    public ErrorCode create(String name) {
        return create(name, partitions -> true);
    }

    /**
     * Starts to create a topic, unless that is impossible or already running.
     *
     * @param name the name of a topic that the image does not contain
     * @param quota gets the number of partitions, and returns whether the client may create them now
     * @return the error for the client until the topic exists: INVALID_TOPIC_EXCEPTION if the name is not allowed, otherwise
     *     UNKNOWN_TOPIC_OR_PARTITION, after which clients retry
     */
    public ErrorCode create(String name, IntPredicate quota) {
        ErrorCode meanwhile = TopicName.errorIfMissing(name);
        if (meanwhile == ErrorCode.INVALID_TOPIC_EXCEPTION) {
            return meanwhile;
        }
        MetadataImage image = watcher.image();
        Placement brokers = Placement.of(watcher, config.release());
        Defaults defaults = Defaults.of(
                name, config, image.brokers().size() + watcher.stoppedBrokers().size());
        boolean isPossible = !image.brokers().isEmpty()
                && !image.topics().containsKey(name)
                && !name.equals(TopicName.CLUSTER_METADATA)
                && TopicName.colliding(name, image.topics().keySet()).isEmpty()
                && defaults.partitionCount() <= BrokerConfig.MAX_PARTITIONS_PER_REQUEST;
        if (isPossible && defaults.replicationFactor() > brokers.brokerCount()) {
            lacksBrokers(name, defaults.replicationFactor(), brokers.brokerCount());
        } else if (isPossible && !underWay.contains(name) && quota.test(defaults.partitionCount())) {
            SortedMap<Integer, List<Integer>> replicas = brokers.assign(
                    defaults.partitionCount(), defaults.replicationFactor(), host.random("replica-assignment"));
            write(name, new TopicCreation(name, TopicIds.next(host), replicas, defaults.config()));
        }
        return meanwhile;
    }

    /**
     * Starts to create an internal topic of a streams group, unless that is running already.
     *
     * @param quota gets the number of partitions, and returns whether the client may create them now
     * @return Kafka's message if the topic cannot be created
     */
    public Optional<String> create(NewTopic topic, IntPredicate quota) {
        NewTopicRules rules = new NewTopicRules(host, () -> config);
        if (underWay.contains(topic.name()) || watcher.image().topics().containsKey(topic.name())) {
            return Optional.empty();
        } else if (rules.exceedPartitionLimit(List.of(topic))) {
            return Optional.ofNullable(NewTopicRules.tooMany().message());
        }
        try {
            TopicCreation creation = rules.check(topic, Placement.of(watcher, config.release()));
            if (!quota.test(creation.replicas().size())) {
                return Optional.of("The throttling quota has been exceeded.");
            }
            write(topic.name(), creation);
            return Optional.empty();
        } catch (ApiException e) {
            return Optional.ofNullable(e.getMessage());
        }
    }

    private void write(String name, TopicCreation creation) {
        underWay.add(name);
        tree.write(creation.changes(), written -> watcher.whenCaughtUp(() -> underWay.remove(name)));
    }

    /** Writes the reason into the journal, because the client only retries and never learns the reason. */
    private void lacksBrokers(String name, int replicationFactor, int brokerCount) {
        if (journaledTopics.size() < LIMIT && journaledTopics.add(name)) {
            host.journal()
                    .record(
                            "topic-not-created",
                            "topic=" + name + " reason=" + replicationFactor + " replicas (expected: at most "
                                    + brokerCount + ", as many as there are brokers)");
        }
    }

    /** The partitions, replicas and configs of an automatically created topic. */
    private record Defaults(int partitionCount, int replicationFactor, SortedMap<String, String> config) {

        static Defaults of(String name, BrokerConfig config, int brokerCount) {
            SortedMap<String, String> settings = new TreeMap<>();
            return switch (name) {
                case TopicName.CONSUMER_OFFSETS -> {
                    settings.put("cleanup.policy", "compact");
                    settings.put("compression.type", "producer");
                    settings.put("segment.bytes", Integer.toString(config.intValue("offsets.topic.segment.bytes")));
                    yield new Defaults(
                            config.intValue("offsets.topic.num.partitions"),
                            replicationFactor("offsets.topic.replication.factor", config, brokerCount),
                            settings);
                }
                case TopicName.TRANSACTION_STATE -> {
                    settings.put("cleanup.policy", "compact");
                    settings.put("compression.type", "uncompressed");
                    settings.put(
                            "min.insync.replicas",
                            Integer.toString(replicationFactor("transaction.state.log.min.isr", config, brokerCount)));
                    settings.put(
                            "segment.bytes", Integer.toString(config.intValue("transaction.state.log.segment.bytes")));
                    settings.put("unclean.leader.election.enable", "false");
                    yield new Defaults(
                            config.intValue("transaction.state.log.num.partitions"),
                            replicationFactor("transaction.state.log.replication.factor", config, brokerCount),
                            settings);
                }
                case TopicName.SHARE_GROUP_STATE -> {
                    settings.put("cleanup.policy", "delete");
                    settings.put("compression.type", "producer");
                    settings.put(
                            "min.insync.replicas",
                            Integer.toString(
                                    replicationFactor("share.coordinator.state.topic.min.isr", config, brokerCount)));
                    settings.put("retention.ms", "-1");
                    settings.put(
                            "segment.bytes",
                            Integer.toString(config.intValue("share.coordinator.state.topic.segment.bytes")));
                    yield new Defaults(
                            config.intValue("share.coordinator.state.topic.num.partitions"),
                            replicationFactor("share.coordinator.state.topic.replication.factor", config, brokerCount),
                            settings);
                }
                default -> new Defaults(config.numPartitions(), config.defaultReplicationFactor(), settings);
            };
        }

        /**
         * Uses all brokers if there are fewer than the default factor, unless the user has set the factor. So groups also work in a test
         * with one broker.
         */
        private static int replicationFactor(String name, BrokerConfig config, int brokerCount) {
            return config.explicit().containsKey(name)
                    ? config.intValue(name)
                    : Math.min(config.intValue(name), brokerCount);
        }
    }
}
