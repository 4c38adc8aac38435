package io.embeddedcluster.internal.explore.run.stub;

import io.embeddedcluster.internal.explore.run.stub.SocketStack.Owner;
import io.embeddedcluster.internal.source.TestCode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The servers that listen in this JVM. A stub gets a number by the place in the code that binds it, because its port differs in each run.
 *
 * <p>Threading: any thread. No method waits while it has the lock.
 */
final class LocalServers {

    /** The methods whose object is about to listen. */
    static final Set<String> BINDS = Set.of("java.net.ServerSocket.bind", "sun.nio.ch.ServerSocketChannelImpl.bind");

    /** @param number from 1 for a stub, and otherwise 0 */
    record Server(Object socket, Owner owner, int number) {

        boolean isClosed() {
            return socket instanceof ServerSocket classic
                    ? classic.isClosed()
                    : !((ServerSocketChannel) socket).isOpen();
        }

        boolean listensAt(InetSocketAddress wanted) {
            return !isClosed()
                    && address()
                            .filter(own -> own.getPort() == wanted.getPort()
                                    && (own.getAddress().isAnyLocalAddress()
                                            || own.getAddress().equals(wanted.getAddress())))
                            .isPresent();
        }

        private Optional<InetSocketAddress> address() {
            try {
                SocketAddress own = socket instanceof ServerSocket classic
                        ? classic.getLocalSocketAddress()
                        : ((ServerSocketChannel) socket).getLocalAddress();
                return own instanceof InetSocketAddress known ? Optional.of(known) : Optional.empty();
            } catch (IOException isClosed) {
                return Optional.empty();
            }
        }
    }

    /** @param count of the servers that this code has bound in one run, with this server */
    private record Place(List<String> code, int count) {}

    private final List<Server> servers = new ArrayList<>();
    private final Map<List<String>, Integer> countsOfRun = new HashMap<>();
    private final Map<Place, Integer> numbers = new HashMap<>();

    /** Gives the numbers of closed servers to the next test. */
    synchronized void beginTest() {
        numbers.values().removeIf(number -> !hasOpen(number));
    }

    synchronized void beginRun() {
        countsOfRun.clear();
    }

    /** Notes a socket that this thread is about to bind. */
    void add(Object socket, TestCode code) {
        if (SocketStack.isOnOwnLoop()) {
            add(socket, Owner.TESTKIT, List.of());
        } else {
            SocketStack stack = SocketStack.now();
            add(socket, stack.owner(code), stack.place());
        }
    }

    private synchronized void add(Object socket, Owner owner, List<String> code) {
        servers.removeIf(Server::isClosed);
        // One overload can call another.
        if (servers.stream().noneMatch(known -> known.socket().equals(socket))) {
            servers.add(new Server(socket, owner, owner == Owner.STUB ? takeNumber(code) : 0));
        }
    }

    /** A test can leave its stub open. The stub of the next run then takes the number over. */
    private int takeNumber(List<String> code) {
        int number = numbers.computeIfAbsent(
                new Place(code, countsOfRun.merge(code, 1, Integer::sum)),
                first -> IntStream.rangeClosed(1, numbers.size() + 1)
                        .filter(free -> !numbers.containsValue(free))
                        .findFirst()
                        .orElseThrow());
        servers.replaceAll(known -> known.number() == number ? new Server(known.socket(), Owner.UNKNOWN, 0) : known);
        return number;
    }

    synchronized boolean hasOpen(int number) {
        return servers.stream().anyMatch(server -> server.number() == number && !server.isClosed());
    }

    /** {@return the server that a connection to this address reaches} */
    Optional<Server> at(InetSocketAddress address) {
        List<Server> all;
        synchronized (this) {
            all = List.copyOf(servers);
        }
        return all.stream()
                .filter(server -> address.getAddress().isLoopbackAddress() && server.listensAt(address))
                .findFirst();
    }
}
