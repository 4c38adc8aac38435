package io.embeddedcluster.internal.engine;

import javax.net.ssl.SSLContext;

/** The TLS certificates of the nodes of a cluster. Threading: any thread but an event loop. */
public interface Certificates {

    /**
     * Makes a node show its clients a certificate with this flaw, until the caller ends the returned fault.
     *
     * @throws IllegalStateException if the node has no certificate
     */
    InjectedFault show(String node, CertificateFlaw flaw);

    /**
     * Makes a node show its clients another valid certificate, until the caller ends the returned fault.
     *
     * @throws IllegalStateException if the node has no certificate
     */
    InjectedFault renew(String node);

    /**
     * Makes a node use the keys and the trust of the user from now on.
     *
     * @throws IllegalStateException if the node has no certificate
     */
    void use(String node, SSLContext keys);
}
