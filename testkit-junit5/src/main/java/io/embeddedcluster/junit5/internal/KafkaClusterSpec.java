package io.embeddedcluster.junit5.internal;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.ClusterBuilder;
import io.embeddedcluster.SecurityProtocol;
import io.embeddedcluster.TestkitException;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.TopicView;
import io.embeddedcluster.history.History;
import io.embeddedcluster.internal.engine.EngineUnavailableException;
import io.embeddedcluster.internal.engine.kafka.ClientAccess;
import io.embeddedcluster.internal.engine.kafka.ClusterPlan;
import io.embeddedcluster.internal.engine.kafka.Engines;
import io.embeddedcluster.internal.handle.KafkaHandle;
import io.embeddedcluster.internal.junit.ClusterDefaults;
import io.embeddedcluster.internal.junit.ConfigurationParameters;
import io.embeddedcluster.internal.junit.KeyValues;
import io.embeddedcluster.internal.junit.cluster.ClusterSpec;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.junit5.User;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.opentest4j.TestAbortedException;

/**
 * The cluster that an annotation asks for. Tests with equal specs may share a cluster.
 *
 * @param plan the nodes, without topics
 * @param topics the topics that a test class finds in the cluster
 * @param hasHistory whether the brokers record what clients do
 * @param engine the name of the engine
 * @param settings the settings of the engine
 */
public record KafkaClusterSpec(
        ClusterPlan plan, List<TopicSpec> topics, boolean hasHistory, String engine, Map<String, String> settings)
        implements ClusterSpec<KafkaHandle> {

    private static final String BROKERS = "brokers";
    private static final String QUORUM = "quorum";

    /** JUnit's configuration parameters. They set the defaults for attributes of the annotation. */
    public static final ConfigurationParameters PARAMETERS =
            new ConfigurationParameters("embeddedcluster", Engines::settingNames, BROKERS, QUORUM);

    private static final int DEFAULT_REPLICATION_FACTOR = 3;

    public KafkaClusterSpec {
        topics = List.copyOf(topics);
    }

    /**
     * Reads an annotation.
     *
     * @param unlessSaid the defaults for attributes that the annotation does not set
     * @throws ExtensionConfigurationException if a value is not allowed; the message has the value and the allowed values
     */
    public static KafkaClusterSpec of(EmbeddedCluster annotation, ClusterDefaults unlessSaid) {
        Map<String, String> defaults = KeyValues.parse("topicDefaults", annotation.topicDefaults());
        if (annotation.topics().length == 0 && !defaults.isEmpty()) {
            throw new ExtensionConfigurationException(
                    "topicDefaults: " + defaults + " without topics (expected: topics to which they apply)");
        }
        int brokers = said(annotation.brokers(), unlessSaid.number(BROKERS, 1));
        int quorum = annotation.quorumConnectString().isEmpty() ? unlessSaid.number(QUORUM, 1) : 0;
        List<TopicSpec> topics = new ArrayList<>();
        for (Topic topic : annotation.topics()) {
            Map<String, String> config = new TreeMap<>(defaults);
            config.putAll(KeyValues.parse("topic " + topic.name() + ": config", topic.config()));
            topics.add(topicSpec(topic, brokers, config));
        }
        ClusterPlan plan = new ClusterPlan(
                brokers,
                annotation.firstBrokerId(),
                said(annotation.quorum(), quorum),
                annotation.observers(),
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

    @Override
    public KafkaClusterSpec withoutContents() {
        return new KafkaClusterSpec(plan, List.of(), hasHistory, engine, settings);
    }

    /** {@return the names of the topics} */
    @Override
    public Set<String> contentNames() {
        return topics.stream().map(TopicSpec::name).collect(Collectors.toSet());
    }

    @Override
    public void createContents(KafkaHandle cluster) {
        topics.forEach(cluster.cluster()::createTopic);
    }

    /** Deletes all topics except those of groups and transactions, and forgets the history. */
    @Override
    public void empty(KafkaHandle kafka) {
        Cluster cluster = kafka.cluster();
        cluster.topics().stream()
                .map(TopicView::name)
                .filter(name -> !name.startsWith("__"))
                .forEach(cluster::deleteTopic);
        kafka.recordedHistory().ifPresent(History::clear);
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

    @Override
    public KafkaHandle start() {
        try {
            ClusterBuilder builder = Cluster.builder()
                    .brokers(plan.brokers())
                    .firstBrokerId(plan.firstBrokerId())
                    .quorum(plan.quorum())
                    .observers(plan.observers())
                    .kafkaVersion(plan.kafkaVersion())
                    .security(SecurityProtocol.valueOf(plan.access().protocol()))
                    .history(hasHistory)
                    .seed(plan.seed())
                    .engine(engine)
                    .defaultSettings(settings);
            if (plan.isQuorumOutside()) {
                builder.quorumConnectString(plan.quorumConnectString());
            }
            for (String listener : plan.access().extraListeners()) {
                builder.extraListeners(SecurityProtocol.valueOf(listener));
            }
            topics.forEach(builder::topic);
            plan.access().users().forEach(builder::user);
            plan.access().acls().forEach((user, acls) -> acls.forEach(acl -> builder.acl(user, acl)));
            plan.brokerConfig().forEach(builder::brokerConfig);
            plan.quorumConfig().forEach(builder::quorumConfig);
            return new KafkaHandle(builder.start());
        } catch (IllegalArgumentException e) {
            throw new ExtensionConfigurationException(String.valueOf(e.getMessage()), e);
        } catch (TestkitException e) {
            if (e.getCause() instanceof EngineUnavailableException) {
                throw new TestAbortedException("engine " + engine + ": " + e.getMessage(), e);
            }
            throw e;
        }
    }
}
