package io.embeddedcluster.internal.oauth;

import com.google.gson.JsonObject;
import io.embeddedcluster.internal.engine.kafka.ClientTokens;
import io.embeddedcluster.internal.host.live.HttpEndpoint;
import io.embeddedcluster.internal.host.live.HttpEndpoint.Request;
import io.embeddedcluster.internal.host.live.HttpEndpoint.Response;
import io.embeddedcluster.internal.journal.EventJournal;
import io.embeddedcluster.internal.kafka.login.Users;
import java.net.HttpURLConnection;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The token endpoint. The name of a user is its client id, and the password is its client secret.
 *
 * <p>Not modelled: other grants than client credentials, and scopes.
 *
 * @spec https://www.rfc-editor.org/rfc/rfc6749#section-4.4 RFC 6749, section 4.4: Client Credentials Grant
 */
final class TokenRequests implements HttpEndpoint.Handler {

    static final String PATH = "/token";

    private static final String BASIC = "Basic ";
    private static final String GRANT = "client_credentials";

    private final ClientTokens tokens;
    private final Users users;
    private final EventJournal journal;

    TokenRequests(ClientTokens tokens, Users users, EventJournal journal) {
        this.tokens = tokens;
        this.users = users;
        this.journal = journal;
    }

    private record Client(String id, String secret) {}

    @Override
    public Response answer(Request request) {
        if (!request.method().equals("POST") || !request.path().equals(PATH)) {
            return badRequest(
                    "invalid_request", request.method() + " " + request.path() + " (expected: POST " + PATH + ")");
        }
        Map<String, String> form = form(request.body());
        String grant = form.getOrDefault("grant_type", "");
        if (!grant.equals(GRANT)) {
            return badRequest("unsupported_grant_type", "grant_type: " + grant + " (expected: " + GRANT + ")");
        }
        Optional<Client> client = request.authorization().isEmpty() ? inForm(form) : inHeader(request.authorization());
        return client.map(this::answer)
                .orElseGet(
                        () -> unauthorized(
                                "the request names no client (expected: Basic authentication, or client_id and client_secret)"));
    }

    private Response answer(Client client) {
        Optional<String> password = users.password(client.id());
        if (password.isEmpty()) {
            return unauthorized("there is no user " + client.id());
        }
        if (!password.get().equals(client.secret())) {
            return unauthorized("wrong password for user " + client.id());
        }
        Duration lifetime = tokens.lifetime();
        JsonObject json = new JsonObject();
        json.addProperty("access_token", tokens.issue(client.id(), lifetime));
        json.addProperty("token_type", "Bearer");
        json.addProperty("expires_in", lifetime.toSeconds());
        return new Response(HttpURLConnection.HTTP_OK, Optional.of(json.toString()));
    }

    private static Map<String, String> form(String body) {
        Map<String, String> form = new LinkedHashMap<>();
        for (String field : body.split("&", -1)) {
            String[] parts = field.split("=", 2);
            form.put(decoded(parts[0]), parts.length == 2 ? decoded(parts[1]) : "");
        }
        return form;
    }

    private static Optional<Client> inForm(Map<String, String> form) {
        return Optional.ofNullable(form.get("client_id"))
                .map(id -> new Client(id, form.getOrDefault("client_secret", "")));
    }

    /** RFC 6749, section 2.3.1, wants id and secret URL-encoded. By default, Kafka's client does not encode them. So both forms count. */
    private Optional<Client> inHeader(String header) {
        if (!header.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
            return Optional.empty();
        }
        String[] parts;
        try {
            byte[] credentials = Base64.getDecoder().decode(header.substring(BASIC.length()));
            parts = new String(credentials, StandardCharsets.UTF_8).split(":", 2);
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
        if (parts.length < 2) {
            return Optional.empty();
        }
        boolean isRightAsSent = users.password(parts[0]).equals(Optional.of(parts[1]));
        return Optional.of(
                isRightAsSent ? new Client(parts[0], parts[1]) : new Client(decoded(parts[0]), decoded(parts[1])));
    }

    private static String decoded(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException notEncoded) {
            return text;
        }
    }

    private Response badRequest(String error, String reason) {
        return refusal(HttpURLConnection.HTTP_BAD_REQUEST, error, reason);
    }

    private Response unauthorized(String reason) {
        return refusal(HttpURLConnection.HTTP_UNAUTHORIZED, "invalid_client", reason);
    }

    // RFC 6749, section 5.2
    private Response refusal(int status, String error, String reason) {
        journal.record("cluster", "token-not-issued", "reason=" + reason);
        JsonObject json = new JsonObject();
        json.addProperty("error", error);
        json.addProperty("error_description", reason);
        return new Response(status, Optional.of(json.toString()));
    }
}
