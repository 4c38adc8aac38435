package io.embeddedcluster.internal.explore.run.store;

import io.embeddedcluster.internal.explore.run.store.ForeignStore.Kind;
import io.embeddedcluster.internal.host.live.OwnPorts;
import java.io.Serializable;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Optional;

/**
 * Decides which servers neither the testkit nor the test has started: each server on another machine, and each server on this machine that has
 * listened before the first test. So a stub, a child process and a container of the test are all inside, whatever library has started them.
 *
 * @param earlier the ports before the first test
 */
public record Outside(NamedServers named, OpenPorts earlier) implements Serializable {

    /** From this port on, the operating system gives the port of an ended server to any later server. */
    private static final int FIRST_RANDOM_PORT = 32_768;

    /** {@return the server at an address, which is {@link Kind#FORBIDDEN} unless the user has named it; empty if it is inside} */
    Optional<ForeignStore> serverAt(InetSocketAddress address) {
        if (isOnThisMachine(address.getAddress()) ? !isEarlier(address.getPort()) : OwnPorts.haveContainer(address)) {
            return Optional.empty();
        }
        return Optional.of(ForeignStore.at(named.have(address) ? Kind.SERVER : Kind.FORBIDDEN, address));
    }

    private boolean isEarlier(int port) {
        String listener = earlier.listeners().get(port);
        return listener != null
                && !OwnPorts.have(port)
                && !OwnPorts.haveContainer(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                && (port < FIRST_RANDOM_PORT
                        || listener.equals(OpenPorts.now().listeners().get(port)));
    }

    private static boolean isOnThisMachine(InetAddress host) {
        try {
            return host.isLoopbackAddress()
                    || host.isAnyLocalAddress()
                    || NetworkInterface.getByInetAddress(host) != null;
        } catch (SocketException unknown) {
            return false;
        }
    }
}
