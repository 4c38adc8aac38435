package io.embeddedcluster.internal.kafka.server;

import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.MessageType;
import io.embeddedcluster.internal.kafka.wire.Part;
import io.embeddedcluster.internal.kafka.wire.RequestFrame;
import io.embeddedcluster.internal.kafka.wire.WireMessage;
import java.util.List;
import java.util.Optional;

/**
 * Serves one API key in all stable versions of its schema. ApiVersions advertises these versions.
 *
 * @param <Q> the request's message
 * @param <R> the response's message
 */
public abstract class RequestHandler<Q extends WireMessage, R extends WireMessage> {

    private final ApiKey apiKey;
    private final MessageType<Q> requestType;

    /**
     * Makes the handler of an API key.
     *
     * @param requestType the key's request
     */
    protected RequestHandler(ApiKey apiKey, MessageType<Q> requestType) {
        this.apiKey = apiKey;
        this.requestType = requestType;
    }

    /** {@return the API key that this handler serves} */
    public final ApiKey apiKey() {
        return apiKey;
    }

    /** {@return the lowest version served} */
    public final short lowestVersion() {
        return requestType.lowestVersion();
    }

    /** {@return the highest version served} */
    public final short highestVersion() {
        return requestType.highestVersion();
    }

    /** {@return the lowest version that ApiVersions advertises; with one historical exception, this is the lowest version served} */
    public short lowestAdvertisedVersion() {
        return lowestVersion();
    }

    protected final boolean serves(short version) {
        return requestType.isSupported(version);
    }

    /** Returns the body of a request. If the version is not served, the body is empty. */
    final Q read(RequestFrame frame) {
        return serves(frame.version()) ? frame.read(requestType) : requestType.create();
    }

    /** {@return the partitions of the session to which a request belongs} Such a request names only changes. */
    protected List<Part> inSession(Q request) {
        return List.of();
    }

    /**
     * Checks the rights without which the whole request is refused. {@link #handle} checks the rights to single topics or groups.
     *
     * @return NONE, or the error for the {@link #errorResponse}
     */
    protected ErrorCode authorize(Request<Q, R> request) {
        return ErrorCode.NONE;
    }

    /** Serves one request and answers it now or later. */
    public abstract void handle(Request<Q, R> request);

    /**
     * Returns the response that refuses everything in a request, as Kafka's own class of this request makes it.
     *
     * @param version the version of the request
     * @return empty if the client wants no response; Kafka then closes the connection instead
     */
    public abstract Optional<R> errorResponse(Q request, short version, ErrorCode error);
}
