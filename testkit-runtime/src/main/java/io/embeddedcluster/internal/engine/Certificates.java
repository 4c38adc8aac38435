package io.embeddedcluster.internal.engine;

/** The TLS certificates of the nodes of a cluster. Threading: any thread but an event loop. */
public interface Certificates {

    /**
     * Makes a node show its clients a certificate with this flaw, until the caller ends the returned disturbance.
     *
     * @throws IllegalStateException if the node has no certificate
     */
    Disturbance show(String node, CertificateFlaw flaw);

    /**
     * Makes a node show its clients another valid certificate, until the caller ends the returned disturbance.
     *
     * @throws IllegalStateException if the node has no certificate
     */
    Disturbance renew(String node);
}
