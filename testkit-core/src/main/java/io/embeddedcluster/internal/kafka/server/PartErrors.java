package io.embeddedcluster.internal.kafka.server;

import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.Part;
import io.embeddedcluster.internal.kafka.wire.Records;
import io.embeddedcluster.internal.kafka.wire.WireMessage;
import io.embeddedcluster.internal.kafka.wire.message.AlterShareGroupOffsetsResponse;
import io.embeddedcluster.internal.kafka.wire.message.DeleteShareGroupOffsetsResponse;
import io.embeddedcluster.internal.kafka.wire.message.DescribeShareGroupOffsetsResponse;
import io.embeddedcluster.internal.kafka.wire.message.FetchResponse;
import io.embeddedcluster.internal.kafka.wire.message.OffsetDeleteResponse;
import io.embeddedcluster.internal.kafka.wire.message.OffsetFetchResponse;
import io.embeddedcluster.internal.kafka.wire.message.ShareAcknowledgeResponse;
import java.util.List;
import java.util.Optional;

/** The errors of single topics and partitions, for the requests that Kafka refuses as a whole without naming their parts. */
final class PartErrors {

    private static final short FIRST_OFFSET_FETCH_WITH_GROUPS = 8;

    private PartErrors() {}

    /** {@return a response with only this error; empty if the response that refuses a whole request has an entry for the part} */
    static Optional<WireMessage> of(ApiKey api, short version, Part part, ErrorCode error) {
        short code = error.code();
        return Optional.ofNullable(
                switch (api) {
                    case FETCH -> fetch(part, code);
                    case OFFSET_FETCH ->
                        version < FIRST_OFFSET_FETCH_WITH_GROUPS ? offsetOfOneGroup(part, code) : offset(part, code);
                    case OFFSET_DELETE -> offsetDeletion(part, code);
                    case SHARE_ACKNOWLEDGE -> acknowledgement(part, code);
                    case DESCRIBE_SHARE_GROUP_OFFSETS -> shareOffset(part, code);
                    case ALTER_SHARE_GROUP_OFFSETS -> shareOffsetChange(part, code);
                    case DELETE_SHARE_GROUP_OFFSETS -> shareOffsetDeletion(part, code);
                    default -> null;
                });
    }

    private static FetchResponse fetch(Part part, short code) {
        var partition = new FetchResponse.PartitionData()
                .partitionIndex(part.partition())
                .errorCode(code)
                .highWatermark(-1)
                .records(Records.NONE);
        var topic = new FetchResponse.FetchableTopicResponse()
                .topic(part.topic())
                .topicId(part.topicId())
                .partitions(List.of(partition));
        return new FetchResponse().responses(List.of(topic));
    }

    private static OffsetFetchResponse offsetOfOneGroup(Part part, short code) {
        var partition = new OffsetFetchResponse.OffsetFetchResponsePartition()
                .partitionIndex(part.partition())
                .committedOffset(-1)
                .errorCode(code);
        var topic = new OffsetFetchResponse.OffsetFetchResponseTopic()
                .name(part.topic())
                .partitions(List.of(partition));
        return new OffsetFetchResponse().topics(List.of(topic));
    }

    private static OffsetFetchResponse offset(Part part, short code) {
        var partition = new OffsetFetchResponse.OffsetFetchResponsePartitions()
                .partitionIndex(part.partition())
                .committedOffset(-1)
                .errorCode(code);
        var topic = new OffsetFetchResponse.OffsetFetchResponseTopics()
                .name(part.topic())
                .topicId(part.topicId())
                .partitions(List.of(partition));
        var group = new OffsetFetchResponse.OffsetFetchResponseGroup()
                .groupId(part.group())
                .topics(List.of(topic));
        return new OffsetFetchResponse().groups(List.of(group));
    }

    private static OffsetDeleteResponse offsetDeletion(Part part, short code) {
        var partition = new OffsetDeleteResponse.OffsetDeleteResponsePartition()
                .partitionIndex(part.partition())
                .errorCode(code);
        var topic = new OffsetDeleteResponse.OffsetDeleteResponseTopic()
                .name(part.topic())
                .partitions(List.of(partition));
        return new OffsetDeleteResponse().topics(List.of(topic));
    }

    private static ShareAcknowledgeResponse acknowledgement(Part part, short code) {
        var partition = new ShareAcknowledgeResponse.PartitionData()
                .partitionIndex(part.partition())
                .errorCode(code);
        partition.currentLeader().leaderId(-1).leaderEpoch(-1);
        var topic = new ShareAcknowledgeResponse.ShareAcknowledgeTopicResponse()
                .topicId(part.topicId())
                .partitions(List.of(partition));
        return new ShareAcknowledgeResponse().responses(List.of(topic));
    }

    private static DescribeShareGroupOffsetsResponse shareOffset(Part part, short code) {
        var partition = new DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponsePartition()
                .partitionIndex(part.partition())
                .startOffset(-1)
                .errorCode(code);
        var topic = new DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseTopic()
                .topicName(part.topic())
                .partitions(List.of(partition));
        var group = new DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseGroup()
                .groupId(part.group())
                .topics(List.of(topic));
        return new DescribeShareGroupOffsetsResponse().groups(List.of(group));
    }

    private static AlterShareGroupOffsetsResponse shareOffsetChange(Part part, short code) {
        var partition = new AlterShareGroupOffsetsResponse.AlterShareGroupOffsetsResponsePartition()
                .partitionIndex(part.partition())
                .errorCode(code);
        var topic = new AlterShareGroupOffsetsResponse.AlterShareGroupOffsetsResponseTopic()
                .topicName(part.topic())
                .partitions(List.of(partition));
        return new AlterShareGroupOffsetsResponse().responses(List.of(topic));
    }

    private static DeleteShareGroupOffsetsResponse shareOffsetDeletion(Part part, short code) {
        var topic = new DeleteShareGroupOffsetsResponse.DeleteShareGroupOffsetsResponseTopic()
                .topicName(part.topic())
                .errorCode(code);
        return new DeleteShareGroupOffsetsResponse().responses(List.of(topic));
    }
}
