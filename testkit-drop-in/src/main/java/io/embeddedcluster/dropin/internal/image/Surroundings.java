package io.embeddedcluster.dropin.internal.image;

import io.embeddedcluster.internal.toxiproxy.ProxyNetwork;
import java.util.Optional;

/** The network and the published ports of a container, as its servers see them. Threading: any thread. */
public interface Surroundings extends ProxyNetwork {
    /** {@return whether the container is in a network of the test} */
    boolean hasNetwork();

    /** {@return the port of this machine that leads to a port of the container; empty if the port is not published} */
    Optional<Integer> publishedPort(int port);

    /** {@return the published port, if the test has chosen its number} */
    Optional<Integer> fixedPort(int port);

    /** {@return the name or the id of the network} */
    String network();

    /** {@return whether a refused container runs in Docker} */
    boolean hasDocker();
}
