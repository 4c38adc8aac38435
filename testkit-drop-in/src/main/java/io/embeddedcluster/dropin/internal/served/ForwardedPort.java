package io.embeddedcluster.dropin.internal.served;

import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.internal.host.live.HostPort;
import io.embeddedcluster.internal.host.live.Relay;
import java.io.UncheckedIOException;
import java.util.Optional;

/** A port of 127.0.0.1 that leads to a server, as a published port of a container does. Without a server, it closes each connection at once. */
public final class ForwardedPort implements AutoCloseable {
    private final Relay relay = new Relay(Served::keepDefect);
    private final String address;
    private final Runnable removal;
    private boolean isOpen = true;

    /**
     * Opens the port.
     *
     * @param port 0 for any free port
     * @throws UncheckedIOException if the port is taken
     */
    public ForwardedPort(int port) {
        try {
            address = relay.open(":" + port);
        } catch (UncheckedIOException isTaken) {
            relay.close();
            throw isTaken;
        }
        removal = port == 0 ? () -> {} : Bridge.lasting().addFixedPort(this::lend);
    }

    /** Later tests can still need their connections. */
    private synchronized Runnable lend() {
        if (!isOpen) {
            return () -> {};
        }
        relay.stopListening();
        isOpen = false;
        return this::open;
    }

    /** {@return the address as {@code host:port}} */
    public String address() {
        return address;
    }

    /** {@return the number of the port} */
    public int port() {
        return HostPort.portOf(address);
    }

    /** Leads new connections to a server. Opens the port again after {@link #shut}. */
    public synchronized void leadTo(Optional<String> server) {
        relay.redirect(server);
        open();
    }

    /** Explains to each client why the port has no server. Most such ports are for HTTP, whose clients show the status or the body. */
    public void refuse(String reason) {
        relay.refuseWith(
                "HTTP/1.1 501 " + reason + "\r\nContent-Type: text/plain\r\nConnection: close\r\n\r\n" + reason + "\n");
    }

    private synchronized void open() {
        if (!isOpen) {
            String unusedSame = relay.open(address);
            isOpen = true;
        }
    }

    /** Ends all connections, and refuses new connections. */
    public synchronized void shut() {
        relay.shut();
        isOpen = false;
    }

    @Override
    public synchronized void close() {
        removal.run();
        relay.close();
    }
}
