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

    /** {@return a watch of the processes that this JVM starts during a run} It sees a forbidden server, but cannot refuse the connection. */
    static StoreWatch ofChildProcesses(NamedServers named) {
        return TcpSocket.areListed() ? OpenDescriptors.ofNewDescendants(new Outside(named, OpenPorts.now())) : NONE;
    }

    private static SeenStores takeFromAgent() {
        Set<ForeignStore> stores = Stream.concat(
                        SkippedTime.takeOtherServers().stream().flatMap(server -> ForeignStore.server(server).stream()),
                        SkippedTime.takeChangeableFiles().stream().flatMap(file -> ForeignStore.file(file).stream()))
                .collect(Collectors.toSet());
        return new SeenStores(stores, true, SkippedTime.takeOtherClock());
    }
}
