package io.embeddedcluster.internal.engine.real;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.kafka.server.MemberIds;
import io.embeddedcluster.internal.kafka.server.RequestParts;
import io.embeddedcluster.internal.kafka.server.RequestSubjects;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.RequestFrame;
import io.embeddedcluster.internal.kafka.wire.WireMessage;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * One request of a client to a real broker. The broker may know APIs and versions that the testkit does not know. Such a request has no
 * body here, and passes unread.
 *
 * @param bytes of the whole frame without its length
 * @param api the name of the API
 * @param known the request, if the testkit knows its API and version
 * @param body the message, if the testkit knows it
 */
record RelayedRequest(ByteBuffer bytes, String api, Optional<RequestFrame> known, Optional<WireMessage> body) {

    private static final int CORRELATION_ID_AT = 2 * Short.BYTES;
    private static final int LEAST_BYTES = CORRELATION_ID_AT + Integer.BYTES;

    /** Clients of brokers have no session at the edge. */
    private static final long NO_SESSION = 0;

    /** {@return the request in this frame; empty if the frame is too short for a request} */
    static Optional<RelayedRequest> of(ByteBuffer frame) {
        if (frame.remaining() < LEAST_BYTES) {
            return Optional.empty();
        }
        short id = frame.getShort(frame.position());
        short version = frame.getShort(frame.position() + Short.BYTES);
        Optional<ApiKey> api = ApiKey.forId(id).filter(key -> key.request().isSupported(version));
        Optional<RequestFrame> known = api.map(key -> RequestFrame.parse(frame));
        return Optional.of(new RelayedRequest(
                frame,
                ApiKey.forId(id).map(ApiKey::name).orElse("API_" + id),
                known,
                known.map(request -> request.read(request.api().request()))));
    }

    int correlationId() {
        return bytes.getInt(bytes.position() + CORRELATION_ID_AT);
    }

    /** {@return the request as rules of the edge see it} */
    EdgeRequest atEdge(String peer, RelayedTopics topics) {
        SortedSet<RequestSubject> subjects = body.map(
                        message -> RequestSubjects.of(message, topics.inSession(message), topics::name))
                .orElseGet(TreeSet::new);
        String clientId = known.map(request -> request.header().clientId()).orElse("");
        return new EdgeRequest(
                        api,
                        peer,
                        clientId == null ? "" : clientId,
                        NO_SESSION,
                        subjects,
                        false,
                        body.map(MemberIds::of).orElse(""),
                        false)
                .madeOf(new RequestParts(topics::name)
                        .named(body.map(topics::parts).orElse(List.of())));
    }
}
