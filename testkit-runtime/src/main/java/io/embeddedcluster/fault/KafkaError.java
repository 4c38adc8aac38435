package io.embeddedcluster.fault;

/**
 * Errors in the answers of brokers that an application may have to handle.
 *
 * @see <a href="https://kafka.apache.org/protocol.html#protocol_error_codes">Kafka protocol guide: error codes</a>
 */
public enum KafkaError {
    /** Something failed in the broker. */
    UNKNOWN_SERVER_ERROR(-1),
    /** The log of the partition does not contain this offset. */
    OFFSET_OUT_OF_RANGE(1),
    /** A record batch is damaged. */
    CORRUPT_MESSAGE(2),
    /** The broker does not know the topic or the partition. */
    UNKNOWN_TOPIC_OR_PARTITION(3),
    /** The partition has no leader. */
    LEADER_NOT_AVAILABLE(5),
    /** Another broker leads the partition. */
    NOT_LEADER_OR_FOLLOWER(6),
    /** The request took too long. The broker may still carry it out. */
    REQUEST_TIMED_OUT(7),
    /** A record batch is too large. */
    MESSAGE_TOO_LARGE(10),
    /** The coordinator is still loading its state. */
    COORDINATOR_LOAD_IN_PROGRESS(14),
    /** No coordinator is available. */
    COORDINATOR_NOT_AVAILABLE(15),
    /** Another broker is the coordinator. */
    NOT_COORDINATOR(16),
    /** Too few replicas are in sync. The leader has written nothing. */
    NOT_ENOUGH_REPLICAS(19),
    /** Too few replicas are in sync, but the leader has written the records. */
    NOT_ENOUGH_REPLICAS_AFTER_APPEND(20),
    /** The group is in a different generation than the client says. */
    ILLEGAL_GENERATION(22),
    /** The group has no member with this id. */
    UNKNOWN_MEMBER_ID(25),
    /** The group is rebalancing. */
    REBALANCE_IN_PROGRESS(27),
    /** The client may not use the topic. */
    TOPIC_AUTHORIZATION_FAILED(29),
    /** The client may not use the group. */
    GROUP_AUTHORIZATION_FAILED(30),
    /** The client may not do this to the cluster. */
    CLUSTER_AUTHORIZATION_FAILED(31),
    /** Another broker is the controller. */
    NOT_CONTROLLER(41),
    /** The broker has not received an earlier batch of this idempotent producer. */
    OUT_OF_ORDER_SEQUENCE_NUMBER(45),
    /** The broker already has this batch of an idempotent producer. */
    DUPLICATE_SEQUENCE_NUMBER(46),
    /** Another producer has taken over with a newer producer epoch. */
    INVALID_PRODUCER_EPOCH(47),
    /** The state of the transaction does not allow the request. */
    INVALID_TXN_STATE(48),
    /** The previous transaction of the producer has not yet ended. */
    CONCURRENT_TRANSACTIONS(51),
    /** A newer transaction coordinator has taken over. */
    TRANSACTION_COORDINATOR_FENCED(52),
    /** The client may not use the transactional id. */
    TRANSACTIONAL_ID_AUTHORIZATION_FAILED(53),
    /** The broker's disk has failed, or is full. */
    KAFKA_STORAGE_ERROR(56),
    /** The broker no longer remembers the producer. */
    UNKNOWN_PRODUCER_ID(59),
    /** The broker no longer has the fetch session. */
    FETCH_SESSION_ID_NOT_FOUND(70),
    /** The broker has missed a request of the fetch session. */
    INVALID_FETCH_SESSION_EPOCH(71),
    /** The leader epoch in the request is older than the current one. */
    FENCED_LEADER_EPOCH(74),
    /** The leader epoch in the request is newer than the one that the broker knows. */
    UNKNOWN_LEADER_EPOCH(75),
    /** The new leader does not yet know its high watermark. */
    OFFSET_NOT_AVAILABLE(78),
    /** Another member has taken the place of this static member. */
    FENCED_INSTANCE_ID(82),
    /** A transaction that is still open will commit other offsets. */
    UNSTABLE_OFFSET_COMMIT(88),
    /** The client has exceeded a quota. */
    THROTTLING_QUOTA_EXCEEDED(89),
    /** A newer producer with the same transactional id has taken over. */
    PRODUCER_FENCED(90),
    /** The broker does not know a topic with this id. */
    UNKNOWN_TOPIC_ID(100),
    /** The group coordinator has fenced the member epoch. The member must join the group again. */
    FENCED_MEMBER_EPOCH(110),
    /** The member epoch is old. The member must retry after its next heartbeat, which returns the current one. */
    STALE_MEMBER_EPOCH(113),
    /** The transaction has failed. The producer can continue after it has aborted the transaction. */
    TRANSACTION_ABORTABLE(120),
    /** The member of a share group no longer holds the record that it acknowledges. */
    INVALID_RECORD_STATE(121),
    /** The broker no longer has the share session. */
    SHARE_SESSION_NOT_FOUND(122),
    /** The broker has missed a request of the share session. */
    INVALID_SHARE_SESSION_EPOCH(123);

    private final int code;

    KafkaError(int code) {
        this.code = code;
    }

    /** {@return the error code in Kafka's protocol} */
    public int code() {
        return code;
    }
}
