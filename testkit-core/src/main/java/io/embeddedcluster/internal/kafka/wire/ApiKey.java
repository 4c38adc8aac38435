package io.embeddedcluster.internal.kafka.wire;

import io.embeddedcluster.internal.kafka.wire.message.AddOffsetsToTxnRequest;
import io.embeddedcluster.internal.kafka.wire.message.AddPartitionsToTxnRequest;
import io.embeddedcluster.internal.kafka.wire.message.AlterClientQuotasRequest;
import io.embeddedcluster.internal.kafka.wire.message.AlterConfigsRequest;
import io.embeddedcluster.internal.kafka.wire.message.AlterPartitionReassignmentsRequest;
import io.embeddedcluster.internal.kafka.wire.message.AlterReplicaLogDirsRequest;
import io.embeddedcluster.internal.kafka.wire.message.AlterShareGroupOffsetsRequest;
import io.embeddedcluster.internal.kafka.wire.message.AlterUserScramCredentialsRequest;
import io.embeddedcluster.internal.kafka.wire.message.ApiVersionsRequest;
import io.embeddedcluster.internal.kafka.wire.message.ConsumerGroupDescribeRequest;
import io.embeddedcluster.internal.kafka.wire.message.ConsumerGroupHeartbeatRequest;
import io.embeddedcluster.internal.kafka.wire.message.CreateAclsRequest;
import io.embeddedcluster.internal.kafka.wire.message.CreatePartitionsRequest;
import io.embeddedcluster.internal.kafka.wire.message.CreateTopicsRequest;
import io.embeddedcluster.internal.kafka.wire.message.DeleteAclsRequest;
import io.embeddedcluster.internal.kafka.wire.message.DeleteGroupsRequest;
import io.embeddedcluster.internal.kafka.wire.message.DeleteRecordsRequest;
import io.embeddedcluster.internal.kafka.wire.message.DeleteShareGroupOffsetsRequest;
import io.embeddedcluster.internal.kafka.wire.message.DeleteShareGroupStateRequest;
import io.embeddedcluster.internal.kafka.wire.message.DeleteTopicsRequest;
import io.embeddedcluster.internal.kafka.wire.message.DescribeAclsRequest;
import io.embeddedcluster.internal.kafka.wire.message.DescribeClientQuotasRequest;
import io.embeddedcluster.internal.kafka.wire.message.DescribeClusterRequest;
import io.embeddedcluster.internal.kafka.wire.message.DescribeConfigsRequest;
import io.embeddedcluster.internal.kafka.wire.message.DescribeGroupsRequest;
import io.embeddedcluster.internal.kafka.wire.message.DescribeLogDirsRequest;
import io.embeddedcluster.internal.kafka.wire.message.DescribeProducersRequest;
import io.embeddedcluster.internal.kafka.wire.message.DescribeQuorumRequest;
import io.embeddedcluster.internal.kafka.wire.message.DescribeShareGroupOffsetsRequest;
import io.embeddedcluster.internal.kafka.wire.message.DescribeTopicPartitionsRequest;
import io.embeddedcluster.internal.kafka.wire.message.DescribeTransactionsRequest;
import io.embeddedcluster.internal.kafka.wire.message.DescribeUserScramCredentialsRequest;
import io.embeddedcluster.internal.kafka.wire.message.ElectLeadersRequest;
import io.embeddedcluster.internal.kafka.wire.message.EndTxnRequest;
import io.embeddedcluster.internal.kafka.wire.message.FetchRequest;
import io.embeddedcluster.internal.kafka.wire.message.FindCoordinatorRequest;
import io.embeddedcluster.internal.kafka.wire.message.GetTelemetrySubscriptionsRequest;
import io.embeddedcluster.internal.kafka.wire.message.HeartbeatRequest;
import io.embeddedcluster.internal.kafka.wire.message.IncrementalAlterConfigsRequest;
import io.embeddedcluster.internal.kafka.wire.message.InitProducerIdRequest;
import io.embeddedcluster.internal.kafka.wire.message.InitializeShareGroupStateRequest;
import io.embeddedcluster.internal.kafka.wire.message.JoinGroupRequest;
import io.embeddedcluster.internal.kafka.wire.message.LeaveGroupRequest;
import io.embeddedcluster.internal.kafka.wire.message.ListConfigResourcesRequest;
import io.embeddedcluster.internal.kafka.wire.message.ListGroupsRequest;
import io.embeddedcluster.internal.kafka.wire.message.ListOffsetsRequest;
import io.embeddedcluster.internal.kafka.wire.message.ListPartitionReassignmentsRequest;
import io.embeddedcluster.internal.kafka.wire.message.ListTransactionsRequest;
import io.embeddedcluster.internal.kafka.wire.message.MetadataRequest;
import io.embeddedcluster.internal.kafka.wire.message.OffsetCommitRequest;
import io.embeddedcluster.internal.kafka.wire.message.OffsetDeleteRequest;
import io.embeddedcluster.internal.kafka.wire.message.OffsetFetchRequest;
import io.embeddedcluster.internal.kafka.wire.message.OffsetForLeaderEpochRequest;
import io.embeddedcluster.internal.kafka.wire.message.ProduceRequest;
import io.embeddedcluster.internal.kafka.wire.message.PushTelemetryRequest;
import io.embeddedcluster.internal.kafka.wire.message.ReadShareGroupStateRequest;
import io.embeddedcluster.internal.kafka.wire.message.ReadShareGroupStateSummaryRequest;
import io.embeddedcluster.internal.kafka.wire.message.SaslAuthenticateRequest;
import io.embeddedcluster.internal.kafka.wire.message.SaslHandshakeRequest;
import io.embeddedcluster.internal.kafka.wire.message.ShareAcknowledgeRequest;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchRequest;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupDescribeRequest;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupHeartbeatRequest;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupDescribeRequest;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupHeartbeatRequest;
import io.embeddedcluster.internal.kafka.wire.message.SyncGroupRequest;
import io.embeddedcluster.internal.kafka.wire.message.TxnOffsetCommitRequest;
import io.embeddedcluster.internal.kafka.wire.message.UnregisterBrokerRequest;
import io.embeddedcluster.internal.kafka.wire.message.UpdateFeaturesRequest;
import io.embeddedcluster.internal.kafka.wire.message.WriteShareGroupStateRequest;
import io.embeddedcluster.internal.kafka.wire.message.WriteTxnMarkersRequest;
import java.util.Optional;

/**
 * The APIs whose messages this codec can read and write. Each broker decides which of them it offers, and in which versions.
 *
 * @spec https://kafka.apache.org/protocol.html#protocol_api_keys Kafka protocol guide, API keys
 */
@SuppressWarnings("ImmutableEnumChecker") // A message type holds a constructor, which has no state.
public enum ApiKey {
    /** Appends record batches. */
    PRODUCE(ProduceRequest.TYPE),
    /** Reads record batches, for consumers and followers. */
    FETCH(FetchRequest.TYPE),
    /** Looks up offsets by timestamp, and the earliest and latest offset. */
    LIST_OFFSETS(ListOffsetsRequest.TYPE),
    /** Returns brokers, topics and leaders. */
    METADATA(MetadataRequest.TYPE),
    /** Commits the offsets of a group. */
    OFFSET_COMMIT(OffsetCommitRequest.TYPE),
    /** Returns the committed offsets of a group. */
    OFFSET_FETCH(OffsetFetchRequest.TYPE),
    /** Returns the coordinator of a group or of a transactional id. */
    FIND_COORDINATOR(FindCoordinatorRequest.TYPE),
    /** Adds a member to the next generation of its group. */
    JOIN_GROUP(JoinGroupRequest.TYPE),
    /** Keeps a member's session alive. */
    HEARTBEAT(HeartbeatRequest.TYPE),
    /** Removes members from a group. */
    LEAVE_GROUP(LeaveGroupRequest.TYPE),
    /** Returns a member's assignment. */
    SYNC_GROUP(SyncGroupRequest.TYPE),
    /** Returns the state and the members of groups. */
    DESCRIBE_GROUPS(DescribeGroupsRequest.TYPE),
    /** Keeps a member of a group with {@code group.protocol=consumer} (KIP-848) alive, and returns its assignment. */
    CONSUMER_GROUP_HEARTBEAT(ConsumerGroupHeartbeatRequest.TYPE),
    /** Returns the state and the members of groups with {@code group.protocol=consumer} (KIP-848). */
    CONSUMER_GROUP_DESCRIBE(ConsumerGroupDescribeRequest.TYPE),
    /** Returns the groups that a broker coordinates. */
    LIST_GROUPS(ListGroupsRequest.TYPE),
    /** Chooses a SASL mechanism. */
    SASL_HANDSHAKE(SaslHandshakeRequest.TYPE),
    /** Sends a token of a SASL mechanism. */
    SASL_AUTHENTICATE(SaslAuthenticateRequest.TYPE),
    /** Returns the supported versions of each API. */
    API_VERSIONS(ApiVersionsRequest.TYPE),
    /** Creates topics. */
    CREATE_TOPICS(CreateTopicsRequest.TYPE),
    /** Deletes topics. */
    DELETE_TOPICS(DeleteTopicsRequest.TYPE),
    /** Assigns a producer id and a producer epoch. */
    INIT_PRODUCER_ID(InitProducerIdRequest.TYPE),
    /** Adds partitions to a transaction. */
    ADD_PARTITIONS_TO_TXN(AddPartitionsToTxnRequest.TYPE),
    /** Adds the offsets of a group to a transaction. */
    ADD_OFFSETS_TO_TXN(AddOffsetsToTxnRequest.TYPE),
    /** Commits or aborts a transaction. */
    END_TXN(EndTxnRequest.TYPE),
    /** Writes transaction markers to partitions. */
    WRITE_TXN_MARKERS(WriteTxnMarkersRequest.TYPE),
    /** Commits the offsets of a group as part of a transaction. */
    TXN_OFFSET_COMMIT(TxnOffsetCommitRequest.TYPE),
    /** Deletes the oldest records of partitions. */
    DELETE_RECORDS(DeleteRecordsRequest.TYPE),
    /** Returns the ACLs. */
    DESCRIBE_ACLS(DescribeAclsRequest.TYPE),
    /** Adds ACLs. */
    CREATE_ACLS(CreateAclsRequest.TYPE),
    /** Deletes ACLs. */
    DELETE_ACLS(DeleteAclsRequest.TYPE),
    /** Returns the configs of topics, brokers and other resources. */
    DESCRIBE_CONFIGS(DescribeConfigsRequest.TYPE),
    /** Replaces all configs of a topic or a broker. */
    ALTER_CONFIGS(AlterConfigsRequest.TYPE),
    /** Moves replicas to other directories of their broker. */
    ALTER_REPLICA_LOG_DIRS(AlterReplicaLogDirsRequest.TYPE),
    /** Returns the size of the logs in a broker's log directories. */
    DESCRIBE_LOG_DIRS(DescribeLogDirsRequest.TYPE),
    /** Adds partitions to topics. */
    CREATE_PARTITIONS(CreatePartitionsRequest.TYPE),
    /** Elects leaders of partitions. */
    ELECT_LEADERS(ElectLeadersRequest.TYPE),
    /** Reassigns partitions to other brokers. */
    ALTER_PARTITION_REASSIGNMENTS(AlterPartitionReassignmentsRequest.TYPE),
    /** Returns the partitions that are being reassigned. */
    LIST_PARTITION_REASSIGNMENTS(ListPartitionReassignmentsRequest.TYPE),
    /** Changes single configs of topics, brokers and other resources. */
    INCREMENTAL_ALTER_CONFIGS(IncrementalAlterConfigsRequest.TYPE),
    /** Returns the end offset of a leader epoch. */
    OFFSET_FOR_LEADER_EPOCH(OffsetForLeaderEpochRequest.TYPE),
    /** Deletes groups that have no members. */
    DELETE_GROUPS(DeleteGroupsRequest.TYPE),
    /** Deletes committed offsets of a group. */
    OFFSET_DELETE(OffsetDeleteRequest.TYPE),
    /** Returns the quotas of clients. */
    DESCRIBE_CLIENT_QUOTAS(DescribeClientQuotasRequest.TYPE),
    /** Sets and removes the quotas of clients. */
    ALTER_CLIENT_QUOTAS(AlterClientQuotasRequest.TYPE),
    /** Returns the users with SCRAM credentials. */
    DESCRIBE_USER_SCRAM_CREDENTIALS(DescribeUserScramCredentialsRequest.TYPE),
    /** Sets and deletes SCRAM credentials. */
    ALTER_USER_SCRAM_CREDENTIALS(AlterUserScramCredentialsRequest.TYPE),
    /** Returns the voters and observers of the metadata quorum. */
    DESCRIBE_QUORUM(DescribeQuorumRequest.TYPE),
    /** Changes the levels of finalized features. */
    UPDATE_FEATURES(UpdateFeaturesRequest.TYPE),
    /** Returns the brokers and the controller. */
    DESCRIBE_CLUSTER(DescribeClusterRequest.TYPE),
    /** Returns the active producers of partitions. */
    DESCRIBE_PRODUCERS(DescribeProducersRequest.TYPE),
    /** Removes a stopped broker from the cluster. */
    UNREGISTER_BROKER(UnregisterBrokerRequest.TYPE),
    /** Returns the state of transactions. */
    DESCRIBE_TRANSACTIONS(DescribeTransactionsRequest.TYPE),
    /** Returns the transactions that a broker coordinates. */
    LIST_TRANSACTIONS(ListTransactionsRequest.TYPE),
    /** Returns the metrics that a client must push. */
    GET_TELEMETRY_SUBSCRIPTIONS(GetTelemetrySubscriptionsRequest.TYPE),
    /** Receives the metrics of a client. */
    PUSH_TELEMETRY(PushTelemetryRequest.TYPE),
    /** Returns the resources that have configs. */
    LIST_CONFIG_RESOURCES(ListConfigResourcesRequest.TYPE),
    /** Returns the partitions of topics, page by page. */
    DESCRIBE_TOPIC_PARTITIONS(DescribeTopicPartitionsRequest.TYPE),
    /** Keeps a member of a share group alive, and returns its assignment. */
    SHARE_GROUP_HEARTBEAT(ShareGroupHeartbeatRequest.TYPE),
    /** Returns the state and the members of share groups. */
    SHARE_GROUP_DESCRIBE(ShareGroupDescribeRequest.TYPE),
    /** Acquires records for a member of a share group, and acknowledges earlier records. */
    SHARE_FETCH(ShareFetchRequest.TYPE),
    /** Acknowledges records that a member of a share group has acquired. */
    SHARE_ACKNOWLEDGE(ShareAcknowledgeRequest.TYPE),
    /** Creates or resets the state that a share group has for its partitions. */
    INITIALIZE_SHARE_GROUP_STATE(InitializeShareGroupStateRequest.TYPE),
    /** Returns the state that a share group has for its partitions. */
    READ_SHARE_GROUP_STATE(ReadShareGroupStateRequest.TYPE),
    /** Changes the state that a share group has for its partitions. */
    WRITE_SHARE_GROUP_STATE(WriteShareGroupStateRequest.TYPE),
    /** Deletes the state that a share group has for its partitions. */
    DELETE_SHARE_GROUP_STATE(DeleteShareGroupStateRequest.TYPE),
    /** Returns the start offsets and epochs that a share group has for its partitions. */
    READ_SHARE_GROUP_STATE_SUMMARY(ReadShareGroupStateSummaryRequest.TYPE),
    /** Keeps a member of a streams group alive, and returns its tasks. */
    STREAMS_GROUP_HEARTBEAT(StreamsGroupHeartbeatRequest.TYPE),
    /** Returns the state, the topology and the members of streams groups. */
    STREAMS_GROUP_DESCRIBE(StreamsGroupDescribeRequest.TYPE),
    /** Returns the start offsets of share groups. */
    DESCRIBE_SHARE_GROUP_OFFSETS(DescribeShareGroupOffsetsRequest.TYPE),
    /** Sets the start offsets of a share group. */
    ALTER_SHARE_GROUP_OFFSETS(AlterShareGroupOffsetsRequest.TYPE),
    /** Deletes the start offsets of a share group. */
    DELETE_SHARE_GROUP_OFFSETS(DeleteShareGroupOffsetsRequest.TYPE);

    private static final ApiKey[] ALL = values();

    private final MessageType<?> request;

    ApiKey(MessageType<?> request) {
        this.request = request;
    }

    /** {@return the API with this number; empty if this codec does not know it} */
    public static Optional<ApiKey> forId(short id) {
        for (ApiKey key : ALL) {
            if (key.id() == id) {
                return Optional.of(key);
            }
        }
        return Optional.empty();
    }

    /** {@return its number in a request header} */
    public short id() {
        return request.apiKey();
    }

    /** {@return the type of its request} */
    public MessageType<?> request() {
        return request;
    }

    /** {@return the version of the header before a request of this version} */
    public short requestHeaderVersion(short version) {
        return (short) (request.isFlexible(version) ? 2 : 1);
    }

    /** {@return the version of the header before a response of this version} */
    public short responseHeaderVersion(short version) {
        // KIP-511: a client must be able to read this response before it knows the broker's versions, so its header
        // never changes.
        if (this == API_VERSIONS) {
            return 0;
        }
        // A request and its response have tagged fields from the same version on.
        return (short) (request.isFlexible(version) ? 1 : 0);
    }
}
