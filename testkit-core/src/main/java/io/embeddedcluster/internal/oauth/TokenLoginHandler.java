package io.embeddedcluster.internal.oauth;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;

/**
 * Gives Kafka's Java client its tokens. It takes the same settings as Kafka's {@code OAuthBearerLoginCallbackHandler}, and fetches each
 * token from the token endpoint. With the JAAS option {@code token}, it always gives that token.
 *
 * <p>Kafka's own handler does not work without further steps: it needs libraries that kafka-clients does not bring, and since Kafka 4.0
 * a system property that lists the URL.
 *
 * <p>Only a Kafka client loads this class, by its name. The class uses Kafka's public API and no other class of the testkit, so the
 * client can have its own class loader.
 */
public final class TokenLoginHandler implements AuthenticateCallbackHandler {

    private static final int TIMEOUT_MILLIS = 30_000;

    private Map<String, ?> options = Map.of();
    private String url = "";

    /** Makes a handler without settings. */
    public TokenLoginHandler() {}

    @Override
    public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {
        options = entries.get(0).getOptions();
        url = String.valueOf(configs.get("sasl.oauthbearer.token.endpoint.url"));
    }

    @Override
    public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
        for (Callback callback : callbacks) {
            if (!(callback instanceof OAuthBearerTokenCallback wanted)) {
                throw new UnsupportedCallbackException(callback);
            }
            try {
                wanted.token(new Token(options.containsKey("token") ? option("token") : fetch()));
            } catch (IOException e) {
                // The client shows this description, but would hide the message of an exception.
                wanted.error("invalid_request", e.getMessage(), null);
            }
        }
    }

    private String option(String name) throws IOException {
        Object value = options.get(name);
        if (value == null) {
            throw new IOException("sasl.jaas.config has no " + name + " (expected: clientId and clientSecret)");
        }
        return value.toString();
    }

    private String fetch() throws IOException {
        String form = "grant_type=client_credentials&client_id="
                + URLEncoder.encode(option("clientId"), StandardCharsets.UTF_8) + "&client_secret="
                + URLEncoder.encode(option("clientSecret"), StandardCharsets.UTF_8);
        try {
            return json(post(form)).get("access_token").getAsString();
        } catch (IOException | RuntimeException e) {
            throw new IOException("no token from " + url + ": " + e.getMessage(), e);
        }
    }

    private byte[] post(String form) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
        try {
            connection.setConnectTimeout(TIMEOUT_MILLIS);
            connection.setReadTimeout(TIMEOUT_MILLIS);
            connection.setDoOutput(true);
            try (OutputStream out = connection.getOutputStream()) {
                out.write(form.getBytes(StandardCharsets.UTF_8));
            }
            if (connection.getResponseCode() == HttpURLConnection.HTTP_OK) {
                return connection.getInputStream().readAllBytes();
            }
            InputStream error = connection.getErrorStream();
            throw new IOException("status " + connection.getResponseCode()
                    + (error == null ? "" : " " + new String(error.readAllBytes(), StandardCharsets.UTF_8)));
        } finally {
            connection.disconnect();
        }
    }

    private static JsonObject json(byte[] text) {
        return JsonParser.parseString(new String(text, StandardCharsets.UTF_8)).getAsJsonObject();
    }

    @Override
    public void close() {}

    /** Not a record: the client keeps the old and the new token in a set, and removes the old one, also if both have the same text. */
    private static final class Token implements OAuthBearerToken {

        private final String value;
        private final String user;
        private final long issuedAtMillis;
        private final long expiryMillis;

        Token(String value) throws IOException {
            this.value = value;
            try {
                JsonObject claims = json(Base64.getUrlDecoder().decode(value.split("\\.", -1)[1]));
                user = claims.get("sub").getAsString();
                issuedAtMillis = claims.get("iat").getAsLong() * 1000;
                expiryMillis = claims.get("exp").getAsLong() * 1000;
            } catch (RuntimeException e) {
                throw new IOException("the token is malformed (expected: a JWT with the claims sub, iat and exp)", e);
            }
        }

        @Override
        public String value() {
            return value;
        }

        @Override
        public Set<String> scope() {
            return Set.of();
        }

        @Override
        public long lifetimeMs() {
            return expiryMillis;
        }

        @Override
        public String principalName() {
            return user;
        }

        @Override
        public Long startTimeMs() {
            return issuedAtMillis;
        }
    }
}
