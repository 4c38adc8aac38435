package io.embeddedcluster.internal.kafka.login;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The login of the client on one connection. It decides which requests the broker serves.
 *
 * <pre>
 *  NEW --ApiVersions--&gt; VERSIONS_KNOWN --SaslHandshake--&gt; MECHANISM_CHOSEN --last token--&gt; LOGGED_IN
 *   +---------------------SaslHandshake-----------------------^  ^------SaslHandshake------+
 * </pre>
 *
 * <p>If a login has a lifetime, the client must log in again before the end of it, on the same connection and as the same user.
 * The lifetime ends after {@code connections.max.reauth.ms}, or earlier when the client's access token expires.
 *
 * @spec https://kafka.apache.org/protocol.html#sasl_handshake Kafka protocol guide: SASL authentication sequence
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-368%3A+Allow+SASL+Connections+to+Periodically+Re-Authenticate KIP-368
 */
public final class ClientLogin {

    /** The principal of a client that does not log in. */
    public static final String ANONYMOUS = "ANONYMOUS";

    /** Kafka lets a client log in again only once in this time. */
    private static final long RENEWAL_INTERVAL_MILLIS = 1000;

    private final LoginRules rules;
    private final Host host;
    private final RandomGenerator random;
    private Phase phase;
    private @Nullable SaslMechanism mechanism;
    private @Nullable SaslExchange exchange;
    private boolean takesBareTokens;
    private String user = ANONYMOUS;
    private OptionalLong endNanos = OptionalLong.empty();
    private OptionalLong renewalWallMillis = OptionalLong.empty();

    /** Begins before the first request of a connection. */
    public ClientLogin(LoginRules rules, Host host, RandomGenerator random) {
        this.rules = rules;
        this.host = host;
        this.random = random;
        phase = rules.mechanisms().isEmpty() ? Phase.LOGGED_IN : Phase.NEW;
    }

    /**
     * The client has shown a TLS certificate with this name. The certificate names the user only if the client does not log in by SASL.
     *
     * @throws LoginRefusedException if no rule gives this name a principal
     */
    public void takeCertificate(String name, PrincipalRules principals) throws LoginRefusedException {
        if (rules.mechanisms().isEmpty()) {
            user = principals
                    .apply(name)
                    .orElseThrow(() -> new LoginRefusedException(
                            "no rule of ssl.principal.mapping.rules matches the certificate of the client, " + name));
        }
    }

    /**
     * The client sends a request.
     *
     * @param isVersionServed whether the broker serves the request in this version
     */
    public Verdict onRequest(ApiKey api, boolean isVersionServed) {
        boolean isHandshake = api == ApiKey.SASL_HANDSHAKE;
        return switch (phase) {
            case NEW -> {
                boolean asksVersions = api == ApiKey.API_VERSIONS;
                if (asksVersions && isVersionServed) {
                    phase = Phase.VERSIONS_KNOWN;
                }
                yield asksVersions || isHandshake ? Verdict.SERVE : Verdict.CLOSE;
            }
            case VERSIONS_KNOWN -> isHandshake ? Verdict.SERVE : Verdict.CLOSE;
            case MECHANISM_CHOSEN -> {
                if (api != ApiKey.SASL_AUTHENTICATE) {
                    phase = Phase.REFUSED;
                    yield Verdict.REFUSE;
                }
                yield Verdict.SERVE;
            }
            case LOGGED_IN -> isOver() && !(isHandshake && mayRenew()) ? Verdict.CLOSE : Verdict.SERVE;
            case OTHER_MECHANISM, REFUSED -> Verdict.CLOSE;
        };
    }

    /** {@return for the journal, why the verdict on a request is {@link Verdict#CLOSE}} */
    public String closeReason(ApiKey api) {
        return switch (phase) {
            case LOGGED_IN -> api + " after the login of user " + user + " has expired";
            case OTHER_MECHANISM -> "user " + user + " tried to log in again with another mechanism";
            default -> api + " without a valid login";
        };
    }

    private boolean isOver() {
        return endNanos.isPresent() && host.clock().nanos() - endNanos.getAsLong() >= 0;
    }

    /** Uses the wall clock, as the client does. In cluster time, a stall of the JVM would make a punctual client seem too early. */
    private boolean mayRenew() {
        return endNanos.isPresent()
                && (renewalWallMillis.isEmpty()
                        || Math.abs(host.clock().wallMillis() - renewalWallMillis.getAsLong())
                                >= RENEWAL_INTERVAL_MILLIS);
    }

    /**
     * The client chooses a mechanism.
     *
     * @param withBareTokens whether the next tokens come without the header of a request, as after version 0 of SaslHandshake
     * @return NONE, or why the client cannot use it
     */
    public ErrorCode choose(String name, boolean withBareTokens) {
        boolean isRenewal = phase == Phase.LOGGED_IN;
        if (isRenewal) {
            if (!mayRenew()) {
                return ErrorCode.ILLEGAL_SASL_STATE;
            }
            renewalWallMillis = OptionalLong.of(host.clock().wallMillis());
        }
        Optional<SaslMechanism> chosen = rules.mechanism(name);
        if (chosen.isEmpty()) {
            phase = Phase.REFUSED;
            return ErrorCode.UNSUPPORTED_SASL_MECHANISM;
        }
        if (isRenewal && chosen.get() != mechanism) {
            // observed: 4.4 accepts the handshake, and closes the connection at the next message
            phase = Phase.OTHER_MECHANISM;
            return ErrorCode.NONE;
        }
        mechanism = chosen.get();
        exchange = mechanism.begin(rules, host, random);
        takesBareTokens = withBareTokens;
        phase = Phase.MECHANISM_CHOSEN;
        return ErrorCode.NONE;
    }

    /** {@return the names of the mechanisms that clients can choose} */
    public List<String> mechanisms() {
        return rules.mechanisms().stream().map(SaslMechanism::protocolName).toList();
    }

    /** {@return whether the next message is a token} */
    public boolean expectsToken() {
        return phase == Phase.MECHANISM_CHOSEN;
    }

    /** {@return whether the next message is a token without the header of a request} */
    public boolean expectsBareToken() {
        return expectsToken() && takesBareTokens;
    }

    /**
     * Takes a token of the client.
     *
     * @throws LoginRefusedException if the login has failed
     */
    public LoginStep take(byte[] token) throws LoginRefusedException {
        SaslExchange present = exchange;
        SaslMechanism chosen = mechanism;
        if (present == null || chosen == null) {
            throw new IllegalStateException("the client has chosen no mechanism");
        }
        try {
            byte[] answer = present.answer(token);
            if (present.user().isEmpty()) {
                return new LoginStep(answer, Duration.ZERO);
            }
            logIn(present.user().get());
            Optional<Duration> lifetime = lifetime(present.expiry());
            lifetime.ifPresent(time -> endNanos = OptionalLong.of(host.clock().nanos() + time.toNanos()));
            return new LoginStep(answer, lifetime.orElse(Duration.ZERO));
        } catch (LoginRefusedException e) {
            phase = Phase.REFUSED;
            throw e.orElse("Authentication failed during " + (isRenewed() ? "re-" : "")
                    + "authentication due to invalid credentials with SASL mechanism " + chosen.protocolName());
        }
    }

    /**
     * Returns how long a login counts from now; empty if it counts as long as the connection. The time is zero for a token that has expired
     * within the allowed clock skew. As in Kafka, such a login succeeds, and the next request closes the connection.
     */
    private Optional<Duration> lifetime(Optional<Instant> expiry) {
        Optional<Duration> configured = Optional.of(rules.lifetime()).filter(time -> !time.isZero());
        if (expiry.isEmpty()) {
            return configured;
        }
        Duration rest = Duration.ofMillis(
                Math.max(0, expiry.get().toEpochMilli() - host.clock().wallMillis()));
        return Optional.of(configured.filter(time -> time.compareTo(rest) < 0).orElse(rest));
    }

    private void logIn(String proven) throws LoginRefusedException {
        if (isRenewed() && !proven.equals(user)) {
            throw new LoginRefusedException(
                    "Cannot change principals during re-authentication from User." + user + ": User." + proven);
        }
        user = proven;
        exchange = null;
        phase = Phase.LOGGED_IN;
    }

    /** {@return whether the client had logged in before the login that it has begun} */
    public boolean isRenewed() {
        return !user.equals(ANONYMOUS);
    }

    /** {@return whether the login is complete, or the broker demands no login} */
    public boolean isLoggedIn() {
        return phase == Phase.LOGGED_IN;
    }

    /** {@return the user that has logged in on this connection; {@link #ANONYMOUS} if there is none} */
    public String user() {
        return user;
    }

    /** {@return the largest request of a client that has not finished its login, in bytes} */
    public int maxRequestBytes() {
        return rules.maxRequestBytes();
    }

    /** {@return how long a client waits until it learns that its login has failed} */
    public Duration refusalDelay() {
        return rules.refusalDelay();
    }

    /** What the broker does with a request. */
    public enum Verdict {
        /** It serves the request. */
        SERVE,
        /** It answers with an error, and closes the connection. */
        REFUSE,
        /** It closes the connection without an answer. */
        CLOSE
    }

    private enum Phase {
        NEW,
        VERSIONS_KNOWN,
        MECHANISM_CHOSEN,
        LOGGED_IN,
        OTHER_MECHANISM,
        REFUSED
    }
}
