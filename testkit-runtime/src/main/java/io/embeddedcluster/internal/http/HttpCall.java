package io.embeddedcluster.internal.http;

import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.Phrase;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.host.live.http.HttpHead;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * One whole request of a client.
 *
 * @param body as a text of a limited length, which differs for different bodies
 * @param bytes as the stub gets them
 * @param hasGotContinue whether the link itself has asked the client for the body
 * @spec https://www.rfc-editor.org/rfc/rfc9110#section-9.2 Common Method Properties
 */
public record HttpCall(HttpHead head, String body, RequestIdentity identity, ByteBuffer bytes, boolean hasGotContinue) {

    /** The methods that change nothing. */
    static final Set<String> SAFE = Set.of("GET", "HEAD", "OPTIONS", "TRACE");

    private static final Set<String> IDEMPOTENT_WRITES = Set.of("PUT", "DELETE");

    // Reference http#moments: The name of a moment has the HTTP method and the path, without the query. `#` replaces
    // each path segment that has a digit, so that requests with different ids share one name. A version such as `v1`
    // stays: `/v1/orders/o2/items` becomes `/v1/orders/#/items`.
    /** A segment with a digit, unless it is the version of an API. */
    private static final Pattern ID = Pattern.compile("(?<=/)(?!v\\d{1,2}(?:/|$))[^/\\d]*\\d[^/]*");

    /** The routes with which a test controls WireMock and MockServer. */
    private static final Pattern ADMIN = Pattern.compile("/(__admin|mockserver)(/.*)?");

    /** A request to a proxy has the whole URL. */
    private static final Pattern AROUND_PATH = Pattern.compile("^http://[^/]*|\\?.*");

    String method() {
        return head.method();
    }

    String path() {
        return AROUND_PATH.matcher(head.target()).replaceAll("");
    }

    private String route() {
        return route(path());
    }

    /** {@return a path with {@code #} in the place of its ids} */
    public static String route(String path) {
        return ID.matcher(path).replaceAll("#");
    }

    /** {@return a name such as <code>POST /orders/#/items</code>} */
    String moment() {
        return method() + " " + route();
    }

    Place endpoint() {
        return new Place(Place.Kind.ENDPOINT, method(), route());
    }

    EdgeRequest atEdge(String peer) {
        return new EdgeRequest(
                method(),
                peer,
                "",
                0,
                new TreeSet<>(Set.of(RequestSubject.phrase(route(), Phrase.about(route())))),
                false);
    }

    /** {@return what distinguishes this request from the other requests of its moment} */
    String value() {
        return head.target().equals(route()) ? body : (head.target() + " " + body).strip();
    }

    boolean isForAdmin() {
        return ADMIN.matcher(path()).matches();
    }

    // Reference http#moments: `GET`, `HEAD`, `OPTIONS` and `TRACE` are reads. An exploration disturbs the other
    // requests first.
    boolean isSafe() {
        return SAFE.contains(method());
    }

    /** {@return whether a real service does the work of this request only once, however often it comes} */
    boolean isIdempotent() {
        return isSafe()
                || IDEMPOTENT_WRITES.contains(method())
                || identity.key().isPresent();
    }
}
