package io.embeddedcluster.internal.kafka.znode;

import io.embeddedcluster.internal.kafka.model.TopicPartition;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** The paths of Apache Kafka 3.9 in ZooKeeper mode. */
public final class ZnodePaths {

    /** The parent of brokers and topics. */
    public static final String BROKERS = "/brokers";
    /** Has an ephemeral child for each live broker. */
    public static final String BROKER_IDS = "/brokers/ids";
    /** Has a child for each topic. */
    public static final String TOPICS = "/brokers/topics";
    /** An ephemeral znode. The broker that creates it is the controller. */
    public static final String CONTROLLER = "/controller";
    /** The controller epoch as a decimal number. Its version fences former controllers. */
    public static final String CONTROLLER_EPOCH = "/controller_epoch";
    /** The parent of all configs, by type and name. */
    public static final String CONFIG = "/config";
    /** The configs of topics. */
    public static final String CONFIG_TOPICS = "/config/topics";
    /** The configs of brokers. */
    public static final String CONFIG_BROKERS = "/config/brokers";
    /** The configs of groups. Kafka 3.9 has them only in KRaft mode. */
    public static final String CONFIG_GROUPS = "/config/groups";
    /** The subscriptions to client metrics. Kafka 3.9 has them only in KRaft mode. */
    public static final String CONFIG_CLIENT_METRICS = "/config/client-metrics";
    // Reference kafka#metadata: The ACLs, credentials and quotas lie below the znodes `/config/acls`, `/config/scram`
    // and `/config/quotas`, and [their size is limited](limits.md#kafka). Our brokers ignore `/config/users` and
    // `/config/clients`.
    /** Has a child for each quota. Only our brokers have this znode. */
    public static final String CONFIG_QUOTAS = "/config/quotas";
    /** Has a child for each ACL. Only our brokers have this znode. */
    public static final String CONFIG_ACLS = "/config/acls";
    /** Has a child for each credential for SCRAM. Only our brokers have this znode. */
    public static final String CONFIG_SCRAM = "/config/scram";
    /** The parent of requests from tools. */
    public static final String ADMIN = "/admin";
    /** Has an empty child for each topic to delete. Each completed deletion increases its version. */
    public static final String DELETE_TOPICS = "/admin/delete_topics";
    /** The newest block of producer ids. */
    public static final String PRODUCER_ID_BLOCK = "/latest_producer_id_block";
    /** The cluster id. */
    public static final String CLUSTER_ID = "/cluster/id";
    /** The finalized features. */
    public static final String FEATURE = "/feature";

    /** All znodes that Kafka expects, parents first. The two znodes with data are missing here. */
    static final List<String> PERSISTENT = List.of(
            "/consumers",
            BROKERS,
            BROKER_IDS,
            TOPICS,
            "/brokers/seqid",
            CONFIG,
            "/config/changes",
            CONFIG_TOPICS,
            "/config/clients",
            "/config/users",
            CONFIG_BROKERS,
            CONFIG_GROUPS,
            "/config/ips",
            CONFIG_CLIENT_METRICS,
            ADMIN,
            DELETE_TOPICS,
            "/isr_change_notification",
            PRODUCER_ID_BLOCK,
            "/log_dir_event_notification",
            "/cluster");

    private static final List<String> WITH_DATA =
            List.of(CONTROLLER, CONTROLLER_EPOCH, CLUSTER_ID, FEATURE, CONFIG_QUOTAS, CONFIG_ACLS, CONFIG_SCRAM);

    private static final List<String> WITH_CHILDREN = List.of(
            BROKER_IDS,
            TOPICS,
            CONFIG_TOPICS,
            CONFIG_BROKERS,
            CONFIG_GROUPS,
            CONFIG_CLIENT_METRICS,
            CONFIG_QUOTAS,
            CONFIG_ACLS,
            CONFIG_SCRAM,
            DELETE_TOPICS);

    // Reference kafka#metadata: Our cluster marks an unregistered broker with the znode `/brokers/unregistered-N`.
    /** Begins the path of the mark of a broker that an administrator has unregistered. */
    static final String UNREGISTERED = "/brokers/unregistered-";

    private ZnodePaths() {}

    static String unregistered(int nodeId) {
        return UNREGISTERED + nodeId;
    }

    /** {@return whether the brokers write a znode} An application can have its own znodes below a parent such as {@code /config}. */
    public static boolean isOfBrokers(String path) {
        return PERSISTENT.contains(path)
                || WITH_DATA.contains(path)
                || WITH_CHILDREN.stream().anyMatch(parent -> path.startsWith(parent + "/"));
    }

    /** {@return the registration of a broker} */
    public static String broker(int nodeId) {
        return BROKER_IDS + "/" + nodeId;
    }

    /** {@return the assignment of a topic} */
    public static String topic(String topic) {
        return TOPICS + "/" + topic;
    }

    /** {@return the parent of a topic's partitions} */
    public static String partitions(String topic) {
        return topic(topic) + "/partitions";
    }

    /** {@return the parent of a partition's state} */
    public static String partition(TopicPartition partition) {
        return partitions(partition.topic()) + "/" + partition.partition();
    }

    /** {@return the state of a partition, with leader and ISR} */
    public static String state(TopicPartition partition) {
        return partition(partition) + "/state";
    }

    /** {@return the configs of a topic} */
    public static String topicConfig(String topic) {
        return CONFIG_TOPICS + "/" + topic;
    }

    /**
     * Returns the dynamic configs of a broker or of all brokers.
     *
     * @param entity a node id as a decimal number, or {@code <default>} for all brokers
     */
    public static String brokerConfig(String entity) {
        return CONFIG_BROKERS + "/" + entity;
    }

    /** {@return the configs of a group; its id is encoded, because it may have characters that a path cannot have} */
    public static String groupConfig(String groupId) {
        return CONFIG_GROUPS + "/" + encoded(groupId);
    }

    /** {@return the configs of a subscription to client metrics; its name is encoded as above} */
    public static String clientMetricsConfig(String subscription) {
        return CONFIG_CLIENT_METRICS + "/" + encoded(subscription);
    }

    private static String encoded(String name) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(name.getBytes(StandardCharsets.UTF_8));
    }

    /** {@return the group or subscription with this encoded name; empty if the name is not encoded correctly} */
    static Optional<String> decoded(String znodeName) {
        try {
            return Optional.of(new String(Base64.getUrlDecoder().decode(znodeName), StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** {@return the mark for the deletion of a topic} */
    public static String deleteTopic(String topic) {
        return DELETE_TOPICS + "/" + topic;
    }
}
