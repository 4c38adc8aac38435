package io.embeddedcluster.internal.kafka.login;

import java.util.LinkedHashMap;
import java.util.Map;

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

    /** Returns the mechanism and the value of {@link #of} as settings of a client. */
    public static Map<String, String> settings(SaslMechanism mechanism, String user, String password) {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("sasl.mechanism", mechanism.protocolName());
        settings.put("sasl.jaas.config", of(mechanism, user, password));
        return settings;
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
