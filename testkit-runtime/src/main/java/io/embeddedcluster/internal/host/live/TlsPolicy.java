package io.embeddedcluster.internal.host.live;

/** Whether the clients of a node use TLS. */
public enum TlsPolicy {
    /** The node does not know TLS. */
    NONE,
    /** The node accepts TLS and plaintext on the same port. */
    ACCEPTED,
    /** The node refuses plaintext. */
    REQUIRED,
    /** The node refuses plaintext, and asks clients for a certificate. It serves a client that shows none. */
    CERTIFICATE_REQUESTED,
    /** The node refuses plaintext, and clients without a certificate. */
    CERTIFICATE_REQUIRED
}
