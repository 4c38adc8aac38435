package io.embeddedcluster.internal.explore.run.store;

import io.embeddedcluster.internal.host.UninterruptibleWait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Looks again and again at the sockets and files that some processes have open. It needs no agent, but it needs Linux, and it can miss a descriptor
 * that is open for only some milliseconds.
 *
 * <p>Threading: a thread of its own.
 */
final class OpenDescriptors {

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(10);

    /** A new socket can have no address yet. A socket that still has no address after so many looks is no TCP socket. */
    private static final int MOST_LOOKS_AT_SOCKET = 3;

    private static final Set<PosixFilePermission> READ_AND_WRITE =
            Set.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);

    private final Supplier<Stream<ProcessHandle>> processes;
    private final Set<String> ignored;
    private final Function<InetSocketAddress, Optional<ForeignStore>> serverAt;
    private final CountDownLatch end = new CountDownLatch(1);
    private final Map<String, Integer> lookCounts = new HashMap<>();
    private final Set<Integer> ownPorts = new HashSet<>();
    private final Set<ForeignStore> servers = new HashSet<>();
    private final Set<String> files = new HashSet<>();

    private OpenDescriptors(
            Supplier<Stream<ProcessHandle>> processes,
            Set<String> ignored,
            Function<InetSocketAddress, Optional<ForeignStore>> serverAt) {
        this.serverAt = serverAt;
        this.processes = processes;
        this.ignored = ignored;
    }

    static StoreWatch ofThisProcess() {
        Set<String> earlier = targetsOf(ProcessHandle.current());
        return () -> begin(() -> Stream.of(ProcessHandle.current()), earlier, ForeignStore::server);
    }

    static StoreWatch ofNewDescendants(Outside outside) {
        ProcessHandle self = ProcessHandle.current();
        return () -> {
            Set<ProcessHandle> earlier = self.descendants().collect(Collectors.toSet());
            // Until a new process has loaded its program, it has the descriptors of this JVM.
            return begin(
                    () -> self.descendants().filter(each -> !earlier.contains(each)),
                    targetsOf(self),
                    address -> outside.serverAt(address).or(() -> ForeignStore.server(address)));
        };
    }

    /** {@return the servers outside to which some processes have a connection at this moment} */
    static Set<ForeignStore> serversOf(List<ProcessHandle> processes, Outside outside) {
        OpenDescriptors watch = new OpenDescriptors(processes::stream, Set.of(), outside::serverAt);
        watch.end.countDown();
        return !TcpSocket.areListed()
                ? Set.of()
                : watch.lookUntilEnd().all().stream()
                        .filter(store -> store.kind() != ForeignStore.Kind.FILE)
                        .collect(Collectors.toSet());
    }

    private static Supplier<SeenStores> begin(
            Supplier<Stream<ProcessHandle>> processes,
            Set<String> ignored,
            Function<InetSocketAddress, Optional<ForeignStore>> serverAt) {
        if (!TcpSocket.areListed()) {
            return StoreWatch.NONE.begin();
        }
        OpenDescriptors watch = new OpenDescriptors(processes, ignored, serverAt);
        CompletableFuture<SeenStores> seen = CompletableFuture.supplyAsync(watch::lookUntilEnd, work -> {
            Thread thread = new Thread(work, "embedded-cluster-stores");
            thread.setDaemon(true);
            thread.start();
        });
        return () -> {
            watch.end.countDown();
            return seen.join();
        };
    }

    private SeenStores lookUntilEnd() {
        try {
            do {
                look();
            } while (!UninterruptibleWait.on(end, BETWEEN_LOOKS));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the sockets of this machine", e);
        }
        return new SeenStores(
                Stream.concat(servers.stream(), files.stream().flatMap(file -> ForeignStore.file(file).stream()))
                        .collect(Collectors.toSet()),
                false);
    }

    private void look() throws IOException {
        Set<String> open =
                processes.get().flatMap(each -> targetsOf(each).stream()).collect(Collectors.toSet());
        Set<String> newSockets = new HashSet<>();
        for (String target : open) {
            if (ignored.contains(target)) {
                continue;
            }
            if (target.startsWith("/")) {
                files.add(target);
            } else if (target.startsWith("socket:")
                    && lookCounts.merge(target, 1, Integer::sum) <= MOST_LOOKS_AT_SOCKET) {
                newSockets.add(target);
            }
        }
        if (!newSockets.isEmpty()) {
            noteServers(newSockets);
        }
    }

    private void noteServers(Set<String> newSockets) throws IOException {
        List<TcpSocket> sockets = TcpSocket.all();
        // The listener of each connection in the table has been opened before this look at the descriptors.
        Set<String> own = Stream.concat(processes.get(), Stream.of(ProcessHandle.current()))
                .flatMap(each -> targetsOf(each).stream())
                .collect(Collectors.toSet());
        sockets.stream()
                .filter(socket -> socket.listens() && own.contains(socket.target()))
                .forEach(socket -> ownPorts.add(socket.local().getPort()));
        for (TcpSocket socket : sockets) {
            if (newSockets.contains(socket.target())) {
                lookCounts.put(socket.target(), socket.isConnecting() ? 0 : MOST_LOOKS_AT_SOCKET);
                if (isClient(socket) && !leadsToOwnPort(socket)) {
                    serverAt.apply(socket.remote()).ifPresent(servers::add);
                }
            }
        }
    }

    private boolean isClient(TcpSocket socket) {
        return !socket.isConnecting() && !ownPorts.contains(socket.local().getPort()) && !socket.listens();
    }

    private boolean leadsToOwnPort(TcpSocket socket) {
        return socket.leadsToThisMachine() && ownPorts.contains(socket.remote().getPort());
    }

    /** {@return the targets of the descriptors that a process can both read and write} */
    private static Set<String> targetsOf(ProcessHandle process) {
        Set<String> targets = new HashSet<>();
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(Path.of("/proc/" + process.pid() + "/fd"))) {
            descriptors.forEach(descriptor -> addTarget(descriptor, targets));
        } catch (IOException | DirectoryIteratorException hasEnded) {
            // A process that has ended has no descriptors.
        }
        return targets;
    }

    /** The permissions of the link are the mode of the descriptor. */
    private static void addTarget(Path descriptor, Set<String> targets) {
        try {
            if (Files.getPosixFilePermissions(descriptor, LinkOption.NOFOLLOW_LINKS)
                    .containsAll(READ_AND_WRITE)) {
                targets.add(Files.readSymbolicLink(descriptor).toString());
            }
        } catch (IOException isClosed) {
            // The process has closed the descriptor meanwhile.
        }
    }
}
