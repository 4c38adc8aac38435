package io.embeddedcluster.apache;

import static org.apache.kafka.common.test.JaasUtils.KAFKA_PLAIN_ADMIN;
import static org.apache.kafka.common.test.JaasUtils.KAFKA_PLAIN_ADMIN_PASSWORD;
import static org.apache.kafka.common.test.JaasUtils.KAFKA_PLAIN_USER1;
import static org.apache.kafka.common.test.JaasUtils.KAFKA_PLAIN_USER1_PASSWORD;

import io.embeddedcluster.ClusterBuilder;
import io.embeddedcluster.SecurityProtocol;
import java.net.InetAddress;
import java.util.Map;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.apache.kafka.common.security.auth.PlaintextAuthenticationContext;
import org.apache.kafka.common.test.api.ClusterConfig;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;

/**
 * The users of a test. With SASL, they are the two users of Kafka's test kit.
 * Embedded brokers load no class that builds principals. So if a test names such a class, its clients log in as a user whose name is the
 * principal that this class gives them.
 */
final class Logins {

    private static final String PRINCIPAL_BUILDER = "principal.builder.class";

    private final ClusterConfig config;

    Logins(ClusterConfig config) {
        this.config = config;
    }

    boolean areNeeded() {
        return config.brokerSecurityProtocol().name.startsWith("SASL")
                || config.serverProperties().containsKey(PRINCIPAL_BUILDER);
    }

    /** Adds the users, and changes the configs of the brokers as Kafka's test kit does. */
    void addTo(ClusterBuilder builder, Map<String, String> configs) {
        builder.security(SecurityProtocol.SASL_PLAINTEXT)
                .user(KAFKA_PLAIN_ADMIN, KAFKA_PLAIN_ADMIN_PASSWORD)
                .user(KAFKA_PLAIN_USER1, KAFKA_PLAIN_USER1_PASSWORD);
        if (configs.remove(PRINCIPAL_BUILDER) != null) {
            builder.user(userOfClients(), "secret");
        }
        configs.putIfAbsent("sasl.enabled.mechanisms", "PLAIN");
        configs.putIfAbsent("authorizer.class.name", StandardAuthorizer.class.getName());
        // The tests name no other super user than the brokers, and embedded brokers need no rights.
        builder.brokerConfig("super.users", "User:" + KAFKA_PLAIN_ADMIN);
    }

    /** {@return the user of the clients for which the test names no user} */
    String userOfClients() {
        String builder = config.serverProperties().get(PRINCIPAL_BUILDER);
        if (builder == null) {
            return KAFKA_PLAIN_ADMIN;
        }
        try {
            return Utils.newInstance(builder, KafkaPrincipalBuilder.class)
                    .build(new PlaintextAuthenticationContext(
                            InetAddress.getLoopbackAddress(),
                            config.brokerListenerName().value()))
                    .toString();
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }
}
