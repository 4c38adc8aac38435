package io.embeddedcluster.internal.http;

import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.internal.host.live.http.HttpHead;
import io.embeddedcluster.internal.host.live.http.HttpReader;
import io.embeddedcluster.internal.passage.WaitingBytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/** Collects the bytes of one request. A fault needs the whole request, because the stub must see all of it or nothing. */
final class IncomingRequest {

    /** The link keeps no larger request or answer. */
    static final int MOST_BYTES = 16 << 20;

    static final String OTHER_PROTOCOL = "a connection has another protocol than HTTP/1.1";

    private static final byte TLS_HANDSHAKE = 0x16;
    private static final String HTTP_2 = "h2c";
    private static final Pattern OFFER_OF_HTTP_2 =
            Pattern.compile("(?i)\r\n(upgrade:|http2-settings:|connection:[^\r]*upgrade)[^\r]*");

    private final WaitingBytes bytes = new WaitingBytes();
    private final WaitingBytes body = new WaitingBytes();
    private final HttpReader reader = HttpReader.ofRequest(body::add);
    private boolean hasGotContinue;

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

    private Optional<String> obstacle(HttpHead head) {
        String upgrade = head.header("upgrade");
        if (head.method().equals("CONNECT") || upgrade.equalsIgnoreCase("websocket")) {
            return Optional.of(OTHER_PROTOCOL);
        }
        return Optional.of("a connection has a request of more than 16 MiB")
                .filter(any -> Math.max(head.lengthBytes(), bytes.sizeBytes()) > MOST_BYTES);
    }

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

    /** {@return the request, if it is complete} */
    Optional<HttpCall> call() {
        return reader.head().filter(_ -> reader.isComplete()).map(this::call);
    }

    private HttpCall call(HttpHead head) {
        String text = RecordText.of(body.waiting());
        return new HttpCall(
                head,
                text,
                RequestIdentity.of(head, body.waiting(), text),
                head.header("upgrade").equals(HTTP_2) ? withoutOfferOfHttp2() : bytes(),
                hasGotContinue);
    }

    /** The JDK's client offers HTTP/2 by default, and WireMock accepts. A server may ignore this offer, so the client must bear HTTP/1.1. */
    private ByteBuffer withoutOfferOfHttp2() {
        String text = StandardCharsets.ISO_8859_1.decode(bytes()).toString();
        int endOfHead = Math.max(0, text.indexOf("\r\n\r\n"));
        return StandardCharsets.ISO_8859_1.encode(
                OFFER_OF_HTTP_2.matcher(text.substring(0, endOfHead)).replaceAll("") + text.substring(endOfHead));
    }
}
