package io.embeddedcluster.internal.explore.run.store;

import io.embeddedcluster.internal.explore.run.store.ForeignStore.Kind;
import io.embeddedcluster.internal.jvm.LoadedAgent;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Refuses each connection of this JVM to a server {@link Outside} that the user has not named. Threading: any thread. */
public final class OutsideGuard implements AutoCloseable {

    /** Testcontainers must reach Docker and its reaper. A datagram socket also connects only to learn its own address. */
    private static final List<String> FREE_CALLERS = List.of(
            "com.github.dockerjava.",
            "org.testcontainers.dockerclient.",
            "org.testcontainers.utility.",
            "sun.nio.ch.DatagramChannelImpl");

    private final Outside outside;
    private final BooleanSupplier isThreadOfRun;
    private final Set<ForeignStore> seen = ConcurrentHashMap.newKeySet();

    /** The connections that may write. Each decision can need the list of all ports. */
    private final Set<Connection> passed = ConcurrentHashMap.newKeySet();

    /** Among them are the workers, which have their own guards. */
    private final Set<ProcessHandle> earlierProcesses =
            ProcessHandle.current().descendants().collect(Collectors.toSet());

    private final Runnable removal;

    private record Connection(InetSocketAddress peer, int ownPort) {}

    /**
     * Begins to guard.
     *
     * @param isThreadOfRun says whether the guard applies to the present thread
     */
    public OutsideGuard(LoadedAgent agent, Outside outside, BooleanSupplier isThreadOfRun) {
        this.outside = outside;
        this.isThreadOfRun = isThreadOfRun;
        removal = agent.guardConnections(this::refusal);
    }

    /** @param ownPort 0 for a connect */
    private Optional<String> refusal(InetSocketAddress peer, int ownPort) {
        Connection connection = new Connection(peer, ownPort);
        if (!isThreadOfRun.getAsBoolean() || passed.contains(connection)) {
            return Optional.empty();
        }
        Optional<ForeignStore> server = outside.serverAt(peer);
        if (server.isPresent() && !isFree(ownPort)) {
            seen.add(server.get());
            if (server.get().kind() == Kind.FORBIDDEN) {
                return Optional.of("A repeat of the test may reach "
                        + server.get().place() + " only with "
                        + NamedServers.OPTION
                        + outside.named().with(List.of(server.get().place())));
            }
        }
        if (ownPort != 0) {
            passed.add(connection);
        }
        return Optional.empty();
    }

    /** The build tool has connected this JVM before the first test. A server of the test may answer each client. */
    private boolean isFree(int ownPort) {
        return outside.earlier().connected().contains(ownPort)
                || StackWalker.getInstance()
                        .walk(frames -> frames.anyMatch(
                                frame -> FREE_CALLERS.stream().anyMatch(frame.getClassName()::startsWith)))
                || (ownPort != 0 && OpenPorts.now().listeners().containsKey(ownPort));
    }

    // Reference exploration#connections-that-the-testkit-cannot-refuse: from a child process of a JUnit test | It
    // cannot refuse the connection. On Linux, it looks at the sockets of the child once, at the end of the test method,
    // and stops the exploration if it sees such a connection
    /** Notes the open connections of child processes, which no agent can refuse. */
    public void lookAtChildProcesses() {
        seen.addAll(OpenDescriptors.serversOf(
                ProcessHandle.current()
                        .descendants()
                        .filter(each -> !earlierProcesses.contains(each))
                        .toList(),
                outside));
    }

    /** {@return the servers outside that this JVM has reached, or has tried to reach, since the last call} */
    public SeenStores take() {
        Set<ForeignStore> taken = new HashSet<>(seen);
        seen.removeAll(taken);
        return new SeenStores(taken, false);
    }

    @Override
    public void close() {
        removal.run();
    }
}
