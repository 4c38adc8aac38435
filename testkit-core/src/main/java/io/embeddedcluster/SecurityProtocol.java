package io.embeddedcluster;

/** How clients connect to brokers, as in Kafka's config {@code security.protocol}. */
public enum SecurityProtocol {
    /** Without TLS, and without a login. */
    PLAINTEXT,
    /** With TLS, and without a login. With the broker config {@code ssl.client.auth}, a certificate names the user of a client. */
    SSL,
    /** Without TLS. Clients log in. */
    SASL_PLAINTEXT,
    /** With TLS. Clients log in. */
    SASL_SSL
}
