package io.embeddedcluster.internal.kafka.wire;

import io.embeddedcluster.internal.kafka.wire.message.ResponseHeader;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A response whose correlation id is parsed. The rest is still bytes, because its format depends on the request.
 *
 * @param correlationId the correlation id of the request
 * @param content header and body
 * @spec https://kafka.apache.org/protocol.html#protocol_messages Kafka protocol guide, headers
 */
public record ResponseFrame(int correlationId, ByteBuffer content) {

    /**
     * Returns the response with its length in front, ready to be sent.
     *
     * @throws IllegalArgumentException if the body does not fit the version
     */
    public static List<ByteBuffer> encode(ApiKey api, short version, int correlationId, WireMessage body) {
        ResponseHeader header = new ResponseHeader().correlationId(correlationId);
        return WireWriter.frame(header, api.responseHeaderVersion(version), body, version);
    }

    /**
     * Parses the correlation id of a frame.
     *
     * @throws WireFormatException if the frame is too short
     */
    public static ResponseFrame parse(ByteBuffer frame) {
        ByteBuffer content = frame.slice();
        int correlationId = new WireReader(content).readInt32("ResponseHeader.correlationId");
        return new ResponseFrame(correlationId, content.rewind());
    }

    /**
     * Parses and returns the body. As in Kafka, ignores bytes after it.
     *
     * @param api the API of the request
     * @param version the version of the request
     * @param type the type of the response, such as {@code FetchResponse.TYPE}
     * @throws WireFormatException if the bytes are not such a message
     * @throws IllegalArgumentException if the version does not exist
     */
    public <M extends WireMessage> M read(ApiKey api, short version, MessageType<M> type) {
        return readInto(type.create(), api, version);
    }

    /** As {@link #read}, but overwrites all fields of an existing message, and returns this message. */
    public <M extends WireMessage> M readInto(M message, ApiKey api, short version) {
        ByteBuffer rest = content.slice();
        new ResponseHeader().read(new WireReader(rest), api.responseHeaderVersion(version));
        message.read(new WireReader(rest), version);
        return message;
    }
}
