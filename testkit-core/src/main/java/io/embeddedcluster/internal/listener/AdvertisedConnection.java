package io.embeddedcluster.internal.listener;

import io.embeddedcluster.internal.host.HeapShare;
import io.embeddedcluster.internal.host.live.TranslatedPort;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.KafkaFrameDecoder;
import io.embeddedcluster.internal.kafka.wire.RequestFrame;
import io.embeddedcluster.internal.kafka.wire.ResponseFrame;
import io.embeddedcluster.internal.kafka.wire.WireFormatException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One connection of a client. It forwards requests unchanged and changes the responses. It remembers the API key and version of each
 * request, because a response does not contain them.
 *
 * <p>Threading: one thread.
 */
public final class AdvertisedConnection implements TranslatedPort.Translator {

    private final AdvertisedAddresses addresses;
    private final KafkaFrameDecoder requests =
            new KafkaFrameDecoder(HeapShare.limitOfOne(KafkaFrameDecoder.DEFAULT_MAX_FRAME_BYTES));
    private final KafkaFrameDecoder responses = new KafkaFrameDecoder(KafkaFrameDecoder.DEFAULT_MAX_FRAME_BYTES);
    private final ArrayDeque<Question> unanswered = new ArrayDeque<>();

    private record Question(ApiKey api, short version, int correlationId) {}

    /** Creates a connection without requests. */
    public AdvertisedConnection(AdvertisedAddresses addresses) {
        this.addresses = addresses;
    }

    /**
     * Opens a port in front of a broker. Malformed bytes only close their connection, because a client or a fault can cause them.
     *
     * @param defects gets each other exception
     */
    public static TranslatedPort openPort(
            String broker, Supplier<AdvertisedAddresses> addresses, Consumer<Throwable> defects) {
        return new TranslatedPort(broker, () -> new AdvertisedConnection(addresses.get()), problem -> {
            if (!(problem instanceof WireFormatException)) {
                defects.accept(problem);
            }
        });
    }

    @Override
    public List<ByteBuffer> fromClient(ByteBuffer bytes) {
        requests.add(bytes);
        for (Optional<ByteBuffer> frame = requests.next(); frame.isPresent(); frame = requests.next()) {
            RequestFrame request = RequestFrame.parse(frame.get());
            unanswered.add(new Question(
                    request.api(), request.version(), request.header().correlationId()));
        }
        return List.of(bytes);
    }

    @Override
    public List<ByteBuffer> fromUpstream(ByteBuffer bytes) {
        responses.add(bytes);
        List<ByteBuffer> translated = new ArrayList<>();
        for (Optional<ByteBuffer> frame = responses.next(); frame.isPresent(); frame = responses.next()) {
            translated.addAll(translate(frame.get()));
        }
        return translated;
    }

    private List<ByteBuffer> translate(ByteBuffer frame) {
        ResponseFrame response = ResponseFrame.parse(frame);
        Question question = questionOf(response);
        return addresses
                .translate(question.api(), question.version(), response)
                .map(other -> ResponseFrame.encode(question.api(), question.version(), response.correlationId(), other))
                .orElseGet(() -> List.of(ByteBuffer.allocate(Integer.BYTES).putInt(0, frame.remaining()), frame));
    }

    /** Responses arrive in the order of the requests. Some requests have no response, such as a Produce with acks=0. */
    private Question questionOf(ResponseFrame response) {
        for (Question question = unanswered.poll(); question != null; question = unanswered.poll()) {
            if (question.correlationId() == response.correlationId()) {
                return question;
            }
        }
        throw new WireFormatException(0, "ResponseHeader.correlationId", "no request has " + response.correlationId());
    }
}
