package io.embeddedcluster.internal.kafka.controller;

import io.embeddedcluster.internal.config.InvalidConfigException;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.config.ClientMetricsConfig;
import io.embeddedcluster.internal.kafka.config.DynamicBrokerConfig;
import io.embeddedcluster.internal.kafka.config.GroupConfig;
import io.embeddedcluster.internal.kafka.config.TopicConfig;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.znode.MetadataWatcher;
import io.embeddedcluster.internal.kafka.znode.StoredZnode;
import io.embeddedcluster.internal.kafka.znode.ZnodeJson;
import io.embeddedcluster.internal.kafka.znode.ZnodePaths;
import io.embeddedcluster.internal.kafka.znode.ZnodeStore;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Changes the dynamic configs of topics, brokers, groups and client metrics. It writes znodes on the broker that gets the request, as
 * Kafka's own tools did. All brokers see the change in the znodes.
 *
 * <p>Threading: the broker's event loop.
 */
public final class ConfigAlterer {

    private final ZnodeStore tree;
    private final MetadataWatcher watcher;
    private final Supplier<BrokerConfig> config;
    private final ZnodeEditor znodes;

    public ConfigAlterer(ZnodeStore tree, MetadataWatcher watcher, Supplier<BrokerConfig> config) {
        this.tree = tree;
        this.watcher = watcher;
        this.config = config;
        this.znodes = new ZnodeEditor(tree, watcher);
    }

    /**
     * Changes the configs of a topic.
     *
     * @param change returns the new configs for the present configs
     * @param validateOnly whether to check the change without making it
     * @param callback gets the result once. After a success, this broker's image has the change
     */
    public void alterTopic(
            String topic,
            UnaryOperator<SortedMap<String, String>> change,
            boolean validateOnly,
            Consumer<ApiError> callback) {
        Function<StoredZnode, Optional<String>> edit =
                changed("topic " + topic, change, next -> TopicConfig.validate(next, config.get()), validateOnly);
        if (watcher.image().topic(topic).isPresent()) {
            znodes.edit(ZnodePaths.topicConfig(topic), edit, callback);
            return;
        }
        // The topic may be so new that this broker does not know it yet.
        tree.sync();
        tree.get(
                ZnodePaths.topic(topic),
                read -> watcher.whenCaughtUp(() -> {
                    if (watcher.image().topic(topic).isPresent()) {
                        znodes.edit(ZnodePaths.topicConfig(topic), edit, callback);
                    } else {
                        callback.accept(refusalOfAbsent(topic, edit));
                    }
                }));
    }

    /** As in Kafka, an invalid config is reported even if the topic does not exist. */
    private static ApiError refusalOfAbsent(String topic, Function<StoredZnode, Optional<String>> edit) {
        try {
            var _ = edit.apply(StoredZnode.ABSENT);
            return new ApiError(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "The topic '" + topic + "' does not exist.");
        } catch (InvalidConfigException e) {
            return new ApiError(ErrorCode.INVALID_CONFIG, e.getMessage());
        }
    }

    /**
     * Changes the dynamic configs of brokers.
     *
     * @param resource the node id of a broker as a decimal number; empty for the default of all brokers
     * @param names the configs that the request names
     * @param change as for the method above, like the other parameters
     */
    public void alterBrokers(
            String resource,
            List<String> names,
            UnaryOperator<SortedMap<String, String>> change,
            boolean validateOnly,
            Consumer<ApiError> callback) {
        String entity = DynamicBrokerConfig.entity(resource);
        znodes.editOrCreate(
                ZnodePaths.brokerConfig(entity),
                changed(
                        "broker " + entity,
                        present -> change.apply(resource.isEmpty() ? withClusterDefaults(present) : present),
                        next -> {
                            validateBrokers(next);
                            validateClusterDefaults(resource, names, next);
                        },
                        validateOnly),
                callback);
    }

    private SortedMap<String, String> withClusterDefaults(SortedMap<String, String> present) {
        SortedMap<String, String> all = config.get().clusterDefaults();
        all.putAll(present);
        return all;
    }

    /** KIP-966: the controller compares each ISR with one value for all brokers, so this value must exist. */
    private void validateClusterDefaults(String resource, List<String> names, SortedMap<String, String> next) {
        for (String name : config.get().clusterDefaults().keySet()) {
            if (resource.isEmpty() && !next.containsKey(name)) {
                throw new InvalidConfigException(
                        "Cluster-level " + name + " cannot be removed while eligible leader replicas are enabled.");
            }
            if (!resource.isEmpty() && names.contains(name)) {
                throw new InvalidConfigException(
                        "Broker-level " + name + " cannot be changed while eligible leader replicas are enabled.");
            }
        }
    }

    /** For brokers, Kafka answers INVALID_REQUEST instead of INVALID_CONFIG (KAFKA-13609). */
    private static void validateBrokers(SortedMap<String, String> config) {
        try {
            BrokerConfig.validateChange(config);
        } catch (InvalidConfigException e) {
            throw new ApiException(ErrorCode.INVALID_REQUEST, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Changes the configs of a group.
     *
     * @param change as for the method above, like the other parameters
     */
    public void alterGroup(
            String groupId,
            UnaryOperator<SortedMap<String, String>> change,
            boolean validateOnly,
            Consumer<ApiError> callback) {
        znodes.editOrCreate(
                ZnodePaths.groupConfig(groupId),
                changed("group " + groupId, change, next -> GroupConfig.validate(next, config.get()), validateOnly),
                callback);
    }

    /**
     * Changes the configs of a subscription to client metrics.
     *
     * @param change as for the method above, like the other parameters
     */
    public void alterClientMetrics(
            String subscription,
            UnaryOperator<SortedMap<String, String>> change,
            boolean validateOnly,
            Consumer<ApiError> callback) {
        znodes.editOrCreate(
                ZnodePaths.clientMetricsConfig(subscription),
                changed("client metrics " + subscription, change, ConfigAlterer::validateClientMetrics, validateOnly),
                callback);
    }

    private static void validateClientMetrics(SortedMap<String, String> config) {
        ClientMetricsConfig.complaint(config).ifPresent(complaint -> {
            throw new ApiException(ErrorCode.INVALID_REQUEST, complaint);
        });
        var _ = ClientMetricsConfig.of(config);
    }

    private static Function<StoredZnode, Optional<String>> changed(
            String whose,
            UnaryOperator<SortedMap<String, String>> change,
            Consumer<SortedMap<String, String>> validation,
            boolean validateOnly) {
        return stored -> {
            SortedMap<String, String> present = ZnodeJson.config(whose, stored);
            SortedMap<String, String> next = change.apply(present);
            validation.accept(next);
            return validateOnly || next.equals(present) ? Optional.empty() : Optional.of(ZnodeJson.config(next));
        };
    }
}
