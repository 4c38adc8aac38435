package io.embeddedcluster.internal.kafka.wire;

import io.embeddedcluster.internal.kafka.wire.message.RequestHeader;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request whose header is parsed, and whose body is still bytes.
 *
 * @param api the requested API
 * @param header the header, with the version, the correlation id and the client id
 * @param body the body of the request; can be read only if the schema has its version
 * @spec https://kafka.apache.org/protocol.html#protocol_messages Kafka protocol guide, headers
 */
public record RequestFrame(ApiKey api, RequestHeader header, ByteBuffer body) {

    /**
     * Returns the request with its length in front, ready to be sent.
     *
     * @param clientId the client id, or null
     * @throws IllegalArgumentException if the body does not fit the version
     */
    public static List<ByteBuffer> encode(
            ApiKey api, short version, int correlationId, @Nullable String clientId, WireMessage body) {
        RequestHeader header = new RequestHeader()
                .requestApiKey(api.id())
                .requestApiVersion(version)
                .correlationId(correlationId)
                .clientId(clientId);
        return WireWriter.frame(header, api.requestHeaderVersion(version), body, version);
    }

    /**
     * Parses the header of a frame.
     *
     * @throws WireFormatException if the bytes are not a request header, or its API is unknown. A broker cannot answer such a request: the
     *     layout of the header, and with it the correlation id, depends on the API
     */
    public static RequestFrame parse(ByteBuffer frame) {
        ByteBuffer rest = frame.slice();
        WireReader in = new WireReader(rest);
        short id = in.readInt16("RequestHeader.requestApiKey");
        short version = in.readInt16("RequestHeader.requestApiVersion");
        ApiKey api = ApiKey.forId(id)
                .orElseThrow(() -> new WireFormatException(0, "RequestHeader.requestApiKey", "unknown API key " + id));
        RequestHeader header = new RequestHeader();
        rest.rewind();
        header.read(in, api.requestHeaderVersion(version));
        return new RequestFrame(api, header, rest);
    }

    /** {@return the length of header and body; the buffer of a parsed body begins with the header} */
    public int sizeBytes() {
        return body.limit();
    }

    /** {@return the version of the request} */
    public short version() {
        return header.requestApiVersion();
    }

    /**
     * Parses and returns the body. As in Kafka, ignores bytes after it.
     *
     * @param type the type of the request, such as {@code FetchRequest.TYPE}
     * @throws WireFormatException if the bytes are not such a message
     * @throws IllegalArgumentException if the version does not exist
     */
    public <M extends WireMessage> M read(MessageType<M> type) {
        return type.read(body.slice(), version());
    }
}
