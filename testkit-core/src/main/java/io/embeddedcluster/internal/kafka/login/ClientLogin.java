package io.embeddedcluster.internal.kafka.login;

import io.embeddedcluster.internal.host.Clock;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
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
 *
 * @spec https://kafka.apache.org/protocol.html#sasl_handshake Kafka protocol guide: SASL authentication sequence
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-368%3A+Allow+SASL+Connections+to+Periodically+Re-Authenticate KIP-368
 */
public final class ClientLogin {

    /** The principal of a client that does not log in. */
    public static final String ANONYMOUS = "ANONYMOUS";

    private final LoginRules rules;
    private final Clock clock;
    private final RandomGenerator random;
    private Phase phase;
    private @Nullable SaslMechanism mechanism;
    private @Nullable SaslExchange exchange;
    private boolean takesBareTokens;
    private boolean isOtherMechanism;
    private String user = ANONYMOUS;
    private long loggedInNanos;

    /** Begins before the first request of a connection. */
    public ClientLogin(LoginRules rules, Clock clock, RandomGenerator random) {
        this.rules = rules;
        this.clock = clock;
        this.random = random;
        phase = rules.mechanisms().isEmpty() ? Phase.LOGGED_IN : Phase.NEW;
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
                yield isOtherMechanism ? Verdict.CLOSE : Verdict.SERVE;
            }
            case LOGGED_IN -> isOver() && !isHandshake ? Verdict.CLOSE : Verdict.SERVE;
            case REFUSED -> Verdict.CLOSE;
        };
    }

    private boolean isOver() {
        return hasLifetime() && clock.nanos() - loggedInNanos > rules.lifetime().toNanos();
    }

    private boolean hasLifetime() {
        return !rules.lifetime().isZero();
    }

    /**
     * The client chooses a mechanism.
     *
     * @param withBareTokens whether the next tokens come without the header of a request, as after version 0 of SaslHandshake
     * @return NONE, or why the client cannot use it
     */
    public ErrorCode choose(String name, boolean withBareTokens) {
        boolean isRenewal = phase == Phase.LOGGED_IN;
        if (isRenewal && !hasLifetime()) {
            return ErrorCode.ILLEGAL_SASL_STATE;
        }
        Optional<SaslMechanism> chosen = rules.mechanism(name);
        if (chosen.isEmpty()) {
            phase = Phase.REFUSED;
            return ErrorCode.UNSUPPORTED_SASL_MECHANISM;
        }
        isOtherMechanism = isRenewal && chosen.get() != mechanism;
        mechanism = chosen.get();
        exchange = mechanism.begin(rules, random);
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
            return new LoginStep(answer, rules.lifetime());
        } catch (LoginRefusedException e) {
            phase = Phase.REFUSED;
            throw e.getMessage() != null
                    ? e
                    : new LoginRefusedException("Authentication failed during " + (isRenewed() ? "re-" : "")
                            + "authentication due to invalid credentials with SASL mechanism "
                            + chosen.protocolName());
        }
    }

    private void logIn(String proven) throws LoginRefusedException {
        if (isRenewed() && !proven.equals(user)) {
            throw new LoginRefusedException(
                    "Cannot change principals during re-authentication from User." + user + ": User." + proven);
        }
        user = proven;
        loggedInNanos = clock.nanos();
        exchange = null;
        phase = Phase.LOGGED_IN;
    }

    /** {@return whether the client had logged in before the login that it has begun} */
    private boolean isRenewed() {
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
        REFUSED
    }
}
