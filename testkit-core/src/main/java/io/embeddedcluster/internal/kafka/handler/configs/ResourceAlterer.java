package io.embeddedcluster.internal.kafka.handler.configs;

import static io.embeddedcluster.internal.kafka.acl.Operation.ALTER_CONFIGS;

import io.embeddedcluster.internal.config.InvalidConfigException;
import io.embeddedcluster.internal.kafka.acl.Rights;
import io.embeddedcluster.internal.kafka.controller.ConfigAlterer;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicName;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Changes the configs of the resource in a request: a topic, a group, client metrics, a broker or all brokers.
 *
 * @param nodeId the broker's node id
 * @param alterer changes the configs
 */
record ResourceAlterer(int nodeId, ConfigAlterer alterer) {

    /** @param callback gets the result once */
    void alter(ResourceChange change, boolean validateOnly, Rights rights, Consumer<ApiError> callback) {
        ConfigResource resource = change.resource();
        Optional<ApiError> refusal = change.complaint()
                .map(complaint -> new ApiError(ErrorCode.INVALID_REQUEST, complaint))
                .or(() -> lackOfRights(resource, rights))
                .or(() -> refusal(change));
        if (refusal.isPresent()) {
            callback.accept(refusal.get());
            return;
        }
        switch (resource.type()) {
            case ResourceType.TOPIC -> alterer.alterTopic(resource.name(), change.change(), validateOnly, callback);
            case ResourceType.GROUP -> alterer.alterGroup(resource.name(), change.change(), validateOnly, callback);
            case ResourceType.CLIENT_METRICS ->
                alterer.alterClientMetrics(resource.name(), change.change(), validateOnly, callback);
            default -> alterer.alterBrokers(resource.name(), change.configs(), change.change(), validateOnly, callback);
        }
    }

    private static Optional<ApiError> lackOfRights(ConfigResource resource, Rights rights) {
        ErrorCode error =
                ResourceType.isKnown(resource.type()) ? resource.check(ALTER_CONFIGS, rights) : ErrorCode.NONE;
        return error == ErrorCode.NONE ? Optional.empty() : Optional.of(new ApiError(error, null));
    }

    private Optional<ApiError> refusal(ResourceChange change) {
        String name = change.resource().name();
        byte type = change.resource().type();
        return switch (type) {
            case ResourceType.TOPIC -> refusalOfOperations(change).or(() -> refusalOfTopic(name));
            case ResourceType.GROUP ->
                refusalOfOperations(change)
                        .or(() -> name.isEmpty()
                                ? invalid("Default group resources are not allowed.")
                                : Optional.empty());
            case ResourceType.CLIENT_METRICS ->
                refusalOfOperations(change)
                        .or(() -> name.isEmpty() ? invalid("Subscription name can't be empty") : Optional.empty());
            case ResourceType.BROKER -> refusalOfBroker(name);
            default -> invalid(ResourceType.refusal(type));
        };
    }

    /** Refuses an impossible operation on a config, before the name of the resource is checked. */
    private static Optional<ApiError> refusalOfOperations(ResourceChange change) {
        try {
            var _ = change.change().apply(new TreeMap<>());
            return Optional.empty();
        } catch (InvalidConfigException e) {
            return Optional.of(new ApiError(ErrorCode.INVALID_CONFIG, e.getMessage()));
        }
    }

    private static Optional<ApiError> refusalOfTopic(String name) {
        return name.isEmpty()
                ? invalid("Default topic resources are not allowed.")
                : TopicName.complaint(name)
                        .map(complaint -> new ApiError(ErrorCode.INVALID_TOPIC_EXCEPTION, complaint));
    }

    private Optional<ApiError> refusalOfBroker(String name) {
        if (name.isEmpty() || name.equals(Integer.toString(nodeId))) {
            return Optional.empty();
        }
        return invalid(
                name.matches("[0-9]{1,9}")
                        ? "Unexpected broker id, expected " + nodeId + ", but received " + name
                        : "Node id must be an integer, but it is: " + name);
    }

    private static Optional<ApiError> invalid(String message) {
        return Optional.of(new ApiError(ErrorCode.INVALID_REQUEST, message));
    }
}
