package io.embeddedcluster.internal.kafka.acl;

import static io.embeddedcluster.internal.kafka.acl.Operation.ALTER;
import static io.embeddedcluster.internal.kafka.acl.Operation.ALTER_CONFIGS;
import static io.embeddedcluster.internal.kafka.acl.Operation.CLUSTER_ACTION;
import static io.embeddedcluster.internal.kafka.acl.Operation.CREATE;
import static io.embeddedcluster.internal.kafka.acl.Operation.DELETE;
import static io.embeddedcluster.internal.kafka.acl.Operation.DESCRIBE;
import static io.embeddedcluster.internal.kafka.acl.Operation.DESCRIBE_CONFIGS;
import static io.embeddedcluster.internal.kafka.acl.Operation.IDEMPOTENT_WRITE;
import static io.embeddedcluster.internal.kafka.acl.Operation.READ;
import static io.embeddedcluster.internal.kafka.acl.Operation.WRITE;

import io.embeddedcluster.internal.kafka.model.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The kind of resource that an ACL names. Kafka calls this the resource type. */
public enum ResourceKind {
    /** A topic. */
    TOPIC(2, ErrorCode.TOPIC_AUTHORIZATION_FAILED),
    /** A consumer group. */
    GROUP(3, ErrorCode.GROUP_AUTHORIZATION_FAILED),
    /** The cluster, whose name is always {@link #CLUSTER_NAME}. */
    CLUSTER(4, ErrorCode.CLUSTER_AUTHORIZATION_FAILED),
    /** A transactional id. */
    TRANSACTIONAL_ID(5, ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED),
    /** A delegation token. No request here is about one. */
    DELEGATION_TOKEN(6, ErrorCode.DELEGATION_TOKEN_AUTHORIZATION_FAILED),
    /** The owner of delegation tokens. No request here is about one. */
    USER(7, ErrorCode.DELEGATION_TOKEN_AUTHORIZATION_FAILED);

    /** The name of the cluster in ACLs. */
    public static final String CLUSTER_NAME = "kafka-cluster";

    private final byte code;
    private final ErrorCode refusal;

    ResourceKind(int code, ErrorCode refusal) {
        this.code = (byte) code;
        this.refusal = refusal;
    }

    /** Returns the kind with this code; empty if the code is unknown. */
    public static Optional<ResourceKind> of(byte code) {
        return Stream.of(values()).filter(each -> each.code == code).findFirst();
    }

    /** {@return the code in the protocol} */
    public byte code() {
        return code;
    }

    /** {@return the error for a client that lacks a right to such a resource} */
    ErrorCode refusal() {
        return refusal;
    }

    /** {@return the operations that Kafka knows for such a resource} */
    List<Operation> operations() {
        if (this == TOPIC) {
            return List.of(READ, WRITE, CREATE, DELETE, ALTER, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS);
        }
        if (this == GROUP) {
            return List.of(READ, DELETE, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS);
        }
        if (this == CLUSTER) {
            return List.of(CREATE, ALTER, DESCRIBE, CLUSTER_ACTION, DESCRIBE_CONFIGS, ALTER_CONFIGS, IDEMPOTENT_WRITE);
        }
        return this == TRANSACTIONAL_ID ? List.of(WRITE, DESCRIBE) : List.of();
    }
}
