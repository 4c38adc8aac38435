package io.embeddedcluster.rabbitmq.internal.cluster;

import io.embeddedcluster.internal.config.ConfigDefinition;
import io.embeddedcluster.internal.config.ConfigDefinitions;
import io.embeddedcluster.internal.config.ConfigRule;
import io.embeddedcluster.internal.config.ConfigType;
import io.embeddedcluster.internal.config.ConfigValues;
import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.host.HeapShare;
import io.embeddedcluster.rabbitmq.internal.topology.RabbitRelease;
import io.embeddedcluster.rabbitmq.internal.topology.VirtualHost;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The settings of all nodes, with their names in {@code rabbitmq.conf}. Immutable.
 *
 * @spec https://www.rabbitmq.com/docs/configure Configuration
 */
public final class RabbitConfig {

    /** The only plugin that a test can add. */
    public static final String DELAYED_PLUGIN = "rabbitmq_delayed_message_exchange";

    /** The name of a setting, and of the global parameter that replaces it. */
    public static final String CLUSTER_NAME = "cluster_name";

    /** The smallest frame size that a client may choose, and the limit until the client has chosen. */
    public static final int LEAST_FRAME_BYTES = 8_192;

    // Reference rabbitmq#definitions-in-a-container: As in the Docker image, a node that starts with a definitions file
    // gets the default user and the default virtual host only if this file lists them. The testkit adds only the user
    // `testkit`, for its own clients.
    /** The user of the testkit's own clients, if definitions bring the users. This is also its password. */
    public static final String OWN_USER = "testkit";

    /** The name of a setting. The nodes have only its value {@link #PAUSE_MINORITY}. */
    public static final String PARTITION_HANDLING = "cluster_partition_handling";

    /** A minority of our nodes promotes no mirror, and confirms no mirrored message. In RabbitMQ 3.13, this needs the setting. */
    public static final String PAUSE_MINORITY = "pause_minority";

    private static final String WATERMARK = "vm_memory_high_watermark.absolute";
    private static final Pattern SIZE =
            Pattern.compile("(\\d+)([KMGTP](?:B|b|i|iB|IB)|[kmgtp]i?b|k(?:B|i|iB)|[kKmMgGpP])");
    private static final int MOST_INT16 = 65_535;

    /**
     * The highest value that you can set for {@code max_message_size}, whose default in RabbitMQ 4 is 16 MiB. If the
     * body of a message exceeds {@code max_message_size} or a twelfth of the heap, the node closes the channel.
     */
    @Limit("RabbitMQ")
    private static final int MOST_MESSAGE_BYTES = 64 << 20;

    /** The largest body that the heap can take. The client and each node have copies of it. */
    public static final int BODY_BYTES_IN_HEAP = HeapShare.limit(Integer.MAX_VALUE, 12);

    private static final SortedMap<String, ConfigDefinition> DEFINITIONS = definitions();

    private final RabbitRelease release;
    private final boolean hasDelayedPlugin;
    private final ConfigValues values;

    /**
     * Reads the settings that a test has given.
     *
     * @throws IllegalArgumentException if a name is unknown or a value is not allowed
     */
    public RabbitConfig(Map<String, String> explicit) {
        this(RabbitRelease.DEFAULT, false, explicit);
    }

    /**
     * Reads the settings that a test has given for a release, which may have the {@link #DELAYED_PLUGIN}.
     *
     * @throws IllegalArgumentException if a name is unknown, a value is not allowed, or the release cannot have the plugin
     */
    public RabbitConfig(RabbitRelease release, boolean hasDelayedPlugin, Map<String, String> explicit) {
        if (hasDelayedPlugin && release == RabbitRelease.V4_3) {
            throw new IllegalArgumentException("plugin: " + DELAYED_PLUGIN
                    + " needs Mnesia, which RabbitMQ 4.3 lacks (expected: rabbitVersion 3.13 or 4.2)");
        }
        this.release = release;
        this.hasDelayedPlugin = hasDelayedPlugin;
        Map<String, String> plain = new TreeMap<>(explicit);
        plain.forEach(PassiveSettings::check);
        plain.keySet().removeIf(PassiveSettings::has);
        plain.computeIfPresent(WATERMARK, (name, size) -> inBytes(size));
        this.values = ConfigValues.of("RabbitMQ", DEFINITIONS, plain);
    }

    /** As in RabbitMQ, {@code 1GB} is a power of 1,000, and {@code 1GiB} is a power of 1,024. Any other text stays as it is. */
    static String inBytes(String size) {
        Matcher parts = SIZE.matcher(size);
        if (!parts.matches()) {
            return size;
        }
        String unit = parts.group(2).toLowerCase(Locale.ROOT);
        return BigInteger.valueOf(unit.contains("i") ? 1_024 : 1_000)
                .pow("kmgtp".indexOf(unit.charAt(0)) + 1)
                .multiply(new BigInteger(parts.group(1)))
                .toString();
    }

    /** {@return whether the nodes know a setting} */
    public static boolean has(String name, String value) {
        return name.equals(PARTITION_HANDLING)
                ? value.equals(PAUSE_MINORITY)
                : DEFINITIONS.containsKey(name) || PassiveSettings.has(name);
    }

    // Reference rabbitmq#settings: `channel_max`, `cluster_name`, `consumer_timeout`, `default_pass`,
    // `default_queue_type`, `default_user`, `default_vhost`, `frame_max`, `handshake_timeout`, `heartbeat`,
    // `max_message_size`, `net_ticktime`, `queue_leader_locator` and `quorum_queue.initial_cluster_size`
    private static SortedMap<String, ConfigDefinition> definitions() {
        ConfigDefinitions all = new ConfigDefinitions();
        all.add("channel_max", ConfigType.INT, "2047", ConfigRule.between(0, MOST_INT16));
        all.add(CLUSTER_NAME, ConfigType.STRING, "rabbit-1@localhost", ConfigRule.NONE);
        // Reference rabbitmq#settings: `cluster_partition_handling=pause_minority`
        all.add(PARTITION_HANDLING, ConfigType.STRING, PAUSE_MINORITY, ConfigRule.oneOf(PAUSE_MINORITY));
        all.add("consumer_timeout", ConfigType.INT, "1800000", ConfigRule.atLeast(1));
        all.add("default_pass", ConfigType.STRING, "guest", ConfigRule.NONE);
        all.add("default_queue_type", ConfigType.STRING, "classic", ConfigRule.oneOf("classic", "quorum"));
        all.add("default_user", ConfigType.STRING, "guest", ConfigRule.NONE);
        all.add("default_vhost", ConfigType.STRING, VirtualHost.ROOT, ConfigRule.NONE);
        all.add("frame_max", ConfigType.INT, "131072", ConfigRule.between(LEAST_FRAME_BYTES, MOST_MESSAGE_BYTES));
        all.add("handshake_timeout", ConfigType.INT, "10000", ConfigRule.atLeast(1));
        all.add("heartbeat", ConfigType.INT, "60", ConfigRule.between(0, MOST_INT16));
        // Reference rabbitmq#times-and-behaviour: `max_message_size` can be | up to 512 MiB | up to 64 MiB, or [less
        // with a small heap](limits.md#rabbitmq)
        all.add("max_message_size", ConfigType.INT, "16777216", ConfigRule.between(1, MOST_MESSAGE_BYTES));
        // Reference rabbitmq#times-and-behaviour: `net_ticktime`, after which a silent node counts as down | 60 s | 2 s
        all.add("net_ticktime", ConfigType.INT, "2", ConfigRule.atLeast(1));
        all.add(
                "queue_leader_locator",
                ConfigType.STRING,
                "client-local",
                ConfigRule.oneOf("client-local", "balanced"));
        all.add("quorum_queue.initial_cluster_size", ConfigType.INT, "3", ConfigRule.atLeast(1));
        // Reference rabbitmq#settings: `vm_memory_high_watermark.absolute`, in bytes or as a size such as `1GB` or
        // `512MiB`
        all.add(WATERMARK, ConfigType.LONG, Long.toString(HeapShare.ofAllNodes()), ConfigRule.atLeast(0));
        // Reference rabbitmq#settings: `deprecated_features.permit.…`, for the features `global_qos`,
        // `queue_master_locator` and `transient_nonexcl_queues`
        for (DeprecatedFeature feature : DeprecatedFeature.values()) {
            all.add(feature.setting(), ConfigType.STRING, "true", ConfigRule.oneOf("true", "false"));
        }
        return all.byName();
    }

    /** {@return the release whose answers the nodes give} */
    public RabbitRelease release() {
        return release;
    }

    // Reference rabbitmq#releases: a policy with `ha-mode` | [mirrors a classic queue](#mirrored-queues) | is refused |
    // is refused
    // Reference rabbitmq#mirrored-queues: To mirror queues on several nodes, you must set
    // `cluster_partition_handling=pause_minority`. The reason is that our nodes never promote a mirror on the smaller
    // side of a network split.
    /** {@return whether the nodes serve policies with {@code ha-mode}} Without the setting, a split of real nodes would lose confirmed messages. */
    public boolean hasMirrors() {
        return release == RabbitRelease.V3_13 && explicit().containsKey(PARTITION_HANDLING);
    }

    /** {@return whether the nodes have exchanges that delay messages} */
    public boolean hasDelayedPlugin() {
        return hasDelayedPlugin;
    }

    // Reference rabbitmq#releases: a queue that is neither durable nor exclusive | works | works | its declaration
    // closes the connection
    /** {@return whether clients may use a feature} RabbitMQ 4.3 denies all these features by default. */
    public boolean permits(DeprecatedFeature feature) {
        return explicit().containsKey(feature.setting())
                ? values.stringValue(feature.setting()).equals("true")
                : release != RabbitRelease.V4_3;
    }

    /** {@return the settings that the test has given} */
    public SortedMap<String, String> explicit() {
        return values.explicit();
    }

    /** {@return the most channels of a connection; 0 for no limit} */
    public int channelMax() {
        return values.intValue("channel_max");
    }

    /** {@return the name of the cluster} */
    public String clusterName() {
        return text(CLUSTER_NAME);
    }

    /** {@return the longest time from a delivery to its acknowledgement} */
    public long consumerTimeoutMillis() {
        return values.intValue("consumer_timeout");
    }

    /** {@return the user that exists from the start} */
    public String user() {
        return text("default_user");
    }

    /** {@return the password of the {@link #user}} */
    public String password() {
        return text("default_pass");
    }

    /** {@return the virtual host that exists from the start} */
    public String virtualHost() {
        return text("default_vhost");
    }

    /** A value in quotes keeps the spaces at its ends. */
    private String text(String name) {
        return values.explicit(name).orElseGet(() -> values.stringValue(name));
    }

    /** {@return the type of a queue that neither its client nor its virtual host has chosen} */
    public String defaultQueueType() {
        return values.stringValue("default_queue_type");
    }

    /** {@return the size of the largest frame} */
    public int frameMaxBytes() {
        return values.intValue("frame_max");
    }

    /** {@return the longest time from the opening of a socket to the opening of its connection} */
    public Duration handshakeTimeout() {
        return Duration.ofMillis(values.intValue("handshake_timeout"));
    }

    /** {@return the heartbeat timeout that a node proposes} */
    public int heartbeatSeconds() {
        return values.intValue("heartbeat");
    }

    // Reference rabbitmq#differences-from-rabbitmq-313: the default of `max_message_size` | 128 MiB | 64 MiB
    /** {@return the size of the largest body} */
    public int maxMessageBytes() {
        // The default of RabbitMQ 3.13 is 128 MiB, which is more than our nodes can take.
        int configuredBytes = release == RabbitRelease.V3_13 && !explicit().containsKey("max_message_size")
                ? MOST_MESSAGE_BYTES
                : values.intValue("max_message_size");
        return Math.min(configuredBytes, BODY_BYTES_IN_HEAP);
    }

    /** {@return after which time of silence a node takes another node as down} */
    public Duration tickTime() {
        return Duration.ofSeconds(values.intValue("net_ticktime"));
    }

    /** {@return how a new queue finds its leader} */
    public String leaderLocator() {
        return values.stringValue("queue_leader_locator");
    }

    /** {@return the number of members of a new quorum queue} */
    public int quorumSize() {
        return values.intValue("quorum_queue.initial_cluster_size");
    }

    // Reference rabbitmq#memory: Five eighths of the JVM's heap are divided among our nodes, for their messages. A node
    // raises its memory alarm when its share is full.
    // Reference rabbitmq#memory: Toward its memory alarm, each node counts its copy of a message as three times the
    // size plus about 550 bytes. So with Gradle's default heap of 512 MB, three nodes hold about 30,000 messages of 1
    // KB. A million small messages need `-Xmx2g` with one node, and `-Xmx5g` with three nodes.
    /** {@return how much heap the messages of one node may need before it raises its memory alarm} By default, the nodes divide their part of the heap. */
    public long memoryWatermarkBytes(int nodeCount) {
        return values.longValue(WATERMARK) / (explicit().containsKey(WATERMARK) ? 1 : nodeCount);
    }

    /** {@return the limit of {@link #memoryWatermarkBytes} in words, with the way to raise it} */
    public String watermarkInWords(int nodeCount) {
        long bytes = memoryWatermarkBytes(nodeCount);
        return explicit().containsKey(WATERMARK)
                ? "the " + bytes + " bytes of " + WATERMARK + " (expected: a consumer, or a higher value)"
                : "its " + (bytes >> 20)
                        + " MB of this JVM's heap (expected: a consumer, fewer nodes, or a larger heap: -Xmx, or maxHeapSize in Gradle, whose default is 512 MB)";
    }
}
