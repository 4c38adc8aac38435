package io.embeddedcluster.internal.kafka.login;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The mechanisms SCRAM-SHA-256 and SCRAM-SHA-512: client and broker prove to each other that they know the password, without sending it.
 * The client sends two tokens. Channel binding is not supported, as in Kafka.
 *
 * @spec https://www.rfc-editor.org/rfc/rfc5802#section-5 RFC 5802, section 5: SCRAM Authentication Exchange
 */
final class ScramExchange implements SaslExchange {

    /** As in Kafka, a name has only characters of ASCII. A comma and an equals sign must be escaped. */
    private static final String NAME = "(?:[\\x01-\\x7F&&[^=,]]|=2C|=3D)++";

    private static final String NONCE = "[\\x21-\\x7E&&[^,]]+";
    private static final String EXTENSION = ",[A-Za-z]+=[\\x01-\\x7F&&[^,]]+";
    private static final Pattern FIRST = Pattern.compile("(?<header>n,(a=(?<authorization>" + NAME
            + "))?,)(?<bare>n=(?<user>" + NAME + "),r=(?<nonce>" + NONCE + ")(?<extensions>(?:" + EXTENSION + ")*+))");
    private static final Pattern DELEGATION_TOKEN = Pattern.compile(",tokenauth=(?i:true)(,|$)");
    private static final Pattern FINAL = Pattern.compile("(?<unproven>c=(?<header>[^,]+),r=(?<nonce>" + NONCE
            + ")(?:(?!,p=)" + EXTENSION + ")*+),p=(?<proof>[^,]+)");

    private final LoginRules rules;
    private final ScramHash hash;
    private final String serverNonce;
    private @Nullable Opening opening;
    private Optional<String> user = Optional.empty();

    /** @param serverNonce a random text without commas, which no other exchange has */
    ScramExchange(LoginRules rules, ScramHash hash, String serverNonce) {
        this.rules = rules;
        this.hash = hash;
        this.serverNonce = serverNonce;
    }

    /** What both sides have said before the client's proof. */
    private record Opening(String user, ScramCredential credential, String header, String nonce, String messages) {}

    @Override
    public byte[] answer(byte[] token) throws LoginRefusedException {
        String message = new String(token, StandardCharsets.UTF_8);
        Opening begun = opening;
        String answer = begun == null ? begin(message) : finish(begun, message);
        return answer.getBytes(StandardCharsets.UTF_8);
    }

    private String begin(String message) throws LoginRefusedException {
        Matcher first = matched(FIRST, message);
        String name = decoded(first.group("user"));
        String authorization = first.group("authorization");
        if (DELEGATION_TOKEN.matcher(first.group("extensions")).find()) {
            throw LoginRefusedException.because("the cluster has no delegation tokens");
        }
        ScramCredential credential = rules.credential(name, hash)
                .orElseThrow(() -> LoginRefusedException.because("this mechanism has no user " + name));
        if (authorization != null && !decoded(authorization).equals(name)) {
            throw new LoginRefusedException(
                    "Authentication failed: Client requested an authorization id that is different from username");
        }
        String nonce = first.group("nonce") + serverNonce;
        String answer = "r=" + nonce + ",s=" + Base64.getEncoder().encodeToString(credential.salt()) + ",i="
                + credential.iterations();
        opening = new Opening(name, credential, first.group("header"), nonce, first.group("bare") + "," + answer);
        return answer;
    }

    private String finish(Opening begun, String message) throws LoginRefusedException {
        Matcher last = matched(FINAL, message);
        byte[] header = begun.header.getBytes(StandardCharsets.UTF_8);
        if (!isExpected(last.group("nonce"), begun.nonce)
                || !MessageDigest.isEqual(decodedBytes(last.group("header")), header)) {
            throw LoginRefusedException.because("the client has not repeated the nonce and the header exactly");
        }
        byte[] messages = (begun.messages + "," + last.group("unproven")).getBytes(StandardCharsets.UTF_8);
        byte[] clientKey = xor(decodedBytes(last.group("proof")), hash.sign(begun.credential.storedKey(), messages));
        if (!MessageDigest.isEqual(hash.hash(clientKey), begun.credential.storedKey())) {
            throw LoginRefusedException.because("wrong password for user " + begun.user);
        }
        user = Optional.of(begun.user);
        return "v=" + Base64.getEncoder().encodeToString(hash.sign(begun.credential.serverKey(), messages));
    }

    private boolean isExpected(String nonce, String expected) {
        return rules.acceptsRepeatedNonces() ? nonce.endsWith(expected) : nonce.equals(expected);
    }

    private static LoginRefusedException malformed() {
        return LoginRefusedException.because("the message does not have the form of RFC 5802");
    }

    private static Matcher matched(Pattern pattern, String message) throws LoginRefusedException {
        Matcher matcher = pattern.matcher(message);
        if (!matcher.matches()) {
            throw malformed();
        }
        return matcher;
    }

    /** A name is sent with =2C for a comma and =3D for an equals sign. */
    private static String decoded(String name) {
        return name.replace("=2C", ",").replace("=3D", "=");
    }

    private static byte[] decodedBytes(String text) throws LoginRefusedException {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            throw malformed();
        }
    }

    private static byte[] xor(byte[] proof, byte[] signature) throws LoginRefusedException {
        if (proof.length != signature.length) {
            throw malformed();
        }
        byte[] result = new byte[proof.length];
        for (int i = 0; i < result.length; i++) {
            result[i] = (byte) (proof[i] ^ signature[i]);
        }
        return result;
    }

    @Override
    public Optional<String> user() {
        return user;
    }
}
