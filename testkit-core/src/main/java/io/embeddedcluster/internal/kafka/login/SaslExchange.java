package io.embeddedcluster.internal.kafka.login;

import java.time.Instant;
import java.util.Optional;

/** The broker's side of one exchange of tokens, which proves who the client is. */
interface SaslExchange {

    /**
     * Takes the next token of the client, and returns the next token of the broker.
     *
     * @throws LoginRefusedException if the token is not valid, or proves nothing
     */
    byte[] answer(byte[] token) throws LoginRefusedException;

    /** {@return the name of the user; empty if the exchange is not complete} */
    Optional<String> user();

    /** {@return when the client's proof expires; empty if it never does, or if the exchange is not complete} */
    default Optional<Instant> expiry() {
        return Optional.empty();
    }
}
