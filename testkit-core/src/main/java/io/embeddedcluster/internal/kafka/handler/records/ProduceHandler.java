package io.embeddedcluster.internal.kafka.handler.records;

import static io.embeddedcluster.internal.kafka.acl.Operation.WRITE;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.TOPIC;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.TRANSACTIONAL_ID;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.acl.Rights;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.coordinator.transaction.TransactionVerifier;
import io.embeddedcluster.internal.kafka.log.AppendResult.Rejected;
import io.embeddedcluster.internal.kafka.log.ProducedBatch;
import io.embeddedcluster.internal.kafka.log.ProducedRecords;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.Result;
import io.embeddedcluster.internal.kafka.model.TopicName;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import io.embeddedcluster.internal.kafka.record.RecordFormatException;
import io.embeddedcluster.internal.kafka.replication.ReplicaAppender;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.Records;
import io.embeddedcluster.internal.kafka.wire.message.ProduceRequest;
import io.embeddedcluster.internal.kafka.wire.message.ProduceRequest.PartitionProduceData;
import io.embeddedcluster.internal.kafka.wire.message.ProduceRequest.TopicProduceData;
import io.embeddedcluster.internal.kafka.wire.message.ProduceResponse;
import io.embeddedcluster.internal.kafka.wire.message.ProduceResponse.PartitionProduceResponse;
import io.embeddedcluster.internal.observer.NodeObserver;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Appends record batches to the partitions that this broker leads. The response comes when as many replicas have the records as the
 * producer's acks require.
 *
 * <p>Served versions: 3–13; advertised: 0–13 (Apache Kafka 4.4: the same). librdkafka considers a broker without version 0 as too old, so Kafka
 * advertises versions that it refuses.
 * <ul>
 *   <li>acks=0: no response; an error closes the connection, so that the producer notices it
 *   <li>7: zstd is allowed
 *   <li>8: an error names the invalid records
 *   <li>10: NOT_LEADER_OR_FOLLOWER contains the present leader and its address
 *   <li>12: the leader adds the partition to the producer's transaction
 *   <li>13: the request names topics by id
 * </ul>
 *
 * @spec https://kafka.apache.org/protocol.html#The_Messages_Produce Kafka protocol guide: Produce
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-951%3A+Leader+discovery+optimisations+for+the+client KIP-951
 */
public final class ProduceHandler extends RequestHandler<ProduceRequest, ProduceResponse> {

    private static final short LOWEST_ADVERTISED = 0;

    /** Kafka's client id for the only client that may write to internal topics. */
    private static final String ADMIN_CLIENT_ID = "__admin_client";

    private final Host host;
    private final Supplier<MetadataImage> image;
    private final ReplicaAppender appender;
    private final NodeObserver observer;
    private final TransactionGate gate;
    private final WeakProducers weakProducers;

    public ProduceHandler(
            Host host,
            Supplier<MetadataImage> image,
            ReplicaAppender appender,
            NodeObserver observer,
            TransactionVerifier verifier,
            Supplier<BrokerConfig> config) {
        super(ApiKey.PRODUCE, ProduceRequest.TYPE);
        this.host = host;
        this.image = image;
        this.appender = appender;
        this.observer = observer;
        this.gate = new TransactionGate(host, appender, verifier, config);
        this.weakProducers = new WeakProducers(host);
    }

    @Override
    public short lowestAdvertisedVersion() {
        return LOWEST_ADVERTISED;
    }

    @Override
    public void handle(Request<ProduceRequest, ProduceResponse> request) {
        refusalOfAll(request.body(), request.rights()).ifPresentOrElse(request::refuse, () -> serve(request));
    }

    private static Optional<ErrorCode> refusalOfAll(ProduceRequest request, Rights rights) {
        try {
            String transactionalId = request.transactionalId();
            return hasTransactionalBatch(request)
                            && (transactionalId == null || rights.refuses(WRITE, TRANSACTIONAL_ID, transactionalId))
                    ? Optional.of(ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED)
                    : Optional.empty();
        } catch (RecordFormatException e) {
            return Optional.of(e.error());
        }
    }

    private static boolean hasTransactionalBatch(ProduceRequest request) {
        for (TopicProduceData topic : request.topicData()) {
            for (PartitionProduceData partition : topic.partitionData()) {
                if (ProducedRecords.beginTransactionally(Records.bytesOf(partition.records()))) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * If a request has several batches for a partition, the last one is appended. If one of them is refused, the producer gets this error.
     * Both are as in Kafka.
     */
    private void serve(Request<ProduceRequest, ProduceResponse> request) {
        PendingProduce pending = new PendingProduce(host, image, appender, observer, request);
        Map<TopicPartition, Part> parts = new LinkedHashMap<>();
        List<Runnable> refusals = new ArrayList<>();
        for (TopicProduceData topic : request.body().topicData()) {
            for (PartitionProduceData partition : topic.partitionData()) {
                PartitionProduceResponse answer = pending.answer(topic, partition);
                find(topic, partition.index(), request.version() >= 13, request.rights())
                        .ifPresentOrElse(
                                found -> ProducedRecords.parse(Records.bytesOf(partition.records()), request.version())
                                        .match(
                                                batch -> parts.put(found, new Part(batch, answer)),
                                                malformed -> refusals.add(
                                                        () -> refuse(found, malformed.reason(), answer, pending))),
                                error -> refusals.add(() -> pending.refuse(answer, error)));
            }
        }
        SortedMap<TopicPartition, RecordBatch> batches = new TreeMap<>();
        parts.forEach((partition, part) -> batches.put(partition, part.batch().sent()));
        gate.verify(request, batches, refused -> {
            parts.forEach((partition, part) -> {
                ErrorCode error = refused.get(partition);
                if (error == null) {
                    append(request, partition, part.batch(), part.answer(), pending);
                } else {
                    pending.refuse(part.answer(), error);
                }
            });
            refusals.forEach(Runnable::run);
            pending.begin();
        });
    }

    @Override
    public Optional<ProduceResponse> errorResponse(ProduceRequest request, short version, ErrorCode error) {
        if (request.acks() == 0) {
            return Optional.empty();
        }
        ProduceResponse response = new ProduceResponse();
        Map<String, ProduceResponse.TopicProduceResponse> topics = new LinkedHashMap<>();
        Set<String> answered = new TreeSet<>();
        for (TopicProduceData topic : request.topicData()) {
            String named = topic.name() + topic.topicId();
            for (PartitionProduceData partition : topic.partitionData()) {
                if (answered.add(named + "-" + partition.index())) {
                    topics.computeIfAbsent(
                                    named,
                                    _ -> new ProduceResponse.TopicProduceResponse()
                                            .name(topic.name())
                                            .topicId(topic.topicId()))
                            .partitionResponses()
                            .add(new PartitionProduceResponse()
                                    .index(partition.index())
                                    .errorCode(error.code())
                                    .baseOffset(-1)
                                    .logAppendTimeMs(-1));
                }
            }
        }
        response.responses().addAll(topics.values());
        return Optional.of(response);
    }

    private Result<TopicPartition> find(TopicProduceData topic, int partition, boolean byId, Rights rights) {
        Optional<TopicImage> known =
                byId ? image.get().topic(topic.topicId()) : image.get().topic(topic.name());
        if (known.isEmpty() && byId) {
            return new Result.Refused<>(ErrorCode.UNKNOWN_TOPIC_ID);
        }
        if (rights.refuses(WRITE, TOPIC, byId ? known.get().name() : topic.name())) {
            return new Result.Refused<>(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
        }
        return known.filter(found -> found.partition(partition).isPresent())
                .<Result<TopicPartition>>map(found -> new Result.Present<>(new TopicPartition(found.name(), partition)))
                .orElse(new Result.Refused<>(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION));
    }

    private void refuse(
            TopicPartition topicPartition, Rejected reason, PartitionProduceResponse answer, PendingProduce pending) {
        ReplicaAppender.journal(host.journal(), topicPartition, reason);
        pending.refuse(answer, reason.error());
    }

    private void append(
            Request<ProduceRequest, ProduceResponse> request,
            TopicPartition topicPartition,
            ProducedBatch batch,
            PartitionProduceResponse answer,
            PendingProduce pending) {
        short acks = request.body().acks();
        if (!isAllowed(acks)) {
            pending.refuse(answer, ErrorCode.INVALID_REQUIRED_ACKS);
        } else if (TopicName.isInternal(topicPartition.topic())
                && !request.context().clientId().equals(ADMIN_CLIENT_ID)) {
            pending.refuse(answer, ErrorCode.INVALID_TOPIC_EXCEPTION);
        } else {
            weakProducers.note(
                    request.context().clientId(),
                    topicPartition.topic(),
                    acks,
                    batch.sent().hasProducerId());
            pending.append(topicPartition, batch, answer);
        }
    }

    private static boolean isAllowed(short acks) {
        return acks == ReplicaAppender.ACKS_ALL || acks == 0 || acks == 1;
    }

    /** The batch for one partition, and the answer to fill in. */
    private record Part(ProducedBatch batch, PartitionProduceResponse answer) {}
}
