package io.embeddedcluster.internal.kafka.acl;

import java.util.Optional;
import java.util.stream.Stream;

/** The operations that an ACL allows or denies, in the order of the codes in Kafka's protocol. */
public enum Operation {
    /** Every operation. */
    ALL,
    /** Consumes from a topic, or takes part in a group. */
    READ,
    /** Produces to a topic, or uses a transactional id. */
    WRITE,
    /** Creates topics. */
    CREATE,
    /** Deletes topics, records, groups or offsets. */
    DELETE,
    /** Changes partitions, or the cluster and its ACLs. */
    ALTER,
    /** Sees a resource. */
    DESCRIBE,
    /** Sends the requests of a broker. */
    CLUSTER_ACTION,
    /** Reads configs. */
    DESCRIBE_CONFIGS,
    /** Changes configs. */
    ALTER_CONFIGS,
    /** Gets a producer id. */
    IDEMPOTENT_WRITE,
    /** Creates delegation tokens. No request here needs it. */
    CREATE_TOKENS,
    /** Sees delegation tokens. No request here needs it. */
    DESCRIBE_TOKENS,
    /** Takes part in a two-phase commit. No request here needs it. */
    TWO_PHASE_COMMIT;

    /** 0 means unknown, and 1 means any. */
    private static final int FIRST_CODE = 2;

    /** Returns the operation with this code; empty if the code is unknown. */
    public static Optional<Operation> of(byte code) {
        return Stream.of(values()).filter(each -> each.code() == code).findFirst();
    }

    /** {@return the code in the protocol} */
    @SuppressWarnings("EnumOrdinal") // the constants have the order of their codes
    public byte code() {
        return (byte) (FIRST_CODE + ordinal());
    }

    /** Returns whether an ACL that allows this operation also allows the other one. An ACL that denies implies nothing. */
    boolean implies(Operation other) {
        return switch (this) {
            case READ, WRITE, DELETE, ALTER -> other == DESCRIBE;
            case ALTER_CONFIGS -> other == DESCRIBE_CONFIGS;
            default -> false;
        };
    }
}
