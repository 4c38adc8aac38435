package io.embeddedcluster.internal.explore.run.store;

import io.embeddedcluster.internal.jvm.SkippedTime;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Watches which servers and files the runs of a test use. Threading: any thread but an event loop. */
@FunctionalInterface
public interface StoreWatch {

    /** The watch that sees nothing. */
    StoreWatch NONE = () -> () -> SeenStores.UNKNOWN;

    /** Begins to watch one run. The result ends the watch, and returns the stores. */
    Supplier<SeenStores> begin();

    // Reference exploration#one-run-at-a-time: The testkit sees reliably which servers and files a test uses only in
    // the default mode, in which [extra JVMs run the test and skip idle time](#slower-modes). So to be safe, it makes
    // one run at a time by default if it explores with the real clock, or if it [explores an external
    // command](../ci.md#explore-a-command).
    // Reference exploration#one-run-at-a-time: If an exploration [runs with the real clock](#slower-modes), the testkit
    // can find the servers and files of a test only on Linux, by polling `/proc`. If a JUnit test runs without extra
    // JVMs, the testkit recognizes only databases.
    /** {@return a watch of this JVM, which must have no other work} It leaves out what the JVM has opened so far. */
    static StoreWatch ofWorker() {
        if (!SkippedTime.isOn()) {
            return OpenDescriptors.ofThisProcess();
        }
        return () -> {
            SeenStores unusedOfEarlierRuns = takeFromAgent();
            return StoreWatch::takeFromAgent;
        };
    }

    // Reference exploration#connections-that-the-testkit-cannot-refuse: from an [external
    // command](../ci.md#explore-a-command), such as `npm test` | It cannot refuse the connection. On Linux, it looks at
    // the command's sockets every 10 ms, and stops the exploration after the first run in which it sees such a
    // connection. On Windows and macOS, it notices nothing
    /** {@return a watch of the processes that this JVM starts during a run} It sees a forbidden server, but cannot refuse the connection. */
    static StoreWatch ofChildProcesses(NamedServers named) {
        return TcpSocket.areListed() ? OpenDescriptors.ofNewDescendants(new Outside(named, OpenPorts.now())) : NONE;
    }

    // Reference exploration#one-run-at-a-time: The testkit does not notice a file that the test writes but never reads.
    // So parallel runs can write to this file at the same time. To prevent this, set
    // `embeddedcluster.explore.workers=1`.
    private static SeenStores takeFromAgent() {
        Set<ForeignStore> stores = Stream.concat(
                        SkippedTime.takeOtherServers().stream().flatMap(server -> ForeignStore.server(server).stream()),
                        SkippedTime.takeChangeableFiles().stream().flatMap(file -> ForeignStore.file(file).stream()))
                .collect(Collectors.toSet());
        return new SeenStores(stores, true, SkippedTime.takeOtherClock());
    }
}
