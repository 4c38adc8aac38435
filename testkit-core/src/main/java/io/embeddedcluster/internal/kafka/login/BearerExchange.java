package io.embeddedcluster.internal.kafka.login;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.login.SignedTokens.Claims;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

// Reference kafka#security-and-quotas: An OAUTHBEARER login succeeds only if the cluster itself has issued the token,
// and the token's user exists.
/**
 * The mechanism OAUTHBEARER: the client sends an access token that the cluster has signed.
 *
 * <p>If the token is not valid, the broker sends an error as its challenge. The login fails when the client confirms the error. The error
 * gives no reason, so the reason goes into the journal.
 *
 * @spec https://www.rfc-editor.org/rfc/rfc7628#section-3.2 RFC 7628, section 3.2: Server's Response
 */
final class BearerExchange implements SaslExchange {

    private static final String INVALID_TOKEN = "{\"status\":\"invalid_token\"}";

    private final LoginRules rules;
    private final Host host;
    private boolean hasSentError;
    private Optional<Claims> accepted = Optional.empty();

    BearerExchange(LoginRules rules, Host host) {
        this.rules = rules;
        this.host = host;
    }

    @Override
    public byte[] answer(byte[] token) throws LoginRefusedException {
        String text = new String(token, StandardCharsets.UTF_8);
        if (hasSentError && text.equals(BearerMessage.SEPARATOR)) {
            throw new LoginRefusedException(INVALID_TOKEN);
        }
        BearerMessage message = BearerMessage.parse(text);
        Claims claims;
        try {
            claims = validClaims(message.accessToken());
        } catch (IllegalArgumentException e) {
            host.journal().record("token-refused", "reason=" + e.getMessage());
            hasSentError = true;
            return INVALID_TOKEN.getBytes(StandardCharsets.UTF_8);
        }
        if (!message.authorizationId().isEmpty() && !message.authorizationId().equals(claims.user())) {
            throw new LoginRefusedException("Authentication failed: Client requested an authorization id ("
                    + message.authorizationId() + ") that is different from the token's principal name ("
                    + claims.user() + ")");
        }
        accepted = Optional.of(claims);
        return new byte[0];
    }

    private Claims validClaims(String accessToken) {
        Claims claims = Objects.requireNonNull(rules.tokens()).read(accessToken);
        Instant now = Instant.ofEpochMilli(host.clock().wallMillis());
        if (!now.isBefore(claims.expiry().plus(rules.clockSkew()))) {
            throw new IllegalArgumentException("the token of user " + claims.user() + " expired at " + claims.expiry()
                    + ", and the broker's time is " + now);
        }
        if (rules.users().find(claims.user()).isEmpty()) {
            throw new IllegalArgumentException("the token is for user " + claims.user() + ", who has been removed");
        }
        return claims;
    }

    @Override
    public Optional<String> user() {
        return accepted.map(Claims::user);
    }

    @Override
    public Optional<Instant> expiry() {
        return accepted.map(Claims::expiry);
    }
}
