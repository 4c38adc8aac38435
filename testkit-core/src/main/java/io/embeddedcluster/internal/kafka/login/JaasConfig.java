package io.embeddedcluster.internal.kafka.login;

/** Writes the value of {@code sasl.jaas.config} for Kafka's Java client. */
public final class JaasConfig {

    private static final String PACKAGE = "org.apache.kafka.common.security.";

    private JaasConfig() {}

    /** Returns the value with which a client logs in as a user. For OAUTHBEARER, the client gets its tokens with this password. */
    public static String of(SaslMechanism mechanism, String user, String password) {
        return switch (mechanism) {
            case PLAIN -> entry("plain.Plain", option("username", user) + option("password", password));
            case SCRAM_SHA_256, SCRAM_SHA_512 ->
                entry("scram.Scram", option("username", user) + option("password", password));
            case OAUTHBEARER ->
                entry("oauthbearer.OAuthBearer", option("clientId", user) + option("clientSecret", password));
        };
    }

    /** Returns the value with which a client logs in with this access token. */
    public static String ofToken(String token) {
        return entry("oauthbearer.OAuthBearer", option("token", token));
    }

    private static String entry(String module, String options) {
        return PACKAGE + module + "LoginModule required" + options + ";";
    }

    private static String option(String name, String value) {
        return " " + name + "=\"" + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
