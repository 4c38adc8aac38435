package io.embeddedcluster.fault;

/**
 * The errors with which Kafka can answer a {@link KafkaRequest}. Errors of logins, and errors that only servers get, are left out.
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
    /** The fetch asks for an impossible number of bytes. */
    INVALID_FETCH_SIZE(4),
    /** The partition has no leader. */
    LEADER_NOT_AVAILABLE(5),
    /** Another broker leads the partition. */
    NOT_LEADER_OR_FOLLOWER(6),
    /** The request took too long. The broker may still carry it out. */
    REQUEST_TIMED_OUT(7),
    /** The broker that is needed cannot be reached. */
    BROKER_NOT_AVAILABLE(8),
    /** The replica that is needed cannot be reached. */
    REPLICA_NOT_AVAILABLE(9),
    /** A record batch is too large. */
    MESSAGE_TOO_LARGE(10),
    /** The metadata of a committed offset is longer than allowed. */
    OFFSET_METADATA_TOO_LARGE(12),
    /** The broker has lost its connection to another broker. */
    NETWORK_EXCEPTION(13),
    /** The coordinator is still loading its state. */
    COORDINATOR_LOAD_IN_PROGRESS(14),
    /** No coordinator is available. */
    COORDINATOR_NOT_AVAILABLE(15),
    /** Another broker is the coordinator. */
    NOT_COORDINATOR(16),
    /** The topic name is not allowed, or the topic may not be used in this way. */
    INVALID_TOPIC_EXCEPTION(17),
    /** A record batch is larger than a log segment. */
    RECORD_LIST_TOO_LARGE(18),
    /** Too few replicas are in sync. The leader has written nothing. */
    NOT_ENOUGH_REPLICAS(19),
    /** Too few replicas are in sync, but the leader has written the records. */
    NOT_ENOUGH_REPLICAS_AFTER_APPEND(20),
    /** Acks is not -1, 0 or 1. */
    INVALID_REQUIRED_ACKS(21),
    /** The group is in a different generation than the client says. */
    ILLEGAL_GENERATION(22),
    /** The member and its group have no protocol in common. */
    INCONSISTENT_GROUP_PROTOCOL(23),
    /** The group id is empty or not allowed. */
    INVALID_GROUP_ID(24),
    /** The group has no member with this id. */
    UNKNOWN_MEMBER_ID(25),
    /** The member's session timeout is outside the broker's limits. */
    INVALID_SESSION_TIMEOUT(26),
    /** The group is rebalancing. */
    REBALANCE_IN_PROGRESS(27),
    /** The commit is too large to be stored. */
    INVALID_COMMIT_OFFSET_SIZE(28),
    /** The client may not use the topic. */
    TOPIC_AUTHORIZATION_FAILED(29),
    /** The client may not use the group. */
    GROUP_AUTHORIZATION_FAILED(30),
    /** The client may not do this to the cluster. */
    CLUSTER_AUTHORIZATION_FAILED(31),
    /** A record's timestamp is too far from the broker's time. */
    INVALID_TIMESTAMP(32),
    /** The broker does not support this version of the API. */
    UNSUPPORTED_VERSION(35),
    /** A topic with this name exists already. */
    TOPIC_ALREADY_EXISTS(36),
    /** The number of partitions is not allowed. */
    INVALID_PARTITIONS(37),
    /** The replication factor is below 1 or above the number of brokers. */
    INVALID_REPLICATION_FACTOR(38),
    /** The replicas named for the partitions are not allowed. */
    INVALID_REPLICA_ASSIGNMENT(39),
    /** A configuration value is not allowed. */
    INVALID_CONFIG(40),
    /** Another broker is the controller. */
    NOT_CONTROLLER(41),
    /** The request is inconsistent or cannot be parsed. */
    INVALID_REQUEST(42),
    /** The records' format does not allow this. */
    UNSUPPORTED_FOR_MESSAGE_FORMAT(43),
    /** A policy of the broker forbids this. */
    POLICY_VIOLATION(44),
    /** The broker has not received an earlier batch of this idempotent producer. */
    OUT_OF_ORDER_SEQUENCE_NUMBER(45),
    /** The broker already has this batch of an idempotent producer. */
    DUPLICATE_SEQUENCE_NUMBER(46),
    /** Another producer has taken over with a newer producer epoch. */
    INVALID_PRODUCER_EPOCH(47),
    /** The state of the transaction does not allow the request. */
    INVALID_TXN_STATE(48),
    /** The producer id does not belong to this transactional id. */
    INVALID_PRODUCER_ID_MAPPING(49),
    /** The transaction timeout is above the broker's limit. */
    INVALID_TRANSACTION_TIMEOUT(50),
    /** The previous transaction of the producer has not yet ended. */
    CONCURRENT_TRANSACTIONS(51),
    /** A newer transaction coordinator has taken over. */
    TRANSACTION_COORDINATOR_FENCED(52),
    /** The client may not use the transactional id. */
    TRANSACTIONAL_ID_AUTHORIZATION_FAILED(53),
    /** The broker has no authorizer. */
    SECURITY_DISABLED(54),
    /** An earlier part of the request failed, so this part was not tried. */
    OPERATION_NOT_ATTEMPTED(55),
    /** The broker's disk has failed, or is full. */
    KAFKA_STORAGE_ERROR(56),
    /** The broker has no such log directory. */
    LOG_DIR_NOT_FOUND(57),
    /** The broker no longer remembers the producer. */
    UNKNOWN_PRODUCER_ID(59),
    /** The partition is being reassigned. */
    REASSIGNMENT_IN_PROGRESS(60),
    /** There is no such type of principal. */
    INVALID_PRINCIPAL_TYPE(67),
    /** The group still has members. */
    NON_EMPTY_GROUP(68),
    /** There is no such group. */
    GROUP_ID_NOT_FOUND(69),
    /** The broker no longer has the fetch session. */
    FETCH_SESSION_ID_NOT_FOUND(70),
    /** The broker has missed a request of the fetch session. */
    INVALID_FETCH_SESSION_EPOCH(71),
    /** The leader does not have the listener through which the client is connected. */
    LISTENER_NOT_FOUND(72),
    /** Topics may not be deleted. */
    TOPIC_DELETION_DISABLED(73),
    /** The leader epoch in the request is older than the current one. */
    FENCED_LEADER_EPOCH(74),
    /** The leader epoch in the request is newer than the one that the broker knows. */
    UNKNOWN_LEADER_EPOCH(75),
    /** The client's version is too old for the compression of these records. */
    UNSUPPORTED_COMPRESSION_TYPE(76),
    /** The new leader does not yet know its high watermark. */
    OFFSET_NOT_AVAILABLE(78),
    /** The member must join again with the id in this response. */
    MEMBER_ID_REQUIRED(79),
    /** The preferred leader is dead or not in sync. */
    PREFERRED_LEADER_NOT_AVAILABLE(80),
    /** The group is full. */
    GROUP_MAX_SIZE_REACHED(81),
    /** Another member has taken the place of this static member. */
    FENCED_INSTANCE_ID(82),
    /** No replica that may lead the partition is alive. */
    ELIGIBLE_LEADERS_NOT_AVAILABLE(83),
    /** The partition already has the requested leader. */
    ELECTION_NOT_NEEDED(84),
    /** The partition is not being reassigned. */
    NO_REASSIGNMENT_IN_PROGRESS(85),
    /** The group still subscribes to this topic, so its offsets cannot be deleted. */
    GROUP_SUBSCRIBED_TO_TOPIC(86),
    /** The broker refuses the content of a record. */
    INVALID_RECORD(87),
    /** A transaction that is still open will commit other offsets. */
    UNSTABLE_OFFSET_COMMIT(88),
    /** The client has exceeded a quota. */
    THROTTLING_QUOTA_EXCEEDED(89),
    /** A newer producer with the same transactional id has taken over. */
    PRODUCER_FENCED(90),
    /** The request names something that does not exist. */
    RESOURCE_NOT_FOUND(91),
    /** The request names the same thing twice. */
    DUPLICATE_RESOURCE(92),
    /** The new credential is too weak or malformed. */
    UNACCEPTABLE_CREDENTIAL(93),
    /** The version of the update is not the next one. */
    INVALID_UPDATE_VERSION(95),
    /** The cluster's features could not be changed. */
    FEATURE_UPDATE_FAILED(96),
    /** The principal in a forwarded request cannot be read. */
    PRINCIPAL_DESERIALIZATION_FAILURE(97),
    /** The broker does not know a topic with this id. */
    UNKNOWN_TOPIC_ID(100),
    /** No broker has registered with this node id. */
    BROKER_ID_NOT_REGISTERED(102),
    /** The log belongs to another topic with the same name. */
    INCONSISTENT_TOPIC_ID(103),
    /** There is no such transactional id. */
    TRANSACTIONAL_ID_NOT_FOUND(105),
    /** The fetch session mixes topic ids and topic names. */
    FETCH_SESSION_TOPIC_ID_ERROR(106),
    /** The group coordinator has fenced the member epoch. The member must join the group again. */
    FENCED_MEMBER_EPOCH(110),
    /** A member that has not left holds this group instance id. */
    UNRELEASED_INSTANCE_ID(111),
    /** The group cannot use this assignor. */
    UNSUPPORTED_ASSIGNOR(112),
    /** The member epoch is old. The member must retry after its next heartbeat, which returns the current one. */
    STALE_MEMBER_EPOCH(113),
    /** The endpoint belongs to a controller but the request needs a broker, or the reverse. */
    MISMATCHED_ENDPOINT_TYPE(114),
    /** The type of the endpoint is not supported. */
    UNSUPPORTED_ENDPOINT_TYPE(115),
    /** The transaction has failed. The producer can continue after it has aborted the transaction. */
    TRANSACTION_ABORTABLE(120),
    /** The member of a share group no longer holds the record that it acknowledges. */
    INVALID_RECORD_STATE(121),
    /** The broker no longer has the share session. */
    SHARE_SESSION_NOT_FOUND(122),
    /** The broker has missed a request of the share session. */
    INVALID_SHARE_SESSION_EPOCH(123),
    /** The state epoch is not the share coordinator's. */
    FENCED_STATE_EPOCH(124),
    /** The regular expression cannot be parsed. */
    INVALID_REGULAR_EXPRESSION(128),
    /** The client must connect to its bootstrap servers again. */
    REBOOTSTRAP_REQUIRED(129),
    /** The topology is inconsistent. */
    STREAMS_INVALID_TOPOLOGY(130),
    /** The topology epoch is not allowed. */
    STREAMS_INVALID_TOPOLOGY_EPOCH(131),
    /** The group has a newer topology. */
    STREAMS_TOPOLOGY_FENCED(132),
    /** The broker accepts no more share sessions. */
    SHARE_SESSION_LIMIT_REACHED(133),
    /** The group could not be deleted. The response has the reason. */
    GROUP_DELETION_FAILED(134);

    private final int code;

    KafkaError(int code) {
        this.code = code;
    }

    /** {@return the error code in Kafka's protocol} */
    public int code() {
        return code;
    }
}
