package io.embeddedcluster.internal.host.live;

import io.embeddedcluster.fault.Toxic;
import io.embeddedcluster.internal.host.Fabric;
import io.embeddedcluster.internal.host.LinkLoop;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.RandomStreams;
import io.embeddedcluster.internal.host.UninterruptibleWait;
import io.embeddedcluster.internal.host.toxic.InstalledToxic;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.SocketChannel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A TCP proxy that applies toxics. It accepts connections on its own port and forwards their data to another address over two links,
 * {@code client->upstream} and {@code upstream->client}. Toxics can be installed even while the port is closed.
 *
 * <p>Threading: any thread except event loops, one at a time. All connections share one event loop.
 */
public final class Relay implements AutoCloseable {

    private static final NodeName UPSTREAM = new NodeName("upstream");
    private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(10);

    private final EventLoops loops = EventLoops.join();
    private final EventLoop loop = loops.next();
    private final Consumer<Throwable> defects;
    private final Fabric fabric;
    private final RelayDirection up;
    private final RelayDirection down;
    private final Set<RelayedConnection> connections = new LinkedHashSet<>();
    /** Includes clients that are not connected to the upstream server yet. */
    private final Sockets clients = new Sockets();

    private @Nullable Channel listener;
    private boolean hasKeptConnections;

    /** Empty if the relay closes each new connection. */
    private volatile Supplier<Optional<HostPort>> target = Optional::empty;

    private volatile Consumer<SocketChannel> refusal = SocketChannel::close;

    /**
     * Creates a relay with a closed port.
     *
     * @param defects receives unexpected exceptions of our own code
     */
    public Relay(Consumer<Throwable> defects) {
        this.defects = defects;
        fabric = new Fabric(defects);
        fabric.add(UPSTREAM, new RelayLoop());
        up = new RelayDirection(fabric.fromClients(UPSTREAM));
        down = new RelayDirection(fabric.toClients(UPSTREAM));
    }

    /**
     * Resolves an address at which to listen.
     *
     * @param listen as {@code host:port}. Port 0 means any free port. Without a host, this is the loopback address. An empty string means
     *     any free port of the loopback address
     * @return the same address with an IP address as its host. This is what {@link #open} returns, unless the port is 0
     * @throws IllegalArgumentException if the address is malformed or unknown
     */
    public static String resolve(String listen) {
        return HostPort.toString(listenAddress(listen));
    }

    /**
     * Checks an address to connect to.
     *
     * @throws IllegalArgumentException if the address is malformed
     */
    public static void requireUpstream(String upstream) {
        HostPort.parse(upstream);
    }

    /**
     * Resolves an address to connect to.
     *
     * @throws IllegalArgumentException if the address is malformed or unknown
     */
    public static InetSocketAddress resolveUpstream(String upstream) {
        return HostPort.parse(upstream).resolve();
    }

    private static InetSocketAddress listenAddress(String listen) {
        HostPort given = listen.isEmpty() ? HostPort.ANY_PORT : HostPort.parse(listen);
        return new HostPort(given.host().isEmpty() ? HostPort.LOOPBACK : given.host(), given.port()).resolve();
    }

    /**
     * Opens the port.
     *
     * @param listen in the format of {@link #resolve}
     * @param upstream the address to connect to, as {@code host:port}
     * @return the address at which the relay listens
     * @throws IllegalArgumentException if one of the addresses is malformed
     * @throws UncheckedIOException if the port cannot be opened; the message gives the reason
     */
    public String open(String listen, String upstream) {
        InetSocketAddress from = listenAddress(listen);
        redirect(Optional.of(upstream));
        return open(from);
    }

    /** As {@link #open(String, String)}, with the upstream address of {@link #redirect}. */
    public String open(String listen) {
        return open(listenAddress(listen));
    }

    /** Sends new connections to another address. Without an address, the relay closes them at once. */
    public void redirect(Optional<String> upstream) {
        Optional<HostPort> parsed = upstream.map(HostPort::parse);
        target = () -> parsed;
    }

    /** As {@link #redirect}, but the event loop asks for each connection. So the supplier must not wait. */
    public void follow(Supplier<Optional<String>> upstream) {
        target = () -> upstream.get().map(HostPort::parse);
    }

    /** Without an upstream address, sends this text to each new client before its connection ends. */
    public void refuseWith(String text) {
        refusal = client -> RelaySockets.endWith(client, text);
    }

    private String open(InetSocketAddress from) {
        ServerBootstrap bootstrap = RelaySockets.accepting(loop, client -> {
                    clients.add(client);
                    target.get()
                            .ifPresentOrElse(
                                    to -> RelayedConnection.connect(client, to, up, down, connections, defects),
                                    () -> refusal.accept(client));
                })
                .option(ChannelOption.SO_REUSEADDR, true);
        ChannelFuture bound = bootstrap.bind(from).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new UncheckedIOException(problem(from, bound.cause()), new IOException(bound.cause()));
        }
        listener = bound.channel();
        InetSocketAddress address = (InetSocketAddress) bound.channel().localAddress();
        Runnable endOfOwning = OwnPorts.add(address.getPort());
        bound.channel().closeFuture().addListener(closed -> endOfOwning.run());
        return HostPort.toString(address);
    }

    /**
     * Uses the same format as the Toxiproxy server, because clients may parse it: {@code listen tcp 127.0.0.1:80: bind: permission denied}.
     */
    private static String problem(InetSocketAddress address, Throwable cause) {
        String reason = String.valueOf(cause.getMessage()).replace(": bind", ""); // the JDK for Windows adds this
        return "listen tcp " + HostPort.toString(address) + ": bind: "
                + reason.substring(0, 1).toLowerCase(Locale.ROOT) + reason.substring(1);
    }

    /** Closes the port and all connections, and returns when the port is free. */
    public void shut() {
        if (listener != null || hasKeptConnections) {
            stopListening();
            hasKeptConnections = false;
            await(done -> {
                List.copyOf(connections).forEach(RelayedConnection::close);
                clients.closeAll(() -> loops.afterClosing(loop, () -> false, done));
            });
        }
    }

    /** Closes the port, but no connection. Returns when the port is free. */
    public void stopListening() {
        Channel open = listener;
        if (open == null) {
            return;
        }
        listener = null;
        hasKeptConnections = true;
        InetSocketAddress address = (InetSocketAddress) open.localAddress();
        await(done -> {
            open.close();
            loops.afterClosing(loop, () -> PortReservation.isListenedOn(address), done);
        });
    }

    /**
     * Installs a toxic in one direction.
     *
     * @param isUpstream whether the toxic affects data from clients, and not data to clients
     * @param share the part of the connections that it affects, from 0 to 1
     */
    public RelayToxic install(boolean isUpstream, Toxic toxic, double share, RandomStreams randoms) {
        RelayDirection direction = isUpstream ? up : down;
        InstalledToxic installed = InstalledToxic.install(
                fabric, List.of(direction.link()), toxic, share, link -> randoms.stream(link.name()));
        if (toxic instanceof Toxic.Latency) {
            direction.latencies().add(installed);
        }
        begin();
        return new RelayToxic(direction, installed);
    }

    /** Starts the timers of toxics for all open connections, even for connections that send nothing. */
    private void begin() {
        await(done -> {
            connections.forEach(RelayedConnection::begin);
            done.run();
        });
    }

    /** Runs a task on the event loop, and waits until the task calls its callback. */
    private void await(Consumer<Runnable> change) {
        CountDownLatch done = new CountDownLatch(1);
        loops.execute(loop, () -> change.accept(done::countDown));
        if (!UninterruptibleWait.on(done, CHANGE_TIMEOUT)) {
            throw new IllegalStateException(
                    "the event loop did not answer within " + CHANGE_TIMEOUT.toSeconds() + " s");
        }
    }

    @Override
    public void close() {
        shut();
        loops.leave();
    }

    /** A toxic in one direction of the relay. Threading: as for the relay. */
    public final class RelayToxic {

        private final RelayDirection direction;
        private final InstalledToxic installed;

        private RelayToxic(RelayDirection direction, InstalledToxic installed) {
            this.direction = direction;
            this.installed = installed;
        }

        /**
         * Changes the settings of the toxic, and selects again which connections it affects.
         *
         * @param toxic must have the same type as before
         */
        public void change(Toxic toxic, double share) {
            installed.change(toxic, share);
            begin();
        }

        /** Removes the toxic. */
        public void remove() {
            installed.remove();
            direction.latencies().remove(installed);
        }
    }

    /** The event loop of the connections, which uses system time. */
    private final class RelayLoop implements LinkLoop {

        @Override
        public void execute(Runnable task) {
            loops.execute(loop, () -> runGuarded(task));
        }

        @Override
        public void executeAfter(Duration delay, Runnable task) {
            loops.executeAfter(loop, delay, () -> runGuarded(task));
        }

        /** Any client can wait for the data of a task that has failed. */
        private void runGuarded(Runnable task) {
            try {
                task.run();
            } catch (RuntimeException | Error problem) {
                defects.accept(problem);
                clients.closeAll(() -> {});
            }
        }

        @Override
        public long nanos() {
            return System.nanoTime();
        }
    }
}
