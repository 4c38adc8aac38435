package io.embeddedcluster.internal.host.live.http;

import io.embeddedcluster.internal.config.Limit;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Reads one HTTP/1.1 message, and finds its end. So a link can pass the original bytes on.
 *
 * <p>Threading: one thread.
 */
public final class HttpReader {

    /**
     * The size of the headers of an HTTP request or response. Its first line may have the same size. After larger
     * headers or a larger line, the testkit's proxy in front of your HTTP stub only forwards the bytes of this
     * connection, so faults can no longer hit individual requests.
     */
    @Limit("HTTP links")
    private static final int MOST_HEAD_BYTES = 256 << 10;

    /** One step of a decoder, which needs no channel for it. */
    private interface Decoder {
        void step(ByteBuf bytes, List<Object> parts) throws Exception;
    }

    private final Decoder decoder;
    private final Consumer<ByteBuffer> body;
    private Optional<HttpHead> head = Optional.empty();
    private boolean isComplete;
    private boolean isChunked;

    private HttpReader(Decoder decoder, Consumer<ByteBuffer> body) {
        this.decoder = decoder;
        this.body = body;
    }

    /** {@return a reader that gives a consumer each piece of the body, without the framing of its chunk} */
    public static HttpReader ofRequest(Consumer<ByteBuffer> body) {
        return new HttpReader(new RequestDecoder(), body);
    }

    /** {@return a reader for the response to a request with this method} */
    public static HttpReader ofResponse(String method) {
        return new HttpReader(new ResponseDecoder(method.equals("HEAD")), piece -> {});
    }

    private static HttpDecoderConfig lenient() {
        return new HttpDecoderConfig()
                .setMaxInitialLineLength(MOST_HEAD_BYTES)
                .setMaxHeaderSize(MOST_HEAD_BYTES)
                .setMaxChunkSize(Integer.MAX_VALUE)
                .setValidateHeaders(false);
    }

    /**
     * Reads as far as the bytes and the message go, and returns how many bytes it has read. The next call must begin with the other bytes.
     *
     * @throws IllegalArgumentException if the bytes are no HTTP/1.1
     */
    public int read(ByteBuffer bytes) {
        ByteBuf unread = Unpooled.wrappedBuffer(bytes);
        List<Object> parts = new ArrayList<>();
        try {
            for (int before = -1; !isComplete && unread.isReadable() && unread.readerIndex() > before; ) {
                before = unread.readerIndex();
                decoder.step(unread, parts);
                parts.forEach(part -> take((HttpObject) part));
                parts.clear();
            }
            return unread.readerIndex();
        } catch (Exception malformed) {
            throw new IllegalArgumentException(malformed);
        }
    }

    private void take(HttpObject part) {
        try {
            if (part.decoderResult().isFailure()) {
                throw new IllegalArgumentException(part.decoderResult().cause());
            }
            if (part instanceof HttpMessage message) {
                head = Optional.of(headOf(message));
                isChunked = HttpUtil.isTransferEncodingChunked(message);
            }
            if (part instanceof HttpContent piece) {
                body.accept(ByteBuffer.wrap(ByteBufUtil.getBytes(piece.content())));
            }
            isComplete = part instanceof LastHttpContent;
        } finally {
            ReferenceCountUtil.release(part);
        }
    }

    private static HttpHead headOf(HttpMessage message) {
        if (message.protocolVersion().majorVersion() != 1) {
            throw new IllegalArgumentException(message.protocolVersion().text());
        }
        Map<String, String> headers = new TreeMap<>();
        message.headers()
                .forEach(header -> headers.putIfAbsent(header.getKey().toLowerCase(Locale.ROOT), header.getValue()));
        long lengthBytes = HttpUtil.getContentLength(message, -1L);
        return message instanceof HttpRequest request
                ? new HttpHead(request.method().name(), request.uri(), 0, headers, lengthBytes)
                : new HttpHead("", "", ((HttpResponse) message).status().code(), headers, lengthBytes);
    }

    /** {@return the head, as soon as all of it has come} */
    public Optional<HttpHead> head() {
        return head;
    }

    /** {@return whether the reader has read the end of the message} */
    public boolean isComplete() {
        return isComplete;
    }

    /** {@return whether only the end of the connection ends the body of this response} */
    public boolean endsWithConnection() {
        return !isComplete
                && !isChunked
                && head.filter(known -> known.lengthBytes() < 0).isPresent();
    }

    private static final class RequestDecoder extends HttpRequestDecoder implements Decoder {

        RequestDecoder() {
            super(lenient());
        }

        @Override
        public void step(ByteBuf bytes, List<Object> parts) throws Exception {
            decode(null, bytes, parts);
        }
    }

    private static final class ResponseDecoder extends HttpResponseDecoder implements Decoder {

        private final boolean hasNoBody;

        ResponseDecoder(boolean hasNoBody) {
            super(lenient());
            this.hasNoBody = hasNoBody;
        }

        @Override
        public void step(ByteBuf bytes, List<Object> parts) throws Exception {
            decode(null, bytes, parts);
        }

        @Override
        protected boolean isContentAlwaysEmpty(HttpMessage message) {
            return hasNoBody || super.isContentAlwaysEmpty(message);
        }
    }
}
