package io.embeddedcluster.internal.listener;

import io.embeddedcluster.internal.host.HeapShare;
import io.embeddedcluster.internal.host.live.TranslatedPort;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.KafkaFrameDecoder;
import io.embeddedcluster.internal.kafka.wire.RequestFrame;
import io.embeddedcluster.internal.kafka.wire.ResponseFrame;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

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
        Question question = unanswered.remove();
        while (question.correlationId() != response.correlationId()) {
            question = unanswered.remove();
        }
        return question;
    }
}
