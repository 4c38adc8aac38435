package io.embeddedcluster.internal.judge.recording;

import io.embeddedcluster.internal.judge.operation.Call;
import io.embeddedcluster.internal.judge.operation.GroupReset;
import io.embeddedcluster.internal.judge.operation.KafkaOperation;
import io.embeddedcluster.internal.judge.operation.ProducerEpoch;
import io.embeddedcluster.internal.judge.operation.Sender;
import io.embeddedcluster.internal.judge.operation.TransactionEnded;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.server.Exchange;
import io.embeddedcluster.internal.kafka.server.ExchangeObserver;
import io.embeddedcluster.internal.kafka.server.RequestContext;
import io.embeddedcluster.internal.kafka.wire.WireMessage;
import io.embeddedcluster.internal.kafka.wire.message.AlterShareGroupOffsetsRequest;
import io.embeddedcluster.internal.kafka.wire.message.ConsumerGroupHeartbeatRequest;
import io.embeddedcluster.internal.kafka.wire.message.DeleteGroupsRequest;
import io.embeddedcluster.internal.kafka.wire.message.DeleteShareGroupOffsetsRequest;
import io.embeddedcluster.internal.kafka.wire.message.EndTxnRequest;
import io.embeddedcluster.internal.kafka.wire.message.EndTxnResponse;
import io.embeddedcluster.internal.kafka.wire.message.FetchRequest;
import io.embeddedcluster.internal.kafka.wire.message.JoinGroupRequest;
import io.embeddedcluster.internal.kafka.wire.message.LeaveGroupRequest;
import io.embeddedcluster.internal.kafka.wire.message.ListOffsetsRequest;
import io.embeddedcluster.internal.kafka.wire.message.OffsetCommitRequest;
import io.embeddedcluster.internal.kafka.wire.message.OffsetFetchRequest;
import io.embeddedcluster.internal.kafka.wire.message.ProduceRequest;
import io.embeddedcluster.internal.kafka.wire.message.ShareAcknowledgeRequest;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchRequest;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupHeartbeatRequest;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupHeartbeatRequest;
import io.embeddedcluster.internal.kafka.wire.message.SyncGroupRequest;
import io.embeddedcluster.internal.kafka.wire.message.TxnOffsetCommitRequest;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Records the requests of one run of a broker: produce, fetch, offsets, acknowledgements, membership and the ends of transactions. Threading: its event loop. */
public final class WireRecorder implements ExchangeObserver {

    private final Recording recording;
    private final String node;
    private final Supplier<MetadataImage> image;
    private final BiFunction<String, String, List<String>> inputs;
    private @Nullable Positions positions;

    /**
     * Makes the recorder of a broker.
     *
     * @param image returns the broker's newest metadata
     * @param inputs returns the topics that a subtopology reads, by the id of its streams group and its own id
     */
    public WireRecorder(
            Recording recording,
            String node,
            Supplier<MetadataImage> image,
            BiFunction<String, String, List<String>> inputs) {
        this.recording = recording;
        this.node = node;
        this.image = image;
        this.inputs = inputs;
    }

    @Override
    public Exchange begin(RequestContext sender, WireMessage request) {
        return recording.isOn() ? begin(new Sender(sender.clientId(), sender.peer(), node), request) : Exchange.NONE;
    }

    /** The messages are generated classes, so they cannot have a method for this. */
    private Exchange begin(Sender sender, WireMessage request) {
        Arrival arrival = new Arrival(recording, Call.begun(sender, recording.tick()), image.get());
        return switch (request) {
            case ProduceRequest produce -> new ProduceExchange(arrival, produce);
            case FetchRequest fetch -> new FetchExchange(arrival, fetch, positions());
            case ListOffsetsRequest _ -> {
                positions().forget(sender);
                yield Exchange.NONE;
            }
            case OffsetCommitRequest commit -> OffsetExchanges.commit(arrival, commit, image);
            case TxnOffsetCommitRequest commit -> OffsetExchanges.commit(arrival, commit, image);
            case OffsetFetchRequest read -> OffsetExchanges.read(arrival, read);
            case JoinGroupRequest join -> MemberExchanges.join(arrival, join);
            case SyncGroupRequest sync -> MemberExchanges.sync(arrival, sync);
            case LeaveGroupRequest leave -> MemberExchanges.leave(arrival, leave);
            case ConsumerGroupHeartbeatRequest heartbeat -> MemberExchanges.heartbeat(arrival, heartbeat);
            case EndTxnRequest end -> endOfTransaction(arrival, end);
            case ShareFetchRequest fetch -> ShareExchange.of(arrival, fetch, image);
            case ShareAcknowledgeRequest acknowledge -> ShareExchange.of(arrival, acknowledge, image);
            case ShareGroupHeartbeatRequest heartbeat -> MemberExchanges.heartbeat(arrival, heartbeat);
            case StreamsGroupHeartbeatRequest heartbeat ->
                MemberExchanges.heartbeat(
                        arrival, heartbeat, subtopology -> inputs.apply(heartbeat.groupId(), subtopology));
            case AlterShareGroupOffsetsRequest change -> reset(arrival, List.of(change.groupId()));
            case DeleteShareGroupOffsetsRequest deletion -> reset(arrival, List.of(deletion.groupId()));
            case DeleteGroupsRequest deletion -> reset(arrival, deletion.groupsNames());
            default -> Exchange.NONE;
        };
    }

    /** A part of such a request can take effect whatever the answer says, so the history keeps no answer. */
    private static Exchange reset(Arrival arrival, List<String> groups) {
        groups.forEach(group -> arrival.recording().add(new GroupReset(arrival.call(), group)));
        return Exchange.NONE;
    }

    private Positions positions() {
        if (positions == null) {
            positions = new Positions();
        }
        return positions;
    }

    private static Exchange endOfTransaction(Arrival arrival, EndTxnRequest request) {
        ProducerEpoch producer = new ProducerEpoch(request.producerId(), request.producerEpoch());
        Function<Call, List<KafkaOperation>> operations =
                call -> List.of(new TransactionEnded(call, request.transactionalId(), producer, request.committed()));
        arrival.begin(operations.apply(arrival.call()));
        return response -> arrival.end(operations.apply(arrival.answered(((EndTxnResponse) response).errorCode())));
    }
}
