package io.embeddedcluster.rocketmq;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.config.SettingNames;
import io.embeddedcluster.internal.fault.RunningClusters;
import io.embeddedcluster.internal.history.HistorySetting;
import io.embeddedcluster.rocketmq.internal.admin.TopicRequests;
import io.embeddedcluster.rocketmq.internal.broker.TopicConfig;
import io.embeddedcluster.rocketmq.internal.config.FailoverRules;
import io.embeddedcluster.rocketmq.internal.config.Layout;
import io.embeddedcluster.rocketmq.internal.config.RocketMqConfig;
import io.embeddedcluster.rocketmq.internal.engine.ClusterPlan;
import io.embeddedcluster.rocketmq.internal.engine.RocketMqEngine;
import io.embeddedcluster.rocketmq.internal.store.SystemTopics;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The settings of a cluster, which {@link #start()} starts. {@link RocketMqCluster#builder()} makes a builder. Threading: one thread. */
public final class RocketMqClusterBuilder {

    /** The number of name servers in one cluster. The builder refuses a higher number. */
    @Limit("RocketMQ")
    private static final int MOST_NAME_SERVERS = 5;

    /**
     * The number of broker groups in one cluster. A group is a master with its slaves. The builder refuses a higher number.
     */
    @Limit("RocketMQ")
    private static final int MOST_GROUPS = 8;

    /** The number of brokers in one group, which is a master with its slaves. The builder refuses a higher number. */
    @Limit("RocketMQ")
    private static final int MOST_REPLICAS = 5;

    /** A producer asks for so many queues if its send creates a topic. */
    private static final int DEFAULT_QUEUES = 4;

    private final Map<String, Integer> topics = new LinkedHashMap<>();
    private final Map<String, String> config = new LinkedHashMap<>();
    private int nameServerCount = 1;
    private int groupCount = 1;
    private int replicaCount = 1;
    private int port;
    private boolean hasHistory;
    private long seed;

    RocketMqClusterBuilder() {}

    /** Sets the number of name servers: 1, which is the default, to 5. A failover needs a majority of them. */
    public RocketMqClusterBuilder nameServers(int count) {
        nameServerCount = within("nameServers", count, 1, MOST_NAME_SERVERS);
        return this;
    }

    /** Sets the number of groups of brokers: 1, which is the default, to 8. Each group has its own queues of each topic. */
    public RocketMqClusterBuilder groups(int count) {
        groupCount = within("groups", count, 1, MOST_GROUPS);
        return this;
    }

    /** Sets the number of brokers in each group, with the master: 1, which is the default, to 5. */
    public RocketMqClusterBuilder replicasPerGroup(int count) {
        replicaCount = within("replicasPerGroup", count, 1, MOST_REPLICAS);
        return this;
    }

    /**
     * Adds a topic, whose route exists when the cluster has started.
     *
     * <p>If you do not add a topic, the first send creates it. A consumer finds such a topic only when the consumer next polls the
     * name server.
     *
     * @param topic a name for four queues in each group, or a name with another number, such as {@code orders:1}
     */
    public RocketMqClusterBuilder topic(String topic) {
        Matcher parts = Pattern.compile("(.*):(-?\\d{1,9})").matcher(topic);
        return parts.matches() ? topic(parts.group(1), Integer.parseInt(parts.group(2))) : topic(topic, DEFAULT_QUEUES);
    }

    /** Adds a topic with 1 to 1,024 queues in each group. */
    public RocketMqClusterBuilder topic(String name, int queueCount) {
        if (TopicConfig.complaintAbout(name).isPresent()
                || SystemTopics.isReserved(name)
                || name.equals(SystemTopics.AUTO_CREATE)) {
            throw new IllegalArgumentException("topic: \"" + name
                    + "\" (expected: at most 127 letters, digits and %|_-, and no topic of the broker itself)");
        }
        if (topics.putIfAbsent(name, within("queues of " + name, queueCount, 1, TopicRequests.MOST_QUEUES)) != null) {
            throw new IllegalArgumentException("topic: " + name + " twice (expected: each topic once)");
        }
        return this;
    }

    /** Sets a config of all nodes, by RocketMQ's name for it. {@link #start()} refuses a config that the nodes do not obey. */
    public RocketMqClusterBuilder config(String name, String value) {
        config.put(Objects.requireNonNull(name, "name"), Objects.requireNonNull(value, "value"));
        return this;
    }

    /** Fixes the port of the first name server. With 0, which is the default, it gets any free port. */
    public RocketMqClusterBuilder port(int port) {
        this.port = within("port", port, 0, 65_535);
        return this;
    }

    /** Decides whether the nodes record the {@linkplain RocketMqCluster#history() history} of their clients from the start; false by default. */
    public RocketMqClusterBuilder history(boolean isRecorded) {
        hasHistory = isRecorded;
        return this;
    }

    /** Sets the seed of all random numbers. By default, each start has another seed. */
    public RocketMqClusterBuilder seed(long seed) {
        this.seed = seed;
        return this;
    }

    private static int within(String name, int value, int least, int most) {
        if (value < least || value > most) {
            throw new IllegalArgumentException(name + ": " + value + " (expected: " + least + " to " + most + ")");
        }
        return value;
    }

    /**
     * Starts the nodes. Returns when each topic has its route, and each slave can take over.
     *
     * @throws IllegalArgumentException if a config is not allowed
     * @throws IllegalStateException if a fixed port is taken
     */
    public RocketMqCluster start() {
        return RunningClusters.add(start(new FailoverRules()));
    }

    /** The tests of the check plant bugs in the rules. */
    RocketMqCluster start(FailoverRules rules) {
        SettingNames.check();
        boolean isRecorded = HistorySetting.isOn(Map.of()) || hasHistory;
        RocketMqConfig settings = RocketMqConfig.of(config);
        ClusterPlan plan = new ClusterPlan(
                new Layout(nameServerCount, groupCount, replicaCount, !settings.booleanValue("enableControllerMode")),
                settings,
                topics,
                port);
        RocketMqEngine engine = new RocketMqEngine(plan, seed, rules);
        if (isRecorded) {
            engine.history().start();
        }
        return new RocketMqCluster(engine);
    }
}
