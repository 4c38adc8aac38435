package io.embeddedcluster;

/**
 * How clients connect to brokers, as in Kafka's config {@code security.protocol}.
 *
 * <p>Clients can log in with PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512. To allow only some of these mechanisms, list them in a broker config,
 * as in {@code sasl.enabled.mechanisms=PLAIN}. {@link Tokens} describes the mechanism OAUTHBEARER.
 *
 * <p>A client with the wrong {@code security.protocol} gets no answer until its timeout. A Java client without TLS can run out of memory,
 * because it reads a TLS alert as a length.
 */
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
