package io.embeddedcluster.internal.host.live;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Reserves the TCP port of a node for the whole life of its cluster. While the node is down, the operating system refuses connections.
 *
 * <p>A {@link BoundPortGuard} keeps the port if the operating system allows it, and a {@link PortablePortGuard} otherwise.
 *
 * <p>Threading: taken and closed on any thread; all else on the node's event loop.
 */
public final class PortReservation implements AutoCloseable {

    /** The testkit's own tests set this environment variable, so that Linux runs the code of Windows and macOS. */
    private static final String FORCE_PORTABLE = "TESTKIT_PORTABLE_SOCKETS";

    private static final boolean IS_PORTABLE = System.getenv(FORCE_PORTABLE) != null || !BoundPortGuard.works();

    /** The node that holds each port in this JVM, for the message if another cluster asks for the same port. */
    private static final Map<InetSocketAddress, String> HOLDERS = new ConcurrentHashMap<>();

    private final PortGuard guard;
    private final Runnable endOfOwning;
    /** Whether a listener of the node may still exist. Any other listener belongs to another program, and waiting for it is useless. */
    private boolean mayHaveOwnListener;

    private PortReservation(PortGuard guard) {
        this.guard = guard;
        this.endOfOwning = OwnPorts.add(guard.address().getPort());
    }

    /** {@return whether nodes use only the socket behaviour that Linux, Windows and macOS share} */
    public static boolean isPortable() {
        return IS_PORTABLE;
    }

    /**
     * Reserves a port for a node in this JVM.
     *
     * @param owner the node that needs the port, such as {@code broker-1}
     * @param bindAddress the address at which the node will listen
     * @param port the port, or 0 for any free port
     * @throws UncheckedIOException if the port is in use, if this machine does not have the address, or if there are no free file
     *     descriptors
     */
    static PortReservation take(String owner, String bindAddress, int port) {
        return take(owner, new InetSocketAddress(bindAddress, port), IS_PORTABLE);
    }

    /**
     * Reserves a port of 127.0.0.1 at which a child process will listen.
     *
     * @param port the port, or 0 for any free port
     * @throws UncheckedIOException if the port is in use, or if there is no free port
     */
    public static PortReservation forProcess(String owner, int port) {
        return take(owner, new InetSocketAddress(HostPort.ANY_PORT.resolve().getAddress(), port), true);
    }

    private static PortReservation take(String owner, InetSocketAddress wanted, boolean isPortable) {
        try {
            PortGuard guard = isPortable ? PortablePortGuard.take(wanted) : bind(wanted);
            HOLDERS.put(guard.address(), owner + " of another cluster in this JVM");
            return new PortReservation(guard);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    owner + " cannot take " + wanted.getHostString() + ":" + wanted.getPort() + ": "
                            + reason(e, wanted),
                    e);
        }
    }

    private static PortGuard bind(InetSocketAddress wanted) throws IOException {
        try {
            return BoundPortGuard.take(wanted, false);
        } catch (BindException inUse) {
            if (HOLDERS.containsKey(wanted)) {
                throw inUse; // the holder may share its port at this moment, but with its own node
            }
            return BoundPortGuard.take(wanted, true);
        }
    }

    private static String reason(IOException problem, InetSocketAddress wanted) {
        String holder = HOLDERS.get(wanted);
        return problem.getMessage() + (holder == null ? "" : ", by " + holder);
    }

    /** {@return whether a listener could not open its port because the port was in use} */
    public static boolean isTaken(UncheckedIOException problem) {
        return problem.getCause() instanceof BindException;
    }

    /** {@return the reserved address} */
    public InetSocketAddress address() {
        return guard.address();
    }

    /**
     * Runs an action while the node's listener, with SO_REUSEADDR, can bind to the port.
     *
     * @throws IOException if the reservation is closed
     */
    <T> T share(Supplier<T> action) throws IOException {
        mayHaveOwnListener = isListenedOn() || !isAnyListenerOpen();
        return guard.share(action);
    }

    /** {@return whether the operating system still has the node's listener open, even if the JVM has closed it} */
    boolean isListenedOn() {
        mayHaveOwnListener = mayHaveOwnListener && isAnyListenerOpen();
        return mayHaveOwnListener;
    }

    private boolean isAnyListenerOpen() {
        try {
            return guard.share(() -> isListenedOn(address()));
        } catch (IOException e) {
            return false; // the next attempt to bind will report the problem
        }
    }

    /** {@return whether a socket listens at this address, as the operating system sees it} */
    static boolean isListenedOn(InetSocketAddress address) {
        try (SocketChannel probe = SocketChannel.open()) {
            probe.setOption(StandardSocketOptions.SO_REUSEADDR, true);
            probe.bind(address); // fails only if another socket listens
            return false;
        } catch (BindException e) {
            return true;
        } catch (IOException e) {
            return false; // no file descriptor is left for this check: the next attempt to bind will report it
        }
    }

    @Override
    public void close() {
        HOLDERS.remove(address());
        endOfOwning.run();
        try {
            guard.close();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot release " + address(), e);
        }
    }
}
