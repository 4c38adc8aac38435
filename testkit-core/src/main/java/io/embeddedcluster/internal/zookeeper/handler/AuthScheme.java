package io.embeddedcluster.internal.zookeeper.handler;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The authentication schemes: how a client proves an identity, and which identities an ACL can name.
 *
 * @spec https://zookeeper.apache.org/doc/r3.9.4/zookeeperProgrammers.html#sc_BuiltinACLSchemes Builtin ACL Schemes
 */
enum AuthScheme {
    /** A user name and a password. The ACL has a hash of the password. */
    DIGEST("digest") {
        @Override
        @Nullable
        AuthId authenticate(byte @Nullable [] proof, String address) {
            if (proof == null) {
                return null;
            }
            String text = new String(proof, StandardCharsets.UTF_8);
            // observed: 3.9.6 hashes the decoded text, in which invalid bytes are replaced
            String hash = Base64.getEncoder().encodeToString(sha1(text.getBytes(StandardCharsets.UTF_8)));
            return new AuthId(name, text.split(":", 2)[0] + ":" + hash);
        }

        @Override
        boolean isValid(String id) {
            return id.split(":").length == 2;
        }

        @Override
        boolean matches(String id, String expression) {
            return id.equals(expression);
        }

        @Override
        boolean isAuthenticated() {
            return true;
        }
    },
    /** The address of the client, or the first bits of it. */
    IP("ip") {
        @Override
        AuthId authenticate(byte @Nullable [] proof, String address) {
            return new AuthId(name, address);
        }

        @Override
        boolean isValid(String id) {
            return IpPattern.parse(id) != null;
        }

        @Override
        boolean matches(String id, String expression) {
            IpPattern pattern = IpPattern.parse(expression);
            return pattern != null && pattern.matches(id);
        }

        @Override
        boolean isAuthenticated() {
            return false;
        }
    },
    /** A user who has logged in through SASL. */
    SASL("sasl") {
        @Override
        @Nullable
        AuthId authenticate(byte @Nullable [] proof, String address) {
            return null;
        }

        // As in ZooKeeper, the id is a Kerberos principal or a name without a realm.
        @Override
        boolean isValid(String id) {
            return !id.contains("@") || PRINCIPAL.matcher(id).matches();
        }

        @Override
        boolean matches(String id, String expression) {
            return id.equals(SUPER_USER) || id.equals(expression);
        }

        @Override
        boolean isAuthenticated() {
            return true;
        }
    };

    private static final Pattern PRINCIPAL = Pattern.compile("[^/@]*(/[^/@]*)?@[^/@]*");

    /** A SASL client with this name has the permissions of all SASL users. */
    private static final String SUPER_USER = "super";

    final String name;

    AuthScheme(String name) {
        this.name = name;
    }

    /** {@return the identity that the credentials prove, or null if they are wrong} */
    abstract @Nullable AuthId authenticate(byte @Nullable [] proof, String address);

    /** {@return whether an ACL may have that id} */
    abstract boolean isValid(String id);

    /** {@return whether an ACL entry with {@code expression} applies to the client's id} */
    abstract boolean matches(String id, String expression);

    /** {@return whether {@code auth} in an ACL includes the client's ids of this scheme} */
    abstract boolean isAuthenticated();

    static @Nullable AuthScheme of(@Nullable String name) {
        for (AuthScheme scheme : values()) {
            if (scheme.name.equals(name)) {
                return scheme;
            }
        }
        return null;
    }

    private static byte[] sha1(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-1").digest(bytes);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-1", e);
        }
    }
}
