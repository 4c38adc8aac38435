package io.embeddedcluster.internal.kafka.handler.transactions;

import static io.embeddedcluster.internal.kafka.acl.Operation.READ;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.TOPIC;

import io.embeddedcluster.internal.kafka.acl.Rights;
import io.embeddedcluster.internal.kafka.log.ActiveProducer;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicName;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.replication.ActiveProducers;
import io.embeddedcluster.internal.kafka.replication.ReplicaReader;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.DescribeProducersRequest;
import io.embeddedcluster.internal.kafka.wire.message.DescribeProducersResponse;
import io.embeddedcluster.internal.kafka.wire.message.DescribeProducersResponse.PartitionResponse;
import io.embeddedcluster.internal.kafka.wire.message.DescribeProducersResponse.ProducerState;
import io.embeddedcluster.internal.kafka.wire.message.DescribeProducersResponse.TopicResponse;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Lists the producers that the partitions on this broker know, with the first offset of each open transaction. With it, an administrator
 * finds hanging transactions.
 *
 * <p>Served versions: 0 (Apache Kafka 4.4: 0).
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-664%3A+Provide+tooling+to+detect+and+abort+hanging+transactions KIP-664
 */
public final class DescribeProducersHandler
        extends RequestHandler<DescribeProducersRequest, DescribeProducersResponse> {

    private final Supplier<MetadataImage> image;
    private final ReplicaReader reader;

    DescribeProducersHandler(Supplier<MetadataImage> image, ReplicaReader reader) {
        super(ApiKey.DESCRIBE_PRODUCERS, DescribeProducersRequest.TYPE);
        this.image = image;
        this.reader = reader;
    }

    @Override
    public void handle(Request<DescribeProducersRequest, DescribeProducersResponse> request) {
        request.respond(response(request.body(), partition -> producersOf(partition, request.rights())));
    }

    private ActiveProducers producersOf(TopicPartition partition, Rights rights) {
        String topic = partition.topic();
        if (TopicName.complaint(topic).isEmpty() && rights.refuses(READ, TOPIC, topic)) {
            return ActiveProducers.refused(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
        }
        return image.get().topic(topic).isPresent()
                ? reader.producersOf(partition)
                : ActiveProducers.refused(TopicName.errorIfMissing(topic));
    }

    private static DescribeProducersResponse response(
            DescribeProducersRequest request, Function<TopicPartition, ActiveProducers> producersOf) {
        return new DescribeProducersResponse()
                .topics(request.topics().stream()
                        .map(topic -> new TopicResponse()
                                .name(topic.name())
                                .partitions(topic.partitionIndexes().stream()
                                        .map(partition -> partition(
                                                partition,
                                                producersOf.apply(new TopicPartition(topic.name(), partition))))
                                        .toList()))
                        .toList());
    }

    private static PartitionResponse partition(int partition, ActiveProducers known) {
        return new PartitionResponse()
                .partitionIndex(partition)
                .errorCode(known.error().code())
                .activeProducers(known.producers().stream()
                        .map(DescribeProducersHandler::state)
                        .toList());
    }

    private static ProducerState state(ActiveProducer producer) {
        return new ProducerState()
                .producerId(producer.producerId())
                .producerEpoch(producer.producerEpoch())
                .lastSequence(producer.lastSequence())
                .lastTimestamp(producer.lastTimestamp())
                .coordinatorEpoch(producer.coordinatorEpoch())
                .currentTxnStartOffset(producer.transactionStart());
    }

    @Override
    public Optional<DescribeProducersResponse> errorResponse(
            DescribeProducersRequest request, short version, ErrorCode error) {
        return Optional.of(response(request, partition -> ActiveProducers.refused(error)));
    }
}
