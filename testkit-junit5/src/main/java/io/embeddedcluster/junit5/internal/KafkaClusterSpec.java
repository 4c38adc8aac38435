package io.embeddedcluster.junit5.internal;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.ClusterBuilder;
import io.embeddedcluster.SecurityProtocol;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.TopicView;
import io.embeddedcluster.history.History;
import io.embeddedcluster.internal.engine.Builders;
import io.embeddedcluster.internal.engine.kafka.ClusterPlan;
import io.embeddedcluster.internal.engine.kafka.Engines;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.junit.ConfigurationParameters;
import io.embeddedcluster.internal.junit.cluster.ClusterSpec;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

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
        implements ClusterSpec<Cluster> {

    /** The parameter for the number of brokers. */
    public static final String BROKERS = "brokers";

    /** The parameter for the number of quorum nodes. */
    public static final String QUORUM = "quorum";

    /** JUnit's configuration parameters. They set the defaults for attributes of the annotation. */
    public static final ConfigurationParameters PARAMETERS =
            new ConfigurationParameters("embeddedcluster", Engines::settingNames, BROKERS, QUORUM);

    public KafkaClusterSpec {
        topics = List.copyOf(topics);
    }

    @Override
    public long seed() {
        return plan.seed();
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
    public void createContents(Cluster cluster) {
        topics.forEach(cluster::createTopic);
    }

    /** Deletes the groups without members, the schemas, and all topics except the internal ones. Also forgets the history. Refuses a cluster whose brokers differ from the plan. */
    @Override
    public void empty(Cluster cluster) {
        KafkaEngine kafka = (KafkaEngine) ClusterParts.of(cluster).engine();
        if (kafka.hasChangedBrokers()) {
            throw new IllegalStateException("a test has added brokers, or has given them other configs or releases");
        }
        kafka.groups().deleteUnused();
        cluster.topics().stream()
                .map(TopicView::name)
                .filter(name -> !name.startsWith("__"))
                .forEach(cluster::deleteTopic);
        kafka.renewRegistry();
        ClusterParts.of(cluster).recordedHistory().ifPresent(History::clear);
        ClusterParts.of(cluster).engine().effects().clear(); // an engine without a history has effects too
    }

    @Override
    public Cluster start() {
        try {
            ClusterBuilder builder = Builders.withDefaultSettings(
                    Cluster.builder()
                            .name(plan.name())
                            .brokers(plan.brokers())
                            .firstBrokerId(plan.firstBrokerId())
                            .quorum(plan.quorum())
                            .observers(plan.observers())
                            .zones(plan.zones())
                            .kafkaVersion(plan.kafkaVersion())
                            .security(SecurityProtocol.valueOf(plan.access().protocol()))
                            .schemaRegistry(plan.registry().isWanted())
                            .history(hasHistory)
                            .seed(plan.seed())
                            .engine(engine),
                    settings);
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
            plan.registry().config().forEach(builder::schemaRegistryConfig);
            return builder.start();
        } catch (IllegalArgumentException e) {
            throw new ExtensionConfigurationException(String.valueOf(e.getMessage()), e);
        }
    }
}
