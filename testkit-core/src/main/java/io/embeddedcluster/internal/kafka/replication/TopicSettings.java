package io.embeddedcluster.internal.kafka.replication;

import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.config.ThrottledReplicas;
import io.embeddedcluster.internal.kafka.config.TopicConfig;
import io.embeddedcluster.internal.kafka.log.LogConfig;
import io.embeddedcluster.internal.kafka.replica.ReplicaSettings;
import java.util.SortedMap;

/**
 * The settings of all replicas of a topic, from the configs of the topic and of this broker.
 *
 * @param ofTopic the configs that are set for the topic
 * @param ofBroker the defaults for all other configs
 */
record TopicSettings(
        SortedMap<String, String> ofTopic,
        BrokerConfig ofBroker,
        LogConfig log,
        ReplicaSettings replica,
        ThrottledReplicas throttledLeaders,
        ThrottledReplicas throttledFollowers) {

    static TopicSettings of(SortedMap<String, String> ofTopic, BrokerConfig ofBroker) {
        TopicConfig config = TopicConfig.of(ofTopic, ofBroker);
        ReplicaSettings replica = new ReplicaSettings(
                config.minInsyncReplicas(),
                ofBroker.replicaLagTimeMax().toMillis(),
                ofBroker.release().hasStrictMinIsr());
        return new TopicSettings(
                ofTopic,
                ofBroker,
                LogConfig.of(config, ofBroker),
                replica,
                ThrottledReplicas.of(config, "leader.replication.throttled.replicas"),
                ThrottledReplicas.of(config, "follower.replication.throttled.replicas"));
    }

    /** {@return whether these settings were made from these configs} */
    boolean isFor(SortedMap<String, String> topicConfigs, BrokerConfig brokerConfig) {
        return ofBroker == brokerConfig && ofTopic.equals(topicConfigs);
    }
}
