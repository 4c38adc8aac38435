package io.embeddedcluster.internal.kafka.login;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The first message of a client that logs in with OAUTHBEARER. Extensions are checked for their form, and have no effect, as in Kafka.
 *
 * @param authorizationId the user for which the client wants to act; empty if it names none
 * @param accessToken the token, which nothing has checked yet
 * @spec https://www.rfc-editor.org/rfc/rfc7628#section-3.1 RFC 7628, section 3.1: Initial Client Response
 */
record BearerMessage(String authorizationId, String accessToken) {

    /** Ends each field, and then the message. */
    static final String SEPARATOR = "\1";

    private static final Pattern MESSAGE = Pattern.compile(
            "n,(a=(?<authorization>[\\x01-\\x7F&&[^,]]+))?,\\x01(?<fields>.+)\\x01\\x01", Pattern.DOTALL);
    private static final Pattern STRAY_EQUALS_SIGN = Pattern.compile("=(?!2C|3D)");
    private static final Pattern FIELD = Pattern.compile("\\p{Alpha}+=[\\p{Print}\\t\\r\\n]+");
    // RFC 6750, section 2.1
    // Reference kafka#security-and-quotas: An OAUTHBEARER login with another scheme than `Bearer` gets
    // SASL_AUTHENTICATION_FAILED. Kafka does not answer it.
    private static final Pattern BEARER = Pattern.compile("auth=(?i:bearer) +(?<token>[\\w.~+/-]+=*)");

    /** @throws LoginRefusedException if the text has another form */
    static BearerMessage parse(String text) throws LoginRefusedException {
        Matcher message = MESSAGE.matcher(text);
        require(message.matches());
        String authorization = message.group("authorization");
        require(authorization == null
                || !STRAY_EQUALS_SIGN.matcher(authorization).find());
        String auth = "";
        for (String field : message.group("fields").split(SEPARATOR, -1)) {
            require(FIELD.matcher(field).matches());
            if (field.startsWith("auth=")) {
                auth = field;
            }
        }
        Matcher bearer = BEARER.matcher(auth);
        require(bearer.matches());
        return new BearerMessage(authorization == null ? "" : authorization, bearer.group("token"));
    }

    private static void require(boolean isWellFormed) throws LoginRefusedException {
        if (!isWellFormed) {
            throw LoginRefusedException.because("the message is not a bearer token in the form of RFC 7628");
        }
    }
}
