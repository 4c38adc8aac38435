package io.embeddedcluster.rabbitmq.internal.topology;

import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import io.embeddedcluster.rabbitmq.internal.wire.FieldWriter;
import io.embeddedcluster.rabbitmq.internal.wire.Text;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;

/**
 * A user with the salted hash of a password.
 *
 * @param passwordHash in Base64, as RabbitMQ exports it; empty if the user cannot log in
 * @param algorithm as the JDK names it, such as {@code SHA-256}
 * @spec https://www.rabbitmq.com/docs/passwords#computing-password-hash Computing password hashes
 */
public record User(String name, String passwordHash, String algorithm, List<String> tags) {

    /** The algorithm for a new password. */
    public static final String DEFAULT_ALGORITHM = "SHA-256";

    private static final int SALT_BYTES = 4;

    /** {@return a user with this password} A test has no secrets, so the salt follows from the name. */
    public static User withPassword(String name, String password, List<String> tags) {
        byte[] salt = ByteBuffer.allocate(SALT_BYTES).putInt(name.hashCode()).array();
        return new User(name, hash(DEFAULT_ALGORITHM, salt, password), DEFAULT_ALGORITHM, List.copyOf(tags));
    }

    /** {@return whether this is the password of the user} RabbitMQ never accepts an empty password. */
    public boolean hasPassword(String password) {
        byte[] known = Base64.getDecoder().decode(passwordHash);
        return !password.isEmpty()
                && known.length > SALT_BYTES
                && hash(algorithm, Arrays.copyOf(known, SALT_BYTES), password).equals(passwordHash);
    }

    private static String hash(String algorithm, byte[] salt, String password) {
        try {
            MessageDigest digest = MessageDigest.getInstance(algorithm);
            digest.update(salt);
            byte[] hash = digest.digest(Text.bytes(password));
            return Base64.getEncoder()
                    .encodeToString(ByteBuffer.allocate(salt.length + hash.length)
                            .put(salt)
                            .put(hash)
                            .array());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JDK has no " + algorithm, e);
        }
    }

    static User read(FieldReader in) {
        return new User(in.longText(), in.longText(), in.shortText(), in.list(FieldReader::longText));
    }

    void write(FieldWriter out) {
        out.longText(name).longText(passwordHash).shortText(algorithm).list(tags, (tag, each) -> each.longText(tag));
    }
}
