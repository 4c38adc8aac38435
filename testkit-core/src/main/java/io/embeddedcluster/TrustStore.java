package io.embeddedcluster;

import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The certificate that clients must trust to use TLS, in two files that exist as long as the cluster.
 *
 * @param path the path of the file
 * @param password the password of the file
 * @param type the type of the file, {@code PKCS12}
 * @param pemPath the path of a PEM file with the same certificate, for clients that are not written in Java
 */
public record TrustStore(String path, String password, String type, String pemPath) {

    static TrustStore of(KafkaEngine engine) {
        return engine.trustStore()
                .map(file -> new TrustStore(file.path(), file.password(), file.type(), file.pemPath()))
                .orElseThrow(() -> new IllegalStateException(
                        "no node takes TLS (expected: quorumConfig(\"client.portUnification\", \"true\"),"
                                + " or security SSL or SASL_SSL for the brokers)"));
    }

    /**
     * Returns the settings with which a ZooKeeper client uses TLS: properties of its {@code ZKClientConfig}, or system properties. The
     * client needs Netty on its class path.
     */
    public Map<String, String> zooKeeperProperties() {
        Map<String, String> properties = new LinkedHashMap<>();
        properties.put("zookeeper.client.secure", "true");
        properties.put("zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty");
        properties.put("zookeeper.ssl.trustStore.location", path);
        properties.put("zookeeper.ssl.trustStore.password", password);
        properties.put("zookeeper.ssl.trustStore.type", type);
        return Collections.unmodifiableMap(properties);
    }
}
