package io.embeddedcluster.internal.judge.operation;

/** An operation of a member of a share group on a range of records. */
public sealed interface ShareOperation extends KafkaOperation permits Acquired, Acknowledged {
    /** {@return the member and its group} */
    Member member();

    /** {@return the partition of the records} */
    PartitionId partition();

    /** {@return the offset of the first record} */
    long firstOffset();

    /** {@return the offset of the last record} */
    long lastOffset();

    /** {@return whether the range has this offset} */
    default boolean covers(long offset) {
        return firstOffset() <= offset && offset <= lastOffset();
    }

    /** {@return the member and the range, as details of an operation} */
    default String records() {
        return "group=" + member().group() + " member=" + member().id() + " offsets=" + firstOffset() + ".."
                + lastOffset();
    }
}
