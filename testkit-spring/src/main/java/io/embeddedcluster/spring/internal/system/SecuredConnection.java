package io.embeddedcluster.spring.internal.system;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.internal.engine.kafka.ClientAccess;
import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.EnumerablePropertySource;

/**
 * The properties from which Spring Boot makes its own {@code KafkaConnectionDetails}, for brokers with TLS or a login: the
 * protocol and an SSL bundle. A {@link KafkaConnection} cannot do this, because Spring Boot before 3.5 uses PLAINTEXT with each such bean
 * that is not its own.
 *
 * <p>If the application names an SSL bundle for Kafka, its clients get a bundle with the certificates of the cluster. The application's
 * own bundle stays as it is, because other clients may use it. The cluster starts when the application first reads one of its values.
 */
final class SecuredConnection extends EnumerablePropertySource<Supplier<Cluster>> {

    // Reference spring#kafka: `spring.kafka.ssl.bundle`, `spring.kafka.producer.ssl.bundle` and the like | If the
    // cluster has TLS, the testkit overwrites these properties with the name of its own SSL bundle, `embedded-cluster`.
    // So your code must read the name from the property, and must not hard-code it. The files of your own bundle need
    // not exist
    private static final String BUNDLE = "embedded-cluster";

    /** A property of one kind of client has priority over the property of all clients. */
    private static final List<String> CLIENTS = List.of(
            "spring.kafka.",
            "spring.kafka.producer.",
            "spring.kafka.consumer.",
            "spring.kafka.streams.",
            "spring.kafka.admin.");

    private final Map<String, Supplier<String>> values = new LinkedHashMap<>();

    SecuredConnection(ApplicationLogin login, Supplier<Cluster> kafka) {
        super(ClusterBeans.NAME_PREFIX + "connection", kafka);
        ClientAccess access = login.access();
        for (String client : CLIENTS) {

            if (!login.isAlwaysKept()) {
                values.put(client + "security.protocol", access::protocol);
            }
            if (access.needsTls() && login.environment().containsProperty(client + "ssl.bundle")) {
                values.put(client + "ssl.bundle", () -> BUNDLE);
                addStore("truststore");
                if (access.showsCertificates() && !login.isAlwaysKept()) {
                    addStore("keystore");
                }
            }
        }
    }

    /** Spring Boot and Kafka have the same names for a store and its settings. */
    private void addStore(String store) {
        String ofBundle = "spring.ssl.bundle.jks." + BUNDLE + "." + store;
        String ofClient = "ssl." + store;
        values.put(
                ofBundle + ".location",
                () -> Path.of(setting(ofClient + ".location")).toUri().toString());
        values.put(ofBundle + ".password", () -> setting(ofClient + ".password"));
        values.put(ofBundle + ".type", () -> setting(ofClient + ".type"));
    }

    private String setting(String name) {
        return cluster().clientProperties().getProperty(name);
    }

    private Cluster cluster() {
        return getSource().get();
    }

    @Override
    public String[] getPropertyNames() {
        return values.keySet().toArray(String[]::new);
    }

    @Override
    public @Nullable Object getProperty(String name) {
        Supplier<String> value = values.get(name);
        return value == null ? null : value.get();
    }
}
