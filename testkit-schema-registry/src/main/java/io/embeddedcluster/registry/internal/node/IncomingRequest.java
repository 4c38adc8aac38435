package io.embeddedcluster.registry.internal.node;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.host.live.http.HttpHead;
import io.embeddedcluster.internal.host.live.http.HttpReader;
import io.embeddedcluster.internal.host.live.http.UrlQuery;
import io.embeddedcluster.internal.passage.WaitingBytes;
import io.embeddedcluster.registry.internal.api.Request;
import io.embeddedcluster.registry.internal.bridge.RegistryException;
import io.embeddedcluster.registry.internal.bridge.RegistryException.Code;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Collects the bytes of one HTTP request. Each method throws a {@link RegistryException} for a request that the registry refuses. */
final class IncomingRequest {

    /** The size of the body of a request to the registry. A larger body gets the HTTP status 413. */
    @Limit("Schema registry")
    static final int MOST_BODY_BYTES = 4 << 20;

    private static final Pattern MEDIA_TYPES =
            Pattern.compile("(?i)(application/(vnd\\.schemaregistry(\\.v1)?\\+json|json|octet-stream)\\s*(;.*)?)?");

    private final WaitingBytes body = new WaitingBytes();
    private final HttpReader reader = HttpReader.ofRequest(this::addToBody);
    private long bodyBytes;
    private boolean hasGotContinue;

    /** The rest of a body that is too large is dropped. Most clients read the refusal only after they have sent everything. */
    private void addToBody(ByteBuffer piece) {
        bodyBytes += piece.remaining();
        if (bodyBytes <= MOST_BODY_BYTES) {
            body.add(piece);
        }
    }

    /** Takes the bytes of this request, and returns its head if the request is complete. */
    Optional<HttpHead> read(WaitingBytes unread) {
        try {
            ByteBuffer unusedBytes = unread.take(reader.read(unread.waiting()));
        } catch (IllegalArgumentException malformed) {
            throw new RegistryException(Code.BAD_REQUEST, "Malformed request (expected: HTTP/1.1 without TLS)");
        }
        return reader.head().filter(any -> reader.isComplete());
    }

    /** {@return true once, if the client waits for the status 100 before it sends its body} */
    boolean takeNeedOfContinue() {
        boolean waits = !hasGotContinue
                && reader.head()
                        .filter(head -> head.header("expect").equalsIgnoreCase("100-continue"))
                        .isPresent();
        hasGotContinue |= waits;
        return waits;
    }

    Request decode(HttpHead head) {
        if (bodyBytes > MOST_BODY_BYTES) {
            throw new RegistryException(
                    Code.BODY_TOO_LARGE,
                    "The body has " + bodyBytes + " bytes (expected: at most " + MOST_BODY_BYTES + ")");
        }
        if (bodyBytes > 0 && !MEDIA_TYPES.matcher(head.header("content-type")).matches()) {
            throw new RegistryException(
                    Code.WRONG_MEDIA_TYPE,
                    "Content-Type: " + head.header("content-type") + " (expected: " + RegistryConnection.MEDIA_TYPE
                            + ")");
        }
        try {
            // Only a query has a plus for a space.
            List<String> path = Pattern.compile("/")
                    .splitAsStream(head.target().split("\\?", 2)[0])
                    .dropWhile(String::isEmpty)
                    .map(segment -> URLDecoder.decode(segment.replace("+", "%2B"), StandardCharsets.UTF_8))
                    .toList();
            return new Request(
                    head.method(),
                    path,
                    UrlQuery.of(head.target()),
                    StandardCharsets.UTF_8.newDecoder().decode(body.waiting()).toString());
        } catch (IllegalArgumentException | CharacterCodingException malformed) {
            throw new RegistryException(
                    Code.BAD_REQUEST,
                    "Malformed request " + head.target() + " (expected: valid escapes, and a body in UTF-8)");
        }
    }
}
