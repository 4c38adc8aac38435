package io.embeddedcluster.internal.kafka.login;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * What a server stores about a user for SCRAM. The password cannot be computed from it.
 *
 * @param iterations how often the password was hashed
 * @spec https://www.rfc-editor.org/rfc/rfc5802#section-3 RFC 5802, section 3: SCRAM Algorithm Overview
 */
@SuppressWarnings("ArrayRecordComponent") // nobody compares credentials
record ScramCredential(byte[] salt, int iterations, byte[] storedKey, byte[] serverKey) {

    /** The fewest that Kafka accepts. */
    static final int ITERATIONS = 4_096;

    private static final int SALT_BYTES = 16;

    /** The salt follows from the name, so that each broker has the same one. */
    static ScramCredential of(String user, String password, ScramHash hash) {
        byte[] salt = Arrays.copyOf(hash.hash(user.getBytes(StandardCharsets.UTF_8)), SALT_BYTES);
        return ofSalted(salt, ITERATIONS, hash.salt(password, salt, ITERATIONS), hash);
    }

    static ScramCredential ofSalted(byte[] salt, int iterations, byte[] salted, ScramHash hash) {
        return new ScramCredential(
                salt,
                iterations,
                hash.hash(hash.sign(salted, "Client Key".getBytes(StandardCharsets.UTF_8))),
                hash.sign(salted, "Server Key".getBytes(StandardCharsets.UTF_8)));
    }
}
