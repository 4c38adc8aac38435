package io.embeddedcluster.internal.host.live;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.function.Supplier;

/** Keeps others away from a TCP port while no socket listens at this port. Clients that connect meanwhile are refused. */
sealed interface PortGuard extends Closeable permits BoundPortGuard, PortablePortGuard {

    /** {@return the guarded address} */
    InetSocketAddress address();

    /**
     * Runs an action while a socket with SO_REUSEADDR can bind to the port.
     *
     * @throws IOException if the guard is closed
     */
    <T> T share(Supplier<T> action) throws IOException;
}
