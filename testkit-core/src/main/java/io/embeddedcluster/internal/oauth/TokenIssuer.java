package io.embeddedcluster.internal.oauth;

import io.embeddedcluster.internal.engine.kafka.ClientTokens;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.host.live.HttpEndpoint;
import io.embeddedcluster.internal.kafka.login.JaasConfig;
import io.embeddedcluster.internal.kafka.login.SaslMechanism;
import io.embeddedcluster.internal.kafka.login.SignedTokens;
import io.embeddedcluster.internal.kafka.login.Users;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/**
 * Issues the access tokens of a cluster: to the test, and to clients over HTTP.
 *
 * <p>Threading: any thread.
 */
public final class TokenIssuer implements ClientTokens, AutoCloseable {

    /** Only a Kafka client may load this class, because it needs Kafka's classes. */
    private static final String LOGIN_HANDLER = "io.embeddedcluster.internal.oauth.TokenLoginHandler";

    private final SignedTokens tokens;
    private final HttpEndpoint endpoint;
    private volatile Duration lifetime = Duration.ofHours(1);

    /** Opens the port of the token endpoint. The journal gets the requests that the endpoint refuses. */
    public TokenIssuer(SignedTokens tokens, Users users, LiveNodes live) {
        this.tokens = tokens;
        this.endpoint = HttpEndpoint.open(
                new TokenRequests(this, users, live.journal()), problem -> live.defect("tokens", problem));
    }

    @Override
    public String issue(String user, Duration life) {
        Instant now = Instant.now();
        Instant expiry = now.plus(life);
        return tokens.sign(user, life.isNegative() ? expiry.plus(life) : now, expiry);
    }

    @Override
    public Duration lifetime() {
        return lifetime;
    }

    @Override
    public void changeLifetime(Duration next) {
        lifetime = next;
    }

    @Override
    public String url() {
        return "http://" + LiveNodes.ADDRESS + ":" + endpoint.port() + TokenRequests.PATH;
    }

    /** {@return the settings with which a Kafka client fetches its tokens from this issuer, in addition to its JAAS config} */
    public Map<String, String> endpointSettings() {
        return Map.of("sasl.login.callback.handler.class", LOGIN_HANDLER, "sasl.oauthbearer.token.endpoint.url", url());
    }

    @Override
    public Map<String, String> clientSettings(String token) {
        return Map.of(
                "sasl.mechanism", SaslMechanism.OAUTHBEARER.protocolName(),
                "sasl.login.callback.handler.class", LOGIN_HANDLER,
                "sasl.jaas.config", JaasConfig.ofToken(token));
    }

    @Override
    public void close() {
        endpoint.close();
    }
}
