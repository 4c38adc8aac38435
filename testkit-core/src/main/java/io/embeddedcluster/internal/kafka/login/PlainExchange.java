package io.embeddedcluster.internal.kafka.login;

import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The mechanism PLAIN: the client sends its name and password.
 *
 * @spec https://www.rfc-editor.org/rfc/rfc4616 RFC 4616: The PLAIN SASL Mechanism
 */
final class PlainExchange implements SaslExchange {

    private static final String SEPARATOR = "\0";
    private static final int PARTS = 3;

    private final Users users;
    private Optional<String> user = Optional.empty();

    PlainExchange(Users users) {
        this.users = users;
    }

    @Override
    public byte[] answer(byte[] token) throws LoginRefusedException {
        String[] parts = new String(token, StandardCharsets.UTF_8).split(SEPARATOR, PARTS + 1);
        if (parts.length != PARTS) {
            throw new LoginRefusedException(
                    "Invalid SASL/PLAIN response: expected " + PARTS + " tokens, got " + parts.length);
        }
        String name = parts[1];
        String password = parts[2];
        require(!name.isEmpty(), "username not specified");
        require(!password.isEmpty(), "password not specified");
        Optional<User> known = users.find(name);
        if (known.isEmpty() || !known.get().hasPassword(password)) {
            throw new LoginRefusedException(
                    "Authentication failed: Invalid username or password",
                    (known.isEmpty() ? "there is no user " : "wrong password for user ") + name);
        }
        require(
                parts[0].isEmpty() || parts[0].equals(name),
                "Client requested an authorization id that is different from username");
        user = Optional.of(name);
        return new byte[0];
    }

    private static void require(boolean condition, String refusal) throws LoginRefusedException {
        if (!condition) {
            throw new LoginRefusedException("Authentication failed: " + refusal);
        }
    }

    @Override
    public Optional<String> user() {
        return user;
    }
}
