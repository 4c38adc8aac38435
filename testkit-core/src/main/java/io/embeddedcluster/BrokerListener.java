package io.embeddedcluster;

import io.embeddedcluster.internal.engine.kafka.ClientListener;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import java.util.List;
import java.util.Properties;

/**
 * One listener of the brokers: a port of each broker, whose clients use one security protocol. A client that connects to this listener
 * learns only the addresses of this listener. Faults affect the clients of all listeners.
 *
 * <pre>{@code
 * Admin tool = Admin.create(cluster.listener(PLAINTEXT).clientProperties());
 * }</pre>
 *
 * <p>A tool in your test may need a port without TLS or login. {@link ClusterBuilder#extraListeners}, and the attribute of the same name in
 * {@code @EmbeddedCluster}, give each broker such an additional port. All other clients keep using the protocol of {@code security}.
 *
 * <p>All listeners share the users, the ACLs, the certificates and {@code ssl.client.auth}. A user with a login on one listener and a
 * certificate on another has two principals, such as {@code User:shop} and {@code User:CN=shop}. {@link Users#grant} uses the principal of
 * the login if the protocol of {@code security} has a login, and otherwise the principal of the certificate.
 *
 * <p>Threading: any thread.
 */
public final class BrokerListener {

    private final KafkaEngine engine;
    private final int index;

    private BrokerListener(KafkaEngine engine, int index) {
        this.engine = engine;
        this.index = index;
    }

    static BrokerListener of(KafkaEngine engine, SecurityProtocol protocol) {
        List<String> protocols =
                engine.listeners().stream().map(ClientListener::protocol).toList();
        int index = protocols.indexOf(String.valueOf(protocol));
        if (index < 0) {
            throw new IllegalArgumentException("the brokers have no listener " + protocol + " (expected: one of "
                    + protocols + ", which security and extraListeners name)");
        }
        return new BrokerListener(engine, index);
    }

    /** {@return the addresses of this listener on all brokers, running or not, for the {@code bootstrap.servers} of a client} */
    public String bootstrapServers() {
        return String.join(",", present().addresses());
    }

    /** {@return the properties with which any Kafka client connects to this listener; if it needs a login, as the first user} */
    public Properties clientProperties() {
        Properties properties = new Properties();
        properties.putAll(present().settings());
        properties.putAll(engine.registrySettings());
        properties.setProperty("bootstrap.servers", bootstrapServers());
        return properties;
    }

    /**
     * Returns the properties with which any Kafka client connects to this listener and logs in as this user.
     *
     * @throws IllegalStateException if the clients of this listener do not log in
     * @throws IllegalArgumentException if there is no such user
     */
    public Properties clientProperties(String user) {
        Properties properties = clientProperties();
        properties.putAll(present().users().orElseThrow(Users::missing).clientSettings(user));
        return properties;
    }

    private ClientListener present() {
        return engine.listeners().get(index);
    }

    /** {@return the protocol and the addresses} */
    @Override
    public String toString() {
        return "listener " + present().protocol() + " at " + bootstrapServers();
    }
}
