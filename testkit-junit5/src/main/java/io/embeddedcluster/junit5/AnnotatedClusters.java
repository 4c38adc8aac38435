package io.embeddedcluster.junit5;

import io.embeddedcluster.SecurityProtocol;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.internal.engine.kafka.ClientAccess;
import io.embeddedcluster.internal.engine.kafka.ClusterPlan;
import io.embeddedcluster.internal.engine.kafka.Engines;
import io.embeddedcluster.internal.engine.kafka.RegistryPlan;
import io.embeddedcluster.internal.junit.ClusterDefaults;
import io.embeddedcluster.internal.junit.KeyValues;
import io.embeddedcluster.junit5.internal.KafkaClusterSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** Reads the cluster that {@link EmbeddedCluster} describes. */
final class AnnotatedClusters {

    private static final int DEFAULT_REPLICATION_FACTOR = 3;

    private AnnotatedClusters() {}

    /**
     * Reads an annotation.
     *
     * @param unlessSaid the defaults for attributes that the annotation does not set
     * @throws ExtensionConfigurationException if a value is not allowed; the message has the value and the allowed values
     */
    static KafkaClusterSpec spec(EmbeddedCluster annotation, ClusterDefaults unlessSaid) {
        Map<String, String> defaults = KeyValues.parse("topicDefaults", annotation.topicDefaults());
        if (annotation.topics().length == 0 && !defaults.isEmpty()) {
            throw new ExtensionConfigurationException(
                    "topicDefaults: " + defaults + " without topics (expected: topics to which they apply)");
        }
        int brokers = said(annotation.brokers(), unlessSaid.number(KafkaClusterSpec.BROKERS, 1));
        int quorum = annotation.quorumConnectString().isEmpty() ? unlessSaid.number(KafkaClusterSpec.QUORUM, 1) : 0;
        List<TopicSpec> topics = new ArrayList<>();
        for (Topic topic : annotation.topics()) {
            Map<String, String> config = new TreeMap<>(defaults);
            config.putAll(KeyValues.parse("topic " + topic.name() + ": config", topic.config()));
            topics.add(topicSpec(topic, brokers, config));
        }
        ClusterPlan plan = new ClusterPlan(
                annotation.name(),
                brokers,
                annotation.firstBrokerId(),
                said(annotation.quorum(), quorum),
                annotation.observers(),
                annotation.zones(),
                annotation.quorumConnectString(),
                List.of(),
                KeyValues.parse("brokerConfig", annotation.brokerConfig()),
                KeyValues.parse("quorumConfig", annotation.quorumConfig()),
                annotation.kafkaVersion(),
                new ClientAccess(
                        annotation.security().name(),
                        names(annotation.extraListeners()),
                        passwords(annotation.users()),
                        acls(annotation.users())),
                new RegistryPlan(
                        annotation.schemaRegistry(),
                        KeyValues.parse("schemaRegistryConfig", annotation.schemaRegistryConfig())),
                annotation.seed() != 0 ? annotation.seed() : unlessSaid.seed(),
                0,
                0);
        return new KafkaClusterSpec(
                plan,
                topics,
                annotation.history(),
                annotation.engine().isEmpty() ? Engines.defaultName(unlessSaid.settings()) : annotation.engine(),
                unlessSaid.settings());
    }

    private static List<String> names(SecurityProtocol... protocols) {
        List<String> names = new ArrayList<>();
        for (SecurityProtocol protocol : protocols) {
            names.add(protocol.name());
        }
        return names;
    }

    private static Map<String, String> passwords(User... users) {
        Map<String, String> passwords = new LinkedHashMap<>();
        for (User user : users) {
            if (passwords.putIfAbsent(user.name(), user.password()) != null) {
                throw new ExtensionConfigurationException(
                        "users: " + user.name() + " is named twice (expected: each user once)");
            }
        }
        return passwords;
    }

    private static Map<String, List<String>> acls(User... users) {
        Map<String, List<String>> acls = new LinkedHashMap<>();
        for (User user : users) {
            if (user.acls().length > 0) {
                acls.put(user.name(), List.of(user.acls()));
            }
        }
        return acls;
    }

    private static int said(int number, int otherwise) {
        return number == EmbeddedCluster.CONFIGURED ? otherwise : number;
    }

    private static TopicSpec topicSpec(Topic topic, int brokers, Map<String, String> config) {
        int replicationFactor = topic.replicationFactor() != 0
                ? topic.replicationFactor()
                : Math.max(1, Math.min(DEFAULT_REPLICATION_FACTOR, brokers));
        try {
            return new TopicSpec(topic.name(), topic.partitions(), replicationFactor, config);
        } catch (IllegalArgumentException e) {
            throw new ExtensionConfigurationException(String.valueOf(e.getMessage()), e);
        }
    }
}
