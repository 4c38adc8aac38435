package io.embeddedcluster.internal.toxiproxy;

import java.util.Optional;

/** The network in which a Toxiproxy server seems to run, if this is not the network of this machine. Threading: any thread. */
public interface ProxyNetwork {
    /** {@return the address on this machine for an address of the network; empty while no server has it} The method must not wait. */
    Optional<String> find(String upstream);

    /**
     * Leads a port of the network to a proxy.
     *
     * @param address of the proxy on this machine; empty if the proxy does not listen any more
     */
    void bind(int port, Optional<String> address);
}
