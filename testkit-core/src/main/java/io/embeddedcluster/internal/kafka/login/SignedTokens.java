package io.embeddedcluster.internal.kafka.login;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;

/**
 * Signs and reads the access tokens of one cluster. They are JSON Web Tokens with an HMAC, because the issuer and the brokers share a JVM.
 *
 * <p>Threading: any thread.
 *
 * @spec https://www.rfc-editor.org/rfc/rfc7519 RFC 7519: JSON Web Token
 */
public final class SignedTokens {

    /** The length of a key. */
    public static final int KEY_BYTES = 32;

    private static final String HEADER = encoded("{\"alg\":\"HS256\",\"typ\":\"JWT\"}");
    private static final int PARTS = 3;

    private final byte[] key;

    /** Uses a key of {@link #KEY_BYTES}. */
    public SignedTokens(byte[] key) {
        this.key = key.clone();
    }

    /** What a token says. */
    record Claims(String user, Instant expiry) {}

    /** Returns a token. Its times are whole seconds, so it expires up to a second later than asked. */
    public String sign(String user, Instant issuedAt, Instant expiry) {
        JsonObject claims = new JsonObject();
        claims.addProperty("iss", "embedded-cluster");
        claims.addProperty("aud", "kafka");
        claims.addProperty("sub", user);
        claims.addProperty("iat", issuedAt.getEpochSecond());
        claims.addProperty("exp", expiry.getEpochSecond() + Integer.signum(expiry.getNano()));
        String content = HEADER + "." + encoded(claims.toString());
        return content + "." + signature(content);
    }

    /**
     * Returns the claims of a token, also if it has expired.
     *
     * @throws IllegalArgumentException if {@link #sign} has not made the token with this key; the message says what is wrong
     */
    Claims read(String token) {
        String[] parts = token.split("\\.", PARTS + 1);
        if (parts.length != PARTS) {
            throw new IllegalArgumentException("the token is not a JWT (expected: three parts with dots between them)");
        }
        if (parts[2].isEmpty()) {
            throw new IllegalArgumentException("the token has no signature (expected: a token of this cluster)");
        }
        if (!parts[2].equals(signature(parts[0] + "." + parts[1]))) {
            throw new IllegalArgumentException(
                    "the signature of the token is wrong (expected: an unchanged token of this cluster)");
        }
        JsonObject claims = JsonParser.parseString(
                        new String(Base64.getUrlDecoder().decode(parts[1]), StandardCharsets.UTF_8))
                .getAsJsonObject();
        return new Claims(
                claims.get("sub").getAsString(),
                Instant.ofEpochSecond(claims.get("exp").getAsLong()));
    }

    private String signature(String content) {
        return encoded(ScramHash.SHA_256.sign(key, content.getBytes(StandardCharsets.UTF_8)));
    }

    private static String encoded(String text) {
        return encoded(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String encoded(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
