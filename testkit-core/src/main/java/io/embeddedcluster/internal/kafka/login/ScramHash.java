package io.embeddedcluster.internal.kafka.login;

import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.MessageDigest;
import java.security.spec.InvalidKeySpecException;
import java.util.Optional;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The hash functions of SCRAM.
 *
 * @spec https://www.rfc-editor.org/rfc/rfc5802 RFC 5802: SCRAM
 * @spec https://www.rfc-editor.org/rfc/rfc7677 RFC 7677: SCRAM-SHA-256
 */
enum ScramHash {
    SHA_256(1, "SHA-256", "SHA256", 256),
    SHA_512(2, "SHA-512", "SHA512", 512);

    private final byte code;
    private final String digest;
    private final String suffix;
    private final int bits;

    ScramHash(int code, String digest, String suffix, int bits) {
        this.code = (byte) code;
        this.digest = digest;
        this.suffix = suffix;
        this.bits = bits;
    }

    /** Returns the hash function of the mechanism with this code in Kafka's protocol; empty if the code is unknown. */
    static Optional<ScramHash> of(byte code) {
        return Stream.of(values()).filter(each -> each.code == code).findFirst();
    }

    byte code() {
        return code;
    }

    /** The function H of RFC 5802. */
    byte[] hash(byte[] value) {
        try {
            return MessageDigest.getInstance(digest).digest(value);
        } catch (GeneralSecurityException e) {
            throw missing(e);
        }
    }

    /** The function HMAC of RFC 5802. */
    byte[] sign(byte[] key, byte[] text) {
        try {
            Mac mac = Mac.getInstance("Hmac" + suffix);
            mac.init(new SecretKeySpec(key, mac.getAlgorithm()));
            return mac.doFinal(text);
        } catch (InvalidKeyException e) {
            throw new IllegalArgumentException("a key of " + key.length + " bytes", e);
        } catch (GeneralSecurityException e) {
            throw missing(e);
        }
    }

    /** The function Hi of RFC 5802. */
    byte[] salt(String password, byte[] salt, int iterations) {
        try {
            return SecretKeyFactory.getInstance("PBKDF2WithHmac" + suffix)
                    .generateSecret(new PBEKeySpec(password.toCharArray(), salt, iterations, bits))
                    .getEncoded();
        } catch (InvalidKeySpecException e) {
            throw new IllegalArgumentException("a password that cannot be salted", e);
        } catch (GeneralSecurityException e) {
            throw missing(e);
        }
    }

    private static IllegalStateException missing(GeneralSecurityException e) {
        return new IllegalStateException("this JDK lacks an algorithm that every JDK must have", e);
    }
}
