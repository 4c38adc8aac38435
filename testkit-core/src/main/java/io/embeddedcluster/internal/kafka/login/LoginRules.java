package io.embeddedcluster.internal.kafka.login;

import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a broker demands of its clients.
 *
 * @param users the users of the cluster
 * @param mechanisms the mechanisms that clients can choose; empty if clients need no login
 * @param lifetime how long a login counts; zero if it counts as long as the connection
 * @param refusalDelay how long a client waits until it learns that its login has failed
 * @param maxRequestBytes the largest request of a client that has not finished its login
 * @param acceptsRepeatedNonces whether a client may repeat its own nonce, against RFC 5802
 * @param tokens reads access tokens; null if no broker offers OAUTHBEARER
 * @param clockSkew how long after its expiry the broker still accepts an access token
 * @param credentials what the broker knows for SCRAM; null until a broker uses these rules
 */
public record LoginRules(
        Users users,
        List<SaslMechanism> mechanisms,
        Duration lifetime,
        Duration refusalDelay,
        int maxRequestBytes,
        boolean acceptsRepeatedNonces,
        @Nullable SignedTokens tokens,
        Duration clockSkew,
        @Nullable ScramStore credentials) {

    /** Clients need no login. */
    public static final LoginRules NONE = new LoginRules(
            new Users(Map.of()), List.of(), Duration.ZERO, Duration.ZERO, 0, false, null, Duration.ZERO, null);

    /** Copies the list. */
    public LoginRules {
        mechanisms = List.copyOf(mechanisms);
    }

    /** Returns the rules of a broker whose clients must log in as one of the users. */
    public static LoginRules of(Users users, @Nullable SignedTokens tokens, BrokerConfig config) {
        return new LoginRules(
                users,
                SaslMechanism.enabled(config),
                Duration.ofMillis(config.longValue("connections.max.reauth.ms")),
                Duration.ofMillis(config.intValue("connection.failed.authentication.delay.ms")),
                config.intValue("sasl.server.max.receive.size"),
                config.release().acceptsRepeatedNonces(),
                tokens,
                Duration.ofSeconds(config.intValue("sasl.oauthbearer.clock.skew.seconds")),
                null);
    }

    /** Returns these rules for the broker that has this store. */
    public LoginRules with(ScramStore store) {
        return new LoginRules(
                users,
                mechanisms,
                lifetime,
                refusalDelay,
                maxRequestBytes,
                acceptsRepeatedNonces,
                tokens,
                clockSkew,
                store);
    }

    Optional<ScramCredential> credential(String user, ScramHash hash) {
        return Objects.requireNonNull(credentials).credential(user, hash);
    }

    Optional<SaslMechanism> mechanism(String name) {
        return mechanisms.stream()
                .filter(enabled -> enabled.protocolName().equals(name))
                .findFirst();
    }
}
