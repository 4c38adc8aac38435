package io.embeddedcluster.fault;

/**
 * Gives one node a wrong or a renewed TLS certificate. Clients that connect later see it, and connections that are open stay open. Made by
 * {@link ClusterFaults#certificate}. Threading: as {@link ClusterFaults}.
 */
public interface CertificateFaults {

    /** Shows a certificate that is no longer valid. */
    Fault expired();

    /**
     * Shows the certificate of another host.
     *
     * @param host the name of the host, as in {@code kafka.example.com}
     */
    Fault ofHost(String host);

    /** Shows a certificate that was issued by an authority that clients do not know. */
    Fault ofUnknownIssuer();

    /** Shows another valid certificate, with a new key and a new serial number. It also replaces a wrong certificate. */
    Fault renewed();
}
