package io.embeddedcluster.internal.kafka.login;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.config.BrokerConfigs;
import java.util.ArrayList;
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

    // Reference kafka#security-and-quotas: SaslHandshake lists the mechanisms in a fixed order.
    /** {@return the mechanisms that a broker with these configs offers} */
    public static List<SaslMechanism> enabled(BrokerConfig config) {
        List<String> names = config.listValue(ENABLED);
        return Stream.of(values())
                .filter(mechanism -> names.contains(mechanism.protocolName))
                .toList();
    }

    /**
     * Returns a mechanism that all brokers offer: OAUTHBEARER if the config names it first, or else the simplest one.
     *
     * @throws IllegalArgumentException if there is no such mechanism
     */
    public static SaslMechanism commonTo(BrokerConfigs brokers) {
        List<SaslMechanism> offered = new ArrayList<>(List.of(values()));
        brokers.byId().values().forEach(config -> offered.retainAll(enabled(config)));
        if (offered.isEmpty()) {
            throw new IllegalArgumentException(ENABLED + ": the brokers have none in common (expected: at least one)");
        }
        boolean isBearerFirst = brokers.ofAdded().listValue(ENABLED).indexOf(OAUTHBEARER.protocolName) == 0;
        return offered.contains(OAUTHBEARER) && isBearerFirst ? OAUTHBEARER : offered.get(0);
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
