package io.embeddedcluster;

import io.embeddedcluster.internal.engine.DurationText;
import io.embeddedcluster.internal.engine.kafka.ClientTokens;
import java.time.Duration;
import java.util.Properties;

/**
 * The OAuth tokens with which clients log in by the mechanism OAUTHBEARER. They are JSON Web Tokens that the cluster signs. Brokers check
 * the signature, the expiry and the user. A login ends when its token expires, unless the client logs in again with a newer token.
 *
 * <p>Tokens have no scopes, and brokers accept no tokens of another issuer.
 *
 * <p>If {@code OAUTHBEARER} is the first mechanism in the broker config {@code sasl.enabled.mechanisms}, injected clients and Spring fetch
 * their tokens from the {@linkplain #url() token endpoint} of the cluster. So you need no identity provider.
 *
 * <p>For 30 seconds after the expiry of a token, a broker still accepts a login with this token, and then closes the connection. To get a
 * {@code SaslAuthenticationException} at once, set {@code sasl.oauthbearer.clock.skew.seconds=0} on the brokers.
 *
 * <p>Threading: any thread.
 */
public final class Tokens {

    private static final Duration SHORTEST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofDays(365);

    /** More than any clock skew that brokers usually allow. */
    private static final Duration EXPIRED_SINCE = Duration.ofDays(1);

    private final Cluster cluster;
    private final Users users;
    private final ClientTokens tokens;

    Tokens(Cluster cluster, Users users, ClientTokens tokens) {
        this.cluster = cluster;
        this.users = users;
        this.tokens = tokens;
    }

    /**
     * Returns the URL of the token endpoint, for {@code sasl.oauthbearer.token.endpoint.url}. It serves the grant
     * {@code client_credentials}: the client id is the name of a user, and the client secret is its password.
     *
     * <p>The clients that the testkit configures fetch their tokens with the testkit's own handler, which needs no further steps. To use
     * Kafka's {@code OAuthBearerLoginCallbackHandler} instead, take these steps:
     *
     * <ul>
     *   <li>Name the handler in {@code sasl.login.callback.handler.class}.
     *   <li>Add the dependency {@code jackson-databind}. From kafka-clients 4.1 on, also add {@code jose4j}.
     *   <li>From kafka-clients 4.0 on, set the system property {@code org.apache.kafka.sasl.oauthbearer.allowed.urls} to this URL.
     * </ul>
     */
    public String url() {
        return tokens.url();
    }

    /**
     * Changes the lifetime of the tokens that clients get from the {@link #url()}, and that {@link #issue(String)} returns. Tokens that
     * exist already keep their lifetime.
     *
     * @param lifetime from one second to 365 days; one hour at the start
     * @throws IllegalArgumentException if the lifetime is out of range
     */
    public void changeLifetime(Duration lifetime) {
        tokens.changeLifetime(checked(lifetime));
    }

    /**
     * Returns a token for a user.
     *
     * @throws IllegalArgumentException if there is no such user
     */
    public String issue(String user) {
        return issue(user, tokens.lifetime());
    }

    /**
     * Returns a token that expires after this time. A token knows only whole seconds, so it may live up to a second longer.
     *
     * @param lifetime from one second to 365 days
     * @throws IllegalArgumentException if there is no such user, or if the lifetime is out of range
     */
    public String issue(String user, Duration lifetime) {
        users.requireKnown(user);
        return tokens.issue(user, checked(lifetime));
    }

    /**
     * Returns a token that expired a day ago.
     *
     * @throws IllegalArgumentException if there is no such user
     */
    public String expired(String user) {
        users.requireKnown(user);
        return tokens.issue(user, EXPIRED_SINCE.negated());
    }

    /** Returns the properties with which a Kafka client finds the brokers, and always logs in with this token. */
    public Properties clientProperties(String token) {
        Properties properties = cluster.clientProperties();
        properties.putAll(tokens.clientSettings(token));
        return properties;
    }

    private static Duration checked(Duration lifetime) {
        if (lifetime.compareTo(SHORTEST) < 0 || lifetime.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException(
                    "lifetime: " + DurationText.of(lifetime) + " (expected: 1 second to 365 days)");
        }
        return lifetime;
    }
}
