package io.embeddedcluster.internal.host.live;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.function.Supplier;

/**
 * Guards a port with a bound TCP socket that never listens, so that no other program can take the port. The socket has SO_REUSEADDR only
 * during the moment in which the node's own listener binds to the same port. Linux allows this second bind; Windows and macOS refuse it.
 */
record BoundPortGuard(SocketChannel holder, InetSocketAddress address) implements PortGuard {

    // Reference operating-systems#ports: On Linux, the testkit keeps the port reserved.
    /**
     * Binds to the address.
     *
     * @param ignoresOldConnections whether the port may still have connections of an earlier listener (TIME_WAIT)
     */
    static BoundPortGuard take(InetSocketAddress wanted, boolean ignoresOldConnections) throws IOException {
        SocketChannel holder = SocketChannel.open();
        try {
            holder.setOption(StandardSocketOptions.SO_REUSEADDR, ignoresOldConnections);
            holder.bind(wanted);
            holder.setOption(StandardSocketOptions.SO_REUSEADDR, false);
            return new BoundPortGuard(holder, (InetSocketAddress) holder.getLocalAddress());
        } catch (IOException e) {
            holder.close();
            throw e;
        }
    }

    /** {@return whether the operating system lets one listener, and not a second listener, bind to a guarded port} */
    static boolean works() {
        try (BoundPortGuard guard = take(HostPort.ANY_PORT.resolve(), false);
                ServerSocketChannel listener = ServerSocketChannel.open()) {
            guard.holder.setOption(StandardSocketOptions.SO_REUSEADDR, true);
            listener.setOption(StandardSocketOptions.SO_REUSEADDR, true);
            listener.bind(guard.address);
            return PortReservation.isListenedOn(guard.address);
        } catch (IOException refused) {
            return false;
        }
    }

    @Override
    public <T> T share(Supplier<T> action) throws IOException {
        holder.setOption(StandardSocketOptions.SO_REUSEADDR, true);
        try {
            return action.get();
        } finally {
            holder.setOption(StandardSocketOptions.SO_REUSEADDR, false);
        }
    }

    @Override
    public void close() throws IOException {
        holder.close();
    }
}
