package io.embeddedcluster.internal.kafka.handler.records;

import static io.embeddedcluster.internal.kafka.acl.Operation.DELETE;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.TOPIC;

import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.replication.DelayedOperation;
import io.embeddedcluster.internal.kafka.replication.RecordDeleter;
import io.embeddedcluster.internal.kafka.replication.RecordDeletion;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.wire.message.DeleteRecordsRequest;
import io.embeddedcluster.internal.kafka.wire.message.DeleteRecordsResponse;
import java.util.Collection;
import java.util.SortedMap;
import java.util.TreeMap;

/** A DeleteRecords request that waits until all replicas on live brokers have deleted the records. */
final class PendingDeletion implements DelayedOperation {

    private final RecordDeleter deleter;
    private final Request<DeleteRecordsRequest, DeleteRecordsResponse> request;
    private final SortedMap<TopicPartition, RecordDeletion> deletions = new TreeMap<>();

    /** Deletes the records from this broker's replicas. If the request names a partition twice, the last offset applies. */
    PendingDeletion(RecordDeleter deleter, Request<DeleteRecordsRequest, DeleteRecordsResponse> request) {
        this.deleter = deleter;
        this.request = request;
        SortedMap<TopicPartition, Long> offsets = new TreeMap<>();
        request.body()
                .topics()
                .forEach(topic -> topic.partitions()
                        .forEach(partition -> offsets.put(
                                new TopicPartition(topic.name(), partition.partitionIndex()), partition.offset())));
        offsets.forEach((topicPartition, offset) -> deletions.put(
                topicPartition,
                request.rights().refuses(DELETE, TOPIC, topicPartition.topic())
                        ? RecordDeletion.refused(ErrorCode.TOPIC_AUTHORIZATION_FAILED)
                        : deleter.delete(topicPartition, offset)));
    }

    Collection<TopicPartition> partitions() {
        return deletions.keySet();
    }

    @Override
    public boolean tryComplete() {
        deletions.replaceAll(deleter::progress);
        boolean areDecided = deletions.values().stream().allMatch(RecordDeletion::isDecided);
        if (areDecided) {
            respond();
        }
        return areDecided;
    }

    @Override
    public void expire() {
        deletions.replaceAll((topicPartition, deletion) -> deletion.isDecided()
                ? deletion
                : new RecordDeletion(ErrorCode.REQUEST_TIMED_OUT, deletion.offset(), deletion.lowWatermark()));
        respond();
    }

    @Override
    public void fail(Throwable problem) {
        request.fail(problem);
    }

    private void respond() {
        request.respond(DeleteRecordsHandler.response(deletions));
    }
}
