package io.embeddedcluster.parity.tls;

import io.embeddedcluster.SecurityProtocol;
import java.util.Locale;
import java.util.Map;

/** What a port demands of its clients. The real broker has a listener for each of them, and we have a cluster for each. */
@SuppressWarnings("ImmutableEnumChecker") // the maps are immutable
enum Port {
    PLAINTEXT(SecurityProtocol.PLAINTEXT, Map.of()),
    LOGIN(SecurityProtocol.SASL_PLAINTEXT, Map.of()),
    TLS(SecurityProtocol.SSL, Map.of()),
    RENEWED(SecurityProtocol.SSL, Map.of()),
    EXPIRED(SecurityProtocol.SSL, Map.of()),
    OTHER_HOST(SecurityProtocol.SSL, Map.of()),
    UNKNOWN_ISSUER(SecurityProtocol.SSL, Map.of()),
    REQUESTED(SecurityProtocol.SSL, Map.of("ssl.client.auth", "requested")),
    REQUIRED(SecurityProtocol.SSL, Map.of("ssl.client.auth", "required")),
    REQUIRED_WITH_LOGIN(SecurityProtocol.SASL_SSL, Map.of("ssl.client.auth", "required")),
    MAPPED(
            SecurityProtocol.SSL,
            Map.of(
                    "ssl.client.auth", "required",
                    "ssl.principal.mapping.rules", "RULE:^CN=(.*?),OU=Test.*$/$1/L,RULE:^CN=admin$/admin/"));

    /** The host in the certificate of {@link #OTHER_HOST}. */
    static final String FOREIGN_HOST = "kafka.example.com";

    final SecurityProtocol protocol;
    final Map<String, String> configs;

    Port(SecurityProtocol protocol, Map<String, String> configs) {
        this.protocol = protocol;
        this.configs = configs;
    }

    boolean needsLogin() {
        return protocol.name().startsWith("SASL");
    }

    boolean asksForCertificates() {
        return configs.containsKey("ssl.client.auth");
    }

    /** {@return the name of a config that counts only for this listener of the real broker} */
    String config(String name) {
        return "listener.name." + name().toLowerCase(Locale.ROOT) + "." + name;
    }
}
