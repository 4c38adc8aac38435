package io.embeddedcluster.internal.kafka.login;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import java.util.Base64;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The SASL mechanisms that clients can use. */
public enum SaslMechanism {
    /** Sends the password. */
    PLAIN("PLAIN"),
    /** Proves the password with SHA-256. */
    SCRAM_SHA_256("SCRAM-SHA-256"),
    /** Proves the password with SHA-512. */
    SCRAM_SHA_512("SCRAM-SHA-512"),
    /** Sends an access token. */
    OAUTHBEARER("OAUTHBEARER");

    private static final String ENABLED = "sasl.enabled.mechanisms";
    private static final int NONCE_BYTES = 18;

    private final String protocolName;

    SaslMechanism(String protocolName) {
        this.protocolName = protocolName;
    }

    /** {@return the mechanisms that a broker with these configs offers} */
    public static List<SaslMechanism> enabled(BrokerConfig config) {
        List<String> names = config.listValue(ENABLED);
        return Stream.of(values())
                .filter(mechanism -> names.contains(mechanism.protocolName))
                .toList();
    }

    /** {@return whether these configs name this mechanism before all others} */
    public boolean isFirstIn(BrokerConfig config) {
        return config.listValue(ENABLED).indexOf(protocolName) == 0;
    }

    /** {@return the name in the protocol and in configs, as in {@code SCRAM-SHA-256}} */
    public String protocolName() {
        return protocolName;
    }

    SaslExchange begin(LoginRules rules, Host host, RandomGenerator random) {
        return switch (this) {
            case PLAIN -> new PlainExchange(rules.users());
            case SCRAM_SHA_256 -> new ScramExchange(rules, ScramHash.SHA_256, nonce(random));
            case SCRAM_SHA_512 -> new ScramExchange(rules, ScramHash.SHA_512, nonce(random));
            case OAUTHBEARER -> new BearerExchange(rules, host);
        };
    }

    private static String nonce(RandomGenerator random) {
        byte[] bytes = new byte[NONCE_BYTES];
        random.nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }
}
