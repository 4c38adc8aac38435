package io.embeddedcluster.dropin.internal.image;

import io.embeddedcluster.internal.toxiproxy.ProxyNetwork;
import java.util.Optional;
import java.util.function.Consumer;

/** The network and the published ports of a container, as its servers see them. Threading: any thread. */
public interface Surroundings extends ProxyNetwork {
    /** {@return whether the container is in a network of the test} */
    boolean hasNetwork();

    /** {@return the port of this machine that leads to a port of the container; empty if the port is not published} */
    Optional<Integer> publishedPort(int port);

    /** {@return the published port, if the test has chosen its number} */
    Optional<Integer> fixedPort(int port);

    /** {@return the served container with the port that this container reaches as {@code host:port}} From now on, the ports of this container follow its servers. */
    Optional<Neighbour> moveInWith(String address);

    /** A container in whose cluster another container has its node. */
    interface Neighbour {

        /** {@return its present servers, which an exploration replaces for each run} */
        Servers servers();

        /** Changes the present servers and each replacement, until the returned function runs. */
        Runnable change(Consumer<Servers> change);
    }

    /** {@return the name or the id of the network} */
    String network();

    /** {@return whether a refused container runs in Docker} */
    boolean hasDocker();
}
