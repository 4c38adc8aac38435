package io.embeddedcluster.internal.kafka.acl;

import io.embeddedcluster.internal.kafka.model.ErrorCode;

/**
 * The rights of the sender of a request. This class allows everything; the {@link Authorizer} has a subclass that asks the ACLs.
 *
 * <p>The methods {@code allows…} only ask. The methods {@code check…} and {@link #refuses} also write a refusal into the journal, so a
 * handler calls them only if the client gets the error.
 */
public class Rights {

    /** The rights of other brokers, of super users, and of all clients of a broker without an authorizer. */
    public static final Rights ALL = new Rights();

    /** The value of a field for authorized operations if the client has not asked for them. */
    public static final int NOT_REQUESTED = Integer.MIN_VALUE;

    Rights() {}

    /** Returns whether the sender may carry out an operation on a resource. */
    public boolean allows(Operation operation, ResourceKind kind, String name) {
        return true;
    }

    /** Returns whether the sender may carry out an operation on the cluster. */
    public final boolean allowsOnCluster(Operation operation) {
        return allows(operation, ResourceKind.CLUSTER, ResourceKind.CLUSTER_NAME);
    }

    /** {@return whether there is any name of a topic to which the sender may write} */
    public boolean allowsWritingToSomeTopic() {
        return true;
    }

    /** Returns whether the sender lacks a right. */
    public final boolean refuses(Operation operation, ResourceKind kind, String name) {
        boolean isRefused = !allows(operation, kind, name);
        if (isRefused) {
            recordRefusal(operation + " " + AclText.resource(kind, name));
        }
        return isRefused;
    }

    /** Returns NONE, or the error for a sender that lacks this right. */
    public final ErrorCode check(Operation operation, ResourceKind kind, String name) {
        return refuses(operation, kind, name) ? kind.refusal() : ErrorCode.NONE;
    }

    /** Returns NONE, or the error for a sender that may not carry out this operation on the cluster. */
    public final ErrorCode checkCluster(Operation operation) {
        return check(operation, ResourceKind.CLUSTER, ResourceKind.CLUSTER_NAME);
    }

    /** Returns NONE, or the error for a sender that may not get a producer id without a transactional id. */
    public final ErrorCode checkIdempotence() {
        // KIP-679: the right to write to any topic is enough.
        if (allowsOnCluster(Operation.IDEMPOTENT_WRITE) || allowsWritingToSomeTopic()) {
            return ErrorCode.NONE;
        }
        recordRefusal("WRITE any topic");
        return ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
    }

    /** Returns whether the sender may neither create all topics nor this topic. */
    public final boolean refusesCreation(String topic) {
        return !allowsOnCluster(Operation.CREATE) && refuses(Operation.CREATE, ResourceKind.TOPIC, topic);
    }

    /** Returns the operations that the sender may carry out on a resource (KIP-430). The code of an operation is the number of its bit. */
    public final int operationsOn(ResourceKind kind, String name) {
        int bits = 0;
        for (Operation operation : kind.operations()) {
            bits |= allows(operation, kind, name) ? 1 << operation.code() : 0;
        }
        return bits;
    }

    /** {@return the operations that the sender may carry out on the cluster; none if it may not describe the cluster} */
    public final int operationsOnCluster() {
        return allowsOnCluster(Operation.DESCRIBE) ? operationsOn(ResourceKind.CLUSTER, ResourceKind.CLUSTER_NAME) : 0;
    }

    void recordRefusal(String right) {
        // A sender with all rights is never refused.
    }
}
