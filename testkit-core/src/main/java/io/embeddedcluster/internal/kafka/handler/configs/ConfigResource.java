package io.embeddedcluster.internal.kafka.handler.configs;

import io.embeddedcluster.internal.kafka.acl.Operation;
import io.embeddedcluster.internal.kafka.acl.ResourceKind;
import io.embeddedcluster.internal.kafka.acl.Rights;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A resource with configs.
 *
 * @param type one of {@link ResourceType}
 * @param name the name of the topic, group or subscription, or the broker's node id; empty for all brokers
 */
record ConfigResource(byte type, String name) {

    /** {@return the resources that the list contains more than once} */
    static Set<ConfigResource> repeated(List<ConfigResource> resources) {
        Set<ConfigResource> once = new LinkedHashSet<>();
        Set<ConfigResource> repeated = new LinkedHashSet<>();
        resources.stream().filter(resource -> !once.add(resource)).forEach(repeated::add);
        return repeated;
    }

    /** Returns NONE, or the error for a client that lacks a right. The rights to the cluster count for brokers and client metrics. */
    ErrorCode check(Operation operation, Rights rights) {
        return switch (type) {
            case ResourceType.TOPIC -> rights.check(operation, ResourceKind.TOPIC, name);
            case ResourceType.GROUP -> rights.check(operation, ResourceKind.GROUP, name);
            default -> rights.checkCluster(operation);
        };
    }
}
