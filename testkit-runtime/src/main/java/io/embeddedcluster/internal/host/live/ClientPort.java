package io.embeddedcluster.internal.host.live;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;

/**
 * The TCP ports of one run of a node. They accept, refuse or ignore clients as the {@link AcceptPolicy} of the machine says.
 *
 * <p>Threading: the machine's event loop.
 */
final class ClientPort {

    private static final int ACCEPT_BACKLOG = 1_024;

    /** With this backlog, two connections fill the accept queue, and the operating system does not answer a third one. */
    private static final int LEAST_BACKLOG = 1;

    private final LiveMachine machine;
    private final LiveHost host;
    private final List<SocketChannel> filling = new ArrayList<>();
    private final List<Listener> listeners = new ArrayList<>();
    private boolean isReading;

    ClientPort(LiveMachine machine, LiveHost host) {
        this.machine = machine;
        this.host = host;
    }

    /**
     * Opens the ports. Clients wait until {@link #reading} is called.
     *
     * @throws UncheckedIOException if a port cannot be opened
     */
    void open() {
        for (PortReservation port : machine.ports()) {
            open(port);
        }
    }

    private void open(PortReservation port) {
        switch (machine.acceptPolicy()) {
            case ACCEPT -> {
                Listener open = Listener.open(machine, host, port, ACCEPT_BACKLOG);
                open.reading(isReading);
                listeners.add(open);
            }
            case REFUSE -> {}
            case IGNORE -> ignoreClients(port);
        }
    }

    /**
     * Linux does not answer a client if the accept queue is full, but Windows refuses this client. So the portable way lets clients wait
     * in a long queue: their connections open, and get no answer.
     */
    private void ignoreClients(PortReservation port) {
        if (PortReservation.isPortable()) {
            listeners.add(Listener.open(machine, host, port, ACCEPT_BACKLOG));
        } else {
            listeners.add(Listener.open(machine, host, port, LEAST_BACKLOG));
            fill(port);
        }
    }

    private void fill(PortReservation port) {
        try {
            for (int i = 0; i <= LEAST_BACKLOG; i++) {
                SocketChannel connection = SocketChannel.open();
                filling.add(connection);
                connection.configureBlocking(false);
                boolean unusedIsConnected = connection.connect(port.address());
            }
        } catch (IOException e) {
            close();
            throw new UncheckedIOException(machine.name() + " cannot ignore connections: " + e.getMessage(), e);
        }
    }

    /** Accepts clients, or lets them wait. */
    void reading(boolean enabled) {
        isReading = enabled;
        if (machine.acceptPolicy() != AcceptPolicy.IGNORE) {
            for (Listener listener : listeners) {
                listener.reading(enabled);
            }
        }
    }

    void close() {
        for (Listener listener : listeners) {
            listener.close();
        }
        listeners.clear();
        for (SocketChannel connection : filling) {
            try {
                connection.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        filling.clear();
    }
}
