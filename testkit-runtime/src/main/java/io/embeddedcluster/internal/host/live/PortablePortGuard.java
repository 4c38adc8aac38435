package io.embeddedcluster.internal.host.live;

import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.channels.DatagramChannel;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/**
 * Guards a TCP port without binding to it, which works on every operating system.
 *
 * <p>The guard holds the UDP port of the same number. Every testkit on the machine asks for this UDP port first, so no other cluster takes
 * the TCP port. A random port is below the ports that operating systems give to clients and to listeners on port 0. So only a program that
 * asks for this number can take the port.
 */
record PortablePortGuard(DatagramChannel token, InetSocketAddress address) implements PortGuard {

    // Reference operating-systems#ports: Windows and macOS cannot reserve the port of a killed node. So on these
    // systems, the testkit takes its ports from the range 10000 to 18999, which the system never assigns by itself. If
    // another program takes the port while the node is down, `start()` fails and says so.
    private static final int FIRST_RANDOM_PORT = 10_000;
    private static final int RANDOM_PORT_COUNT = 9_000;

    /** Windows can exclude many ranges of ports, so several attempts in a row can fail. */
    private static final int MOST_ATTEMPTS = 200;

    private static final int CONNECT_TIMEOUT_MILLIS = 100;

    /** Guards the address, or a random free port if its port is 0. */
    static PortablePortGuard take(InetSocketAddress wanted) throws IOException {
        if (wanted.getPort() != 0) {
            return takeExactly(wanted);
        }
        for (int attempt = 1; ; attempt++) {
            int port = FIRST_RANDOM_PORT + ThreadLocalRandom.current().nextInt(RANDOM_PORT_COUNT);
            try {
                return takeExactly(new InetSocketAddress(wanted.getAddress(), port));
            } catch (BindException inUse) {
                if (attempt == MOST_ATTEMPTS) {
                    throw inUse;
                }
            }
        }
    }

    private static PortablePortGuard takeExactly(InetSocketAddress address) throws IOException {
        DatagramChannel token = DatagramChannel.open();
        try {
            token.bind(address);
            if (PortReservation.isListenedOn(address) || acceptsConnections(address)) {
                throw new BindException("Address already in use");
            }
            return new PortablePortGuard(token, address);
        } catch (IOException e) {
            token.close();
            throw e;
        }
    }

    /** Windows and macOS allow a bind to one address while another program listens at all addresses. The node would take its clients. */
    private static boolean acceptsConnections(InetSocketAddress address) {
        try (Socket client = new Socket(Proxy.NO_PROXY)) {
            client.connect(address, CONNECT_TIMEOUT_MILLIS);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    @Override
    public <T> T share(Supplier<T> action) {
        return action.get();
    }

    @Override
    public void close() throws IOException {
        token.close();
    }
}
