package io.embeddedcluster.internal.engine.real;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestPart;
import io.embeddedcluster.internal.engine.process.Conversation;
import io.embeddedcluster.internal.engine.process.Frames;
import io.embeddedcluster.internal.host.Buffers;
import io.embeddedcluster.internal.host.HeapShare;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.PartlyRefused;
import io.embeddedcluster.internal.kafka.wire.KafkaFrameDecoder;
import io.embeddedcluster.internal.kafka.wire.RequestFrame;
import io.embeddedcluster.internal.kafka.wire.ResponseFrame;
import io.embeddedcluster.internal.kafka.wire.WireFormatException;
import io.embeddedcluster.internal.kafka.wire.WireMessage;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Kafka's protocol between one client and a real broker. Threading: the event loop of the node. */
record BrokerConversation(RelayedExchanges exchanges, String peer, Consumer<RelayedRequest> whenAnswered)
        implements Conversation {

    /** A response may be longer than the longest request. */
    private static final int MOST_BYTES = 2 * KafkaFrameDecoder.DEFAULT_MAX_FRAME_BYTES;

    /** While a request is served, the client can send this many bytes of further requests. */
    private static final int MOST_WAITING_BYTES = 1 << 20;

    @Override
    public Frames requests() {
        return new KafkaFrames(new KafkaFrameDecoder(HeapShare.limitOfOne(MOST_BYTES)), MOST_WAITING_BYTES);
    }

    @Override
    public Frames responses() {
        return new KafkaFrames(new KafkaFrameDecoder(MOST_BYTES), MOST_BYTES);
    }

    @Override
    public Exchange begin(ByteBuffer frame) {
        return new BrokerExchange(
                this,
                frame,
                readable(() -> RelayedRequest.of(body(frame))
                        .orElseThrow(() -> new WireFormatException(0, "request", "the frame is too short"))));
    }

    private static ByteBuffer body(ByteBuffer frame) {
        return frame.slice(frame.position() + Integer.BYTES, frame.remaining() - Integer.BYTES);
    }

    private static <T> T readable(Supplier<T> reading) {
        try {
            return reading.get();
        } catch (WireFormatException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private record KafkaFrames(KafkaFrameDecoder decoder, int mostWaitingBytes) implements Frames {

        @Override
        public void add(ByteBuffer bytes) {
            decoder.add(bytes);
        }

        @Override
        public Optional<ByteBuffer> next() {
            return readable(decoder::next)
                    .map(body ->
                            Buffers.joined(ByteBuffer.allocate(Integer.BYTES).putInt(0, body.remaining()), body));
        }

        @Override
        public boolean isFull() {
            return decoder.waitingBytes() > mostWaitingBytes;
        }
    }

    private static final class BrokerExchange implements Exchange {

        private final BrokerConversation talk;
        private final ByteBuffer frame;
        private final RelayedRequest read;
        private @Nullable PartlyRefused<?, ?> partlyRefused;

        BrokerExchange(BrokerConversation talk, ByteBuffer frame, RelayedRequest read) {
            this.talk = talk;
            this.frame = frame;
            this.read = read;
        }

        @Override
        public EdgeRequest atEdge() {
            return read.atEdge(talk.peer, talk.exchanges.topics());
        }

        @Override
        public ByteBuffer request() {
            if (partlyRefused == null) {
                return frame.duplicate();
            }
            RequestFrame known = read.known().orElseThrow();
            return joined(RequestFrame.encode(
                    known.api(),
                    known.version(),
                    read.correlationId(),
                    known.header().clientId(),
                    partlyRefused.rest()));
        }

        @Override
        public boolean wantsResponse() {
            return talk.exchanges.wantsResponse(read);
        }

        @Override
        public boolean isAnsweredBy(ByteBuffer response) {
            return body(response).getInt() == read.correlationId();
        }

        @Override
        public ByteBuffer answered(ByteBuffer response) {
            talk.exchanges.observe(read, body(response));
            talk.whenAnswered.accept(read);
            return partlyRefused == null
                    ? response
                    : encoded(partlyRefused.withErrors(ResponseFrame.parse(body(response))));
        }

        @Override
        public boolean isInVain(ByteBuffer response) {
            return talk.exchanges.isInVain(read, body(response));
        }

        @Override
        public Optional<ByteBuffer> refusal(String error) {
            return talk.exchanges.refusal(read, ErrorCode.valueOf(error)).map(BrokerExchange::joined);
        }

        @Override
        public void refusePart(RequestPart part, String error) {
            if (partlyRefused == null) {
                partlyRefused = talk.exchanges.divide(read);
            }
            partlyRefused.refuse(part, ErrorCode.valueOf(error));
        }

        @Override
        public Optional<ByteBuffer> responseWithoutServer() {
            return partlyRefused == null
                    ? Optional.empty()
                    : partlyRefused.responseWithoutBroker().map(this::encoded);
        }

        private ByteBuffer encoded(WireMessage response) {
            RequestFrame known = read.known().orElseThrow();
            return joined(ResponseFrame.encode(known.api(), known.version(), read.correlationId(), response));
        }

        private static ByteBuffer joined(List<ByteBuffer> pieces) {
            return Buffers.joined(pieces.toArray(ByteBuffer[]::new));
        }
    }
}
