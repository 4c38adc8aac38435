package io.embeddedcluster.internal.engine.real;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.judge.promise.RecordsAcknowledged;
import io.embeddedcluster.internal.judge.promise.SeenOnWire;
import io.embeddedcluster.internal.judge.promise.TopicDeletionAsked;
import io.embeddedcluster.internal.kafka.BrokerNode;
import io.embeddedcluster.internal.kafka.BrokerSpec;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.login.LoginRules;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import io.embeddedcluster.internal.kafka.server.PartlyRefused;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestDispatcher;
import io.embeddedcluster.internal.kafka.server.RequestParts;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.MessageType;
import io.embeddedcluster.internal.kafka.wire.RequestFrame;
import io.embeddedcluster.internal.kafka.wire.ResponseFrame;
import io.embeddedcluster.internal.kafka.wire.WireMessage;
import io.embeddedcluster.internal.kafka.wire.message.DeleteTopicsRequest;
import io.embeddedcluster.internal.kafka.wire.message.FetchRequest;
import io.embeddedcluster.internal.kafka.wire.message.FetchResponse;
import io.embeddedcluster.internal.kafka.wire.message.MetadataResponse;
import io.embeddedcluster.internal.kafka.wire.message.ProduceRequest;
import io.embeddedcluster.internal.kafka.wire.message.ProduceResponse;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchRequest;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchResponse;
import io.embeddedcluster.internal.observer.NodeObserver;
import io.embeddedcluster.internal.zookeeper.client.ZkServerAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Observes the requests and responses between clients and one real broker. Reports the promises of the broker to producers, and knows how a
 * broker refuses a request.
 *
 * <p>Threading: the event loop of the node.
 */
final class RelayedExchanges {

    /** Produce responses do not contain the leader epoch. */
    private static final int UNKNOWN_EPOCH = -1;

    private final NodeName broker;
    private final NodeObserver observer;
    private final RelayedTopics topics;
    private final RequestDispatcher refusals;

    RelayedExchanges(Host host, NodeObserver observer, RelayedTopics topics) {
        this.broker = host.name();
        this.observer = observer;
        this.topics = topics;
        // This broker never starts. It only makes the responses to refused requests.
        List<ZkServerAddress> nowhere = List.of(new ZkServerAddress.Node(host.name()));
        this.refusals = new BrokerNode(
                        host,
                        new BrokerSpec(
                                0,
                                "127.0.0.1",
                                List.of("PLAINTEXT"),
                                null,
                                nowhere,
                                BrokerConfig.DEFAULTS,
                                List.of(),
                                LoginRules.NONE,
                                ""))
                .requests();
    }

    RelayedTopics topics() {
        return topics;
    }

    /** {@return whether the broker answers this request; only a producer with acks=0 gets no response} */
    boolean wantsResponse(RelayedRequest request) {
        return request.body()
                .filter(body -> body instanceof ProduceRequest produce && produce.acks() == 0)
                .isEmpty();
    }

    /** {@return the response that refuses everything in a request; empty if the client wants no response} */
    Optional<List<ByteBuffer>> refusal(RelayedRequest request, ErrorCode error) {
        return request.known().flatMap(known -> refusals.refusal(known, error));
    }

    /** {@return a request that has parts, so that the caller can refuse some of them} */
    PartlyRefused<?, ?> divide(RelayedRequest request) {
        return refusals.divide(
                request.known().orElseThrow(),
                topics.parts(request.body().orElseThrow()),
                new RequestParts(topics::name));
    }

    boolean isInVain(RelayedRequest request, ByteBuffer response) {
        return request.known()
                .filter(known -> switch (known.api()) {
                    case FETCH -> Request.hasNoRecords(read(known, response, FetchResponse.TYPE));
                    case SHARE_FETCH -> Request.hasNoRecords(read(known, response, ShareFetchResponse.TYPE));
                    default -> false;
                })
                .isPresent();
    }

    /** Learns from a response, and reports the records that it acknowledges. */
    void observe(RelayedRequest request, ByteBuffer response) {
        request.known().ifPresent(known -> {
            WireMessage body = request.body().orElseThrow();
            if (known.api() == ApiKey.METADATA) {
                topics.learn(read(known, response, MetadataResponse.TYPE));
            } else if (body instanceof FetchRequest fetch) {
                topics.learn(fetch, read(known, response, FetchResponse.TYPE));
            } else if (body instanceof ShareFetchRequest fetch) {
                topics.learn(fetch);
            } else if (body instanceof DeleteTopicsRequest deletion) {
                deletionAsked(deletion);
            } else if (body instanceof ProduceRequest produce) {
                acknowledged(produce, read(known, response, ProduceResponse.TYPE));
            }
        });
    }

    private static <M extends WireMessage> M read(RequestFrame request, ByteBuffer response, MessageType<M> type) {
        return ResponseFrame.parse(response).read(request.api(), request.version(), type);
    }

    private void deletionAsked(DeleteTopicsRequest request) {
        request.topicNames().forEach(name -> deletionAsked(topics.id(name)));
        request.topics()
                .forEach(topic -> deletionAsked(topic.name() == null ? topic.topicId() : topics.id(topic.name())));
    }

    private void deletionAsked(Uuid topicId) {
        observer.tell(new TopicDeletionAsked(topicId.toString()));
    }

    private void acknowledged(ProduceRequest request, ProduceResponse response) {
        for (ProduceResponse.TopicProduceResponse topic : response.responses()) {
            String name = topic.name().isEmpty() ? topics.name(topic.topicId()).orElse("") : topic.name();
            Uuid id = topic.topicId().equals(Uuid.ZERO) ? topics.id(topic.name()) : topic.topicId();
            for (ProduceResponse.PartitionProduceResponse partition : topic.partitionResponses()) {
                if (partition.errorCode() == ErrorCode.NONE.code()) {
                    batches(request, topic, partition.index())
                            .forEach(batch -> observer.tell(new RecordsAcknowledged(
                                    name,
                                    partition.index(),
                                    id.toString(),
                                    UNKNOWN_EPOCH,
                                    partition.baseOffset(),
                                    partition.baseOffset() + batch.lastOffsetDelta(),
                                    batch.producerId(),
                                    batch.producerEpoch(),
                                    batch.baseSequence(),
                                    request.acks(),
                                    new SeenOnWire(
                                            topics.lastEpoch(id, partition.index(), broker),
                                            BatchContents.of(batch)))));
                }
            }
        }
    }

    /** {@return the batch that a producer has sent for a partition; Kafka allows one} */
    private static List<RecordBatch> batches(
            ProduceRequest request, ProduceResponse.TopicProduceResponse topic, int partition) {
        return request.topicData().stream()
                .filter(each ->
                        each.name().equals(topic.name()) && each.topicId().equals(topic.topicId()))
                .flatMap(each -> each.partitionData().stream())
                .filter(each -> each.index() == partition && each.records() != null)
                .flatMap(each -> RecordBatch.split(each.records().bytes()).stream())
                .toList();
    }
}
