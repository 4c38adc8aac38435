package io.embeddedcluster.internal.http;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.host.Buffers;
import io.embeddedcluster.internal.host.live.http.HttpHead;
import io.embeddedcluster.internal.host.live.http.HttpReader;
import io.embeddedcluster.internal.passage.WaitingBytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/** Collects the bytes of one request. A fault needs the whole request, because the stub must see all of it or nothing. */
final class IncomingRequest {

    /**
     * The size of one HTTP request that the testkit's proxy in front of your HTTP stub can decode. After a larger
     * request, the proxy only forwards the bytes of this connection, so faults can no longer hit individual requests.
     * The same limit applies to a response that the proxy stores to answer a repeated request.
     */
    @Limit("HTTP links")
    static final int MOST_BYTES = 16 << 20;

    static final String OTHER_PROTOCOL = "a connection has another protocol than HTTP/1.1";

    private static final byte TLS_HANDSHAKE = 0x16;
    private static final String HTTP_2 = "h2c";
    private static final Pattern OFFER_OF_HTTP_2 =
            Pattern.compile("(?i)\r\n(upgrade:|http2-settings:|connection:[^\r]*upgrade)[^\r]*");

    private final WaitingBytes bytes = new WaitingBytes();

    /** The body without the framing of its chunks. A body with a known length is the end of the {@link #bytes}. */
    private final WaitingBytes unchunked = new WaitingBytes();

    private final HttpReader reader = HttpReader.ofRequest(this::keepIfChunked);
    private boolean hasGotContinue;

    // Reference http#calls-without-faults: The testkit's proxy forwards TLS, HTTP/2, WebSockets and [very large
    // requests](limits.md#http-links) as raw bytes, so it cannot inject a fault into an individual request. The summary
    // of the exploration names this traffic.
    /** Takes the bytes of this request, and returns why the connection must pass as bytes from now on, if it must. */
    Optional<String> read(WaitingBytes unread) {
        byte first = unread.waiting().get();
        if (bytes.sizeBytes() == 0 && !Character.isUpperCase(first) && !Character.isWhitespace(first)) {
            return Optional.of(first == TLS_HANDSHAKE ? "a connection has TLS" : OTHER_PROTOCOL);
        }
        try {
            bytes.add(unread.take(reader.read(unread.waiting())));
        } catch (IllegalArgumentException malformed) {
            return Optional.of(OTHER_PROTOCOL);
        }
        return reader.head().flatMap(this::obstacle);
    }

    private void keepIfChunked(ByteBuffer piece) {
        if (reader.head().orElseThrow().lengthBytes() < 0) {
            unchunked.add(piece);
        }
    }

    private Optional<String> obstacle(HttpHead head) {
        String upgrade = head.header("upgrade");
        if (head.method().equals("CONNECT") || upgrade.equalsIgnoreCase("websocket")) {
            return Optional.of(OTHER_PROTOCOL);
        }
        return Optional.of("a connection has a request of more than 16 MiB")
                .filter(any -> Math.max(head.lengthBytes(), bytes.sizeBytes()) > MOST_BYTES);
    }

    // Reference http#what-the-link-changes: The proxy reads a whole request before the stub gets it, and answers
    // `Expect: 100-continue` by itself. It passes an answer on without waiting for its end.
    /** {@return true once, if the client waits for the status 100 before it sends its body} */
    boolean takeNeedOfContinue() {
        boolean waits = !hasGotContinue
                && !reader.isComplete()
                && reader.head()
                        .filter(head -> head.header("expect").equalsIgnoreCase("100-continue"))
                        .isPresent();
        hasGotContinue |= waits;
        return waits;
    }

    /** {@return the bytes that this request has taken so far} */
    ByteBuffer bytes() {
        return bytes.waiting();
    }

    /** {@return how many bytes of the heap this request fills so far} */
    int heldBytes() {
        return bytes.sizeBytes() + unchunked.sizeBytes();
    }

    /** {@return the request, if it is complete} */
    Optional<HttpCall> call() {
        return reader.head().filter(_ -> reader.isComplete()).map(this::call);
    }

    private HttpCall call(HttpHead head) {
        ByteBuffer body = head.lengthBytes() < 0
                ? unchunked.waiting()
                : bytes().position(bytes.sizeBytes() - (int) head.lengthBytes()).slice();
        String text = BodyText.of(body);
        return new HttpCall(
                head,
                text,
                RequestIdentity.of(head, body, text),
                head.header("upgrade").equals(HTTP_2) ? withoutOfferOfHttp2() : bytes(),
                hasGotContinue);
    }

    // Reference http#what-the-link-changes: The proxy removes the offer of HTTP/2 that the JDK's client sends by
    // default, so the connection keeps HTTP/1.1.
    /** The JDK's client offers HTTP/2 by default, and WireMock accepts. A server may ignore this offer, so the client must bear HTTP/1.1. */
    private ByteBuffer withoutOfferOfHttp2() {
        ByteBuffer all = bytes();
        int headBytes = Math.max(0, BodyText.indexOf(all, "\r\n\r\n", 0));
        String head =
                OFFER_OF_HTTP_2.matcher(Buffers.latin1(all.slice(0, headBytes))).replaceAll("");
        return Buffers.joined(StandardCharsets.ISO_8859_1.encode(head), all.position(headBytes));
    }
}
