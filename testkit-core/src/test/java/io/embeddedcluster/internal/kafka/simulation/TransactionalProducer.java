package io.embeddedcluster.internal.kafka.simulation;

import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import io.embeddedcluster.internal.kafka.record.RecordBatchBuilder;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.Records;
import io.embeddedcluster.internal.kafka.wire.message.AddOffsetsToTxnRequest;
import io.embeddedcluster.internal.kafka.wire.message.AddOffsetsToTxnResponse;
import io.embeddedcluster.internal.kafka.wire.message.AddPartitionsToTxnRequest;
import io.embeddedcluster.internal.kafka.wire.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTopic;
import io.embeddedcluster.internal.kafka.wire.message.AddPartitionsToTxnResponse;
import io.embeddedcluster.internal.kafka.wire.message.EndTxnRequest;
import io.embeddedcluster.internal.kafka.wire.message.EndTxnResponse;
import io.embeddedcluster.internal.kafka.wire.message.InitProducerIdRequest;
import io.embeddedcluster.internal.kafka.wire.message.InitProducerIdResponse;
import io.embeddedcluster.internal.kafka.wire.message.ProduceRequest;
import io.embeddedcluster.internal.kafka.wire.message.ProduceRequest.PartitionProduceData;
import io.embeddedcluster.internal.kafka.wire.message.ProduceRequest.TopicProduceData;
import io.embeddedcluster.internal.kafka.wire.message.ProduceResponse;
import io.embeddedcluster.internal.kafka.wire.message.TxnOffsetCommitRequest;
import io.embeddedcluster.internal.kafka.wire.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition;
import io.embeddedcluster.internal.kafka.wire.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic;
import io.embeddedcluster.internal.kafka.wire.message.TxnOffsetCommitResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A transactional producer that sends one request at a time and, like Kafka's, repeats it until it gets a definite answer. It can use
 * transaction version 1 or 2.
 *
 * <p>Unlike Kafka's producer, it gets a new epoch after each error.
 */
final class TransactionalProducer {

    static final Duration TIMEOUT = Duration.ofMillis(900);
    private static final Duration RETRY_PAUSE = Duration.ofMillis(20);
    private static final short INIT_VERSION = 5;
    private static final short ADD_VERSION = 3;

    private final BrokerClient client;
    private final String transactionalId;
    private final boolean isVersion2;
    private final Workload workload;
    private final CoordinatorConnection coordinator;
    private final Map<Partition, Integer> nextSequences = new TreeMap<>();
    private long producerId = RecordBatch.NO_PRODUCER_ID;
    private short producerEpoch = RecordBatch.NO_PRODUCER_EPOCH;

    TransactionalProducer(BrokerClient client, String transactionalId, int transactionVersion, Workload workload) {
        this.client = client;
        this.transactionalId = transactionalId;
        this.isVersion2 = transactionVersion == 2;
        this.workload = workload;
        coordinator = new CoordinatorConnection(client, CoordinatorConnection.OF_TRANSACTIONS, transactionalId);
    }

    /** Ends any open transaction of its transactional id, and gets a producer epoch. */
    void initialize(Runnable ready) {
        InitProducerIdRequest request = new InitProducerIdRequest()
                .transactionalId(transactionalId)
                .transactionTimeoutMs((int) TIMEOUT.toMillis())
                .producerId(-1)
                .producerEpoch((short) -1);
        coordinator.ask(ApiKey.INIT_PRODUCER_ID, INIT_VERSION, request, InitProducerIdResponse.TYPE, answer -> {
            ErrorCode error =
                    answer.map(given -> ErrorCode.of(given.errorCode())).orElse(ErrorCode.NOT_COORDINATOR);
            if (error == ErrorCode.NONE) {
                goOnAs(answer.orElseThrow().producerId(), answer.orElseThrow().producerEpoch());
                ready.run();
            } else {
                again("InitProducerId", error, () -> initialize(ready));
            }
        });
    }

    private void goOnAs(long id, short epoch) {
        if (id != producerId || epoch != producerEpoch) {
            nextSequences.clear();
        }
        producerId = id;
        producerEpoch = epoch;
    }

    private void again(String what, ErrorCode error, Runnable task) {
        workload.count(what + " again after " + error);
        journal(what, error);
        coordinator.onError(error);
        client.refresh();
        client.host().timers().schedule(RETRY_PAUSE, task);
    }

    private void journal(String what, ErrorCode error) {
        client.host()
                .journal()
                .record(
                        "producer-answered",
                        "request=" + what + " error=" + error + " producerId=" + producerId + " producerEpoch="
                                + producerEpoch);
    }

    /** Continues if the request has succeeded, tries again if that may help, and otherwise gives up. */
    private void onError(String what, ErrorCode error, Runnable again, Consumer<ErrorCode> done) {
        switch (error) {
            case COORDINATOR_LOAD_IN_PROGRESS,
                    COORDINATOR_NOT_AVAILABLE,
                    NOT_COORDINATOR,
                    CONCURRENT_TRANSACTIONS,
                    NOT_LEADER_OR_FOLLOWER,
                    NOT_ENOUGH_REPLICAS,
                    NOT_ENOUGH_REPLICAS_AFTER_APPEND,
                    REQUEST_TIMED_OUT,
                    UNKNOWN_TOPIC_OR_PARTITION -> again(what, error, again);
            default -> {
                workload.count(what + ": " + error);
                journal(what, error);
                done.accept(error);
            }
        }
    }

    /** Writes records to one partition in the transaction. The first records begin the transaction. */
    void send(Partition partition, List<String> values, Consumer<ErrorCode> done) {
        RecordBatchBuilder builder = new RecordBatchBuilder();
        builder.producer(producerId, producerEpoch, nextSequences.getOrDefault(partition, 0))
                .transactional();
        values.forEach(value -> builder.add(client.host().clock().wallMillis(), value, value));
        RecordBatch batch = builder.build();
        nextSequences.merge(partition, values.size(), Integer::sum);
        if (isVersion2) {
            produce(partition, batch, done);
        } else {
            add(partition, error -> {
                if (error == ErrorCode.NONE) {
                    produce(partition, batch, done);
                } else {
                    done.accept(error);
                }
            });
        }
    }

    private void add(Partition partition, Consumer<ErrorCode> done) {
        AddPartitionsToTxnRequest request = new AddPartitionsToTxnRequest()
                .v3AndBelowTransactionalId(transactionalId)
                .v3AndBelowProducerId(producerId)
                .v3AndBelowProducerEpoch(producerEpoch)
                .v3AndBelowTopics(List.of(
                        new AddPartitionsToTxnTopic().name(partition.topic()).partitions(List.of(partition.number()))));
        coordinator.ask(
                ApiKey.ADD_PARTITIONS_TO_TXN,
                ADD_VERSION,
                request,
                AddPartitionsToTxnResponse.TYPE,
                answer -> onError(
                        "AddPartitionsToTxn",
                        answer.map(returned -> ErrorCode.of(returned.resultsByTopicV3AndBelow()
                                        .get(0)
                                        .resultsByPartition()
                                        .get(0)
                                        .partitionErrorCode()))
                                .orElse(ErrorCode.NOT_COORDINATOR),
                        () -> add(partition, done),
                        done));
    }

    private void produce(Partition partition, RecordBatch batch, Consumer<ErrorCode> done) {
        short version = (short) (isVersion2 ? 12 : 11);
        TopicProduceData topic = new TopicProduceData().name(partition.topic());
        topic.partitionData()
                .add(new PartitionProduceData().index(partition.number()).records(Records.of(batch.bytes())));
        ProduceRequest request = new ProduceRequest()
                .transactionalId(transactionalId)
                .acks((short) -1)
                .timeoutMs(500);
        request.topicData().add(topic);
        Runnable again = () -> produce(partition, batch, done);
        int leader = client.leader(partition).map(BrokerClient.Leader::nodeId).orElse(-1);
        if (leader < 0) {
            again("Produce", ErrorCode.LEADER_NOT_AVAILABLE, again);
            return;
        }
        client.connection(leader)
                .ask(
                        ApiKey.PRODUCE,
                        version,
                        request,
                        ProduceResponse.TYPE,
                        answer -> onError(
                                "Produce",
                                answer.map(returned -> ErrorCode.of(returned.responses()
                                                .get(0)
                                                .partitionResponses()
                                                .get(0)
                                                .errorCode()))
                                        .orElse(ErrorCode.NOT_LEADER_OR_FOLLOWER),
                                again,
                                done));
    }

    /** Commits the offset of a group in the transaction. */
    void sendOffset(
            GroupMembership group,
            MemberGeneration member,
            Partition partition,
            long offset,
            Consumer<ErrorCode> done) {
        if (isVersion2) {
            commitOffset(group, member, partition, offset, done);
            return;
        }
        AddOffsetsToTxnRequest request = new AddOffsetsToTxnRequest()
                .transactionalId(transactionalId)
                .producerId(producerId)
                .producerEpoch(producerEpoch)
                .groupId(group.groupId());
        coordinator.ask(
                ApiKey.ADD_OFFSETS_TO_TXN,
                ADD_VERSION,
                request,
                AddOffsetsToTxnResponse.TYPE,
                answer -> onError(
                        "AddOffsetsToTxn",
                        answer.map(returned -> ErrorCode.of(returned.errorCode()))
                                .orElse(ErrorCode.NOT_COORDINATOR),
                        () -> sendOffset(group, member, partition, offset, done),
                        error -> {
                            if (error == ErrorCode.NONE) {
                                commitOffset(group, member, partition, offset, done);
                            } else {
                                done.accept(error);
                            }
                        }));
    }

    private void commitOffset(
            GroupMembership group,
            MemberGeneration member,
            Partition partition,
            long offset,
            Consumer<ErrorCode> done) {
        TxnOffsetCommitRequestTopic topic = new TxnOffsetCommitRequestTopic().name(partition.topic());
        topic.partitions()
                .add(new TxnOffsetCommitRequestPartition()
                        .partitionIndex(partition.number())
                        .committedOffset(offset));
        TxnOffsetCommitRequest request = new TxnOffsetCommitRequest()
                .transactionalId(transactionalId)
                .groupId(group.groupId())
                .producerId(producerId)
                .producerEpoch(producerEpoch)
                .generationIdOrMemberEpoch(member.number())
                .memberId(member.memberId())
                .groupInstanceId(member.instanceId());
        request.topics().add(topic);
        group.coordinator()
                .ask(
                        ApiKey.TXN_OFFSET_COMMIT,
                        (short) (isVersion2 ? 5 : 4),
                        request,
                        TxnOffsetCommitResponse.TYPE,
                        answer -> {
                            ErrorCode error = answer.map(returned -> ErrorCode.of(returned.topics()
                                            .get(0)
                                            .partitions()
                                            .get(0)
                                            .errorCode()))
                                    .orElse(ErrorCode.NOT_COORDINATOR);
                            group.coordinator().onError(error);
                            onError(
                                    "TxnOffsetCommit",
                                    error,
                                    () -> commitOffset(group, member, partition, offset, done),
                                    done);
                        });
    }

    /** Ends the transaction. */
    void end(boolean commit, Consumer<ErrorCode> done) {
        EndTxnRequest request = new EndTxnRequest()
                .transactionalId(transactionalId)
                .producerId(producerId)
                .producerEpoch(producerEpoch)
                .committed(commit);
        coordinator.ask(ApiKey.END_TXN, (short) (isVersion2 ? 5 : 4), request, EndTxnResponse.TYPE, answer -> {
            ErrorCode error =
                    answer.map(returned -> ErrorCode.of(returned.errorCode())).orElse(ErrorCode.NOT_COORDINATOR);
            if (error == ErrorCode.NONE && isVersion2) {
                goOnAs(answer.orElseThrow().producerId(), answer.orElseThrow().producerEpoch());
            }
            onError(commit ? "EndTxn commit" : "EndTxn abort", error, () -> end(commit, done), done);
        });
    }
}
