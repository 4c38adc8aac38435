package io.embeddedcluster.internal.http;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.internal.host.Buffers;
import io.embeddedcluster.internal.host.live.http.HttpHead;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The parts of a request that its repeats share. Each part has a limited length.
 *
 * @param request the method, the path and the query
 * @param key all idempotency keys of a write; empty if it has no key
 * @param sender the headers that stay the same in each attempt, such as the login, the cookies and the tenant
 * @param contents the body
 * @spec https://datatracker.ietf.org/doc/draft-ietf-httpapi-idempotency-key-header/ The Idempotency-Key HTTP Header Field
 */
public record RequestIdentity(String request, Optional<String> key, String sender, String contents) {

    /**
     * The number of bytes of a request's body that the testkit's proxy searches for an idempotency key, to recognize a
     * repeated request. The proxy does not notice a key that comes later in the body.
     */
    @Limit("HTTP links")
    private static final int MOST_SEARCHED_BYTES = 1 << 20;

    // Reference http#idempotency-keys: The proxy looks for an idempotency key in the headers, in the query, and in [the
    // beginning of the body](limits.md#http-links). It recognizes a key by its name, which must end with `idempotency`
    // or `idempotence`, followed by `key`, `token` or `id`, as in `X-Idempotency-Key`.
    private static final String NAME_OF_KEY = "idempoten(?:cy|ce)[-_]?(?:key|token|id)";

    // Reference http#idempotency-keys: A query parameter or a field of the body counts as a key if its name ends with
    // `requestToken`, `clientToken`, `deduplicationId` or `dedupKey`.
    private static final String NAME_IN_FIELD = "(?:request|client)[-_]?token|dedup(?:lication|e)?[-_]?(?:key|id)";

    private static final String BEFORE_VALUE = "(?:\"\\s*+:\\s*+(?!null)\"?|[=>])";

    // Reference http#idempotency-keys: A field `requestId` counts as a key, but only if its value is a UUID. If two
    // requests have the same `requestId` but different bodies, they count as different requests.
    /** This field can also name a thing of the business, so only a generated value counts. As a header, it only traces a request. */
    private static final Pattern REQUEST_ID = Pattern.compile(
            "(?i)\\brequest[-_]?id" + BEFORE_VALUE + "(\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12})");

    /** Providers put their own words before the name, as in {@code X-Idempotency-Key}. */
    private static final Pattern KEY_IN_HEADER = Pattern.compile(".*" + NAME_OF_KEY);

    /** A field of JSON, of a form or of a query, or an element of XML. */
    private static final Pattern KEY_IN_FIELD =
            Pattern.compile("(?i)(?:" + NAME_OF_KEY + "|" + NAME_IN_FIELD + ")" + BEFORE_VALUE + "([^\"&<,}\\s]+)");

    /** The words in the names of headers and parameters that have a new value in each attempt. */
    private static final String OF_ATTEMPT =
            "trace|span|b3|baggage|request-?id|correlation|date|time|deadline|nonce|signature|retry|attempt";

    private static final Pattern HEADER_OF_ATTEMPT = Pattern.compile(OF_ATTEMPT);
    private static final Pattern PARAMETER_OF_ATTEMPT =
            Pattern.compile("(?i)(?:" + OF_ATTEMPT + "|boundary)\\w{0,16}=[^,;]*");

    /** A repeat often has another connection. */
    private static final Set<String> OF_CONNECTION = Set.of(
            "connection", "keep-alive", "upgrade", "http2-settings", "expect", "content-length", "transfer-encoding");

    /** A client draws a new boundary for each multipart body. */
    private static final Pattern BOUNDARY = Pattern.compile("(?i)boundary=\"?([^\";]+)");

    /** @param text of the body, as in {@link HttpCall#body} */
    static RequestIdentity of(HttpHead head, ByteBuffer body, String text) {
        Matcher boundary = BOUNDARY.matcher(head.header("content-type"));
        return new RequestIdentity(
                head.method() + " " + head.target(),
                HttpCall.SAFE.contains(head.method()) ? Optional.empty() : key(head, body, text),
                sender(head),
                boundary.find() ? BodyText.without(body, boundary.group(1)) : text);
    }

    // Reference http#idempotency-keys: The proxy recognizes only the usual names of idempotency keys, and cannot know
    // that a `POST` only reads. So if your client repeats a `POST` without a recognized key, the stub sees it twice. If
    // the real service tolerates this repeat, let your test allow it, as with WireMock's `moreThanOrExactly(1)`.
    private static Optional<String> key(HttpHead head, ByteBuffer body, String contents) {
        Stream<String> inHeaders = head.headers().entrySet().stream()
                .filter(header -> KEY_IN_HEADER.matcher(header.getKey()).matches())
                .map(Map.Entry::getValue);
        String fields = head.target() + " "
                + Buffers.latin1(body.slice(body.position(), Math.min(body.remaining(), MOST_SEARCHED_BYTES)));
        Stream<String> inFields = values(KEY_IN_FIELD, fields);
        // With another body, the same request id is another request, and no misuse of a key.
        Stream<String> ids = values(REQUEST_ID, fields).limit(1).map(id -> id + contents);
        List<String> named =
                Stream.concat(inHeaders, inFields).filter(key -> !key.isBlank()).toList();
        List<String> keys = named.isEmpty() ? ids.toList() : named;
        return keys.isEmpty() ? Optional.empty() : Optional.of(RecordText.of(String.join(" ", keys)));
    }

    /** {@return the first group of each match} The pattern runs only where a name can begin, because it is slow in a large body. */
    private static Stream<String> values(Pattern field, String fields) {
        Matcher matcher = field.matcher(fields).useTransparentBounds(true);
        Stream.Builder<String> values = Stream.builder();
        for (int index = 0; index < fields.length(); index++) {
            if (beginsName(fields, index)
                    && matcher.region(index, fields.length()).lookingAt()) {
                values.add(matcher.group(1));
                index = matcher.end() - 1;
            }
        }
        return values.build();
    }

    private static boolean beginsName(String fields, int index) {
        String word = switch (fields.charAt(index)) {
            case 'i', 'I' -> "idempoten";
            case 'r', 'R' -> "request";
            case 'c', 'C' -> "client";
            case 'd', 'D' -> "dedup";
            default -> "";
        };
        return !word.isEmpty() && fields.regionMatches(true, index, word, 0, word.length());
    }

    private static String sender(HttpHead head) {
        return RecordText.of(head.headers().entrySet().stream()
                .filter(header -> !OF_CONNECTION.contains(header.getKey())
                        && !HEADER_OF_ATTEMPT.matcher(header.getKey()).find())
                .map(header -> header.getKey() + ": "
                        + PARAMETER_OF_ATTEMPT.matcher(header.getValue()).replaceAll(""))
                .sorted()
                .collect(Collectors.joining("\n")));
    }

    // Reference http#repeated-requests: A request repeats an earlier request if both have the same method, path, query,
    // headers and body. The proxy ignores the headers that have a new value in each attempt: traces, request ids,
    // dates, signatures and counts of retries. If both requests have the same idempotency key, the proxy ignores all
    // other headers.
    /** {@return whether this request repeats another request} A key counts more than a login, which a client can renew between two attempts. */
    boolean repeats(RequestIdentity earlier) {
        return hasKeyOf(earlier)
                && contents.equals(earlier.contents)
                && (key.isPresent() || sender.equals(earlier.sender));
    }

    /** {@return whether this request has the key of an earlier request of its sender, but another body} */
    boolean reusesKeyOf(RequestIdentity earlier) {
        return key.isPresent()
                && hasKeyOf(earlier)
                && sender.equals(earlier.sender)
                && !contents.equals(earlier.contents);
    }

    private boolean hasKeyOf(RequestIdentity earlier) {
        return request.equals(earlier.request) && key.equals(earlier.key);
    }
}
