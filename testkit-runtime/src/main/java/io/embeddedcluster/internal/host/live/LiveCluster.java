package io.embeddedcluster.internal.host.live;

import io.embeddedcluster.internal.host.Clock;
import io.embeddedcluster.internal.host.DiskSpace;
import io.embeddedcluster.internal.host.Fabric;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.RandomStreams;
import io.embeddedcluster.internal.host.UninterruptibleWait;
import io.embeddedcluster.internal.host.live.certificate.CertificateAuthority;
import io.embeddedcluster.internal.journal.EventJournal;
import io.netty.channel.EventLoop;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/**
 * The machines of one cluster, with the network, journal, clock and seed that they share.
 *
 * <p>Threading: any thread except event loops.
 */
public final class LiveCluster implements AutoCloseable {

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

    private final String bindAddress;
    private final RandomStreams randoms;
    private final Fabric fabric = new Fabric(problem -> defect("fabric", problem));
    private final EventLoops loops = EventLoops.own();
    private final EventLoop loop = loops.next();
    private final ClusterClock clock = new ClusterClock(loop);
    private final EventJournal journal;
    private final Map<NodeName, LiveMachine> machines = new ConcurrentSkipListMap<>();
    private final Set<Throwable> defects = new LinkedHashSet<>();
    private final Sockets programSockets = new Sockets();
    private final Object tlsLock = new Object();
    private @Nullable CertificateAuthority authority;
    private @Nullable ServerCertificate certificate;
    private boolean closed;

    /**
     * Creates a cluster without machines.
     *
     * @param bindAddress the address at which all nodes listen, normally {@code 127.0.0.1}
     * @param seed the start of all random numbers of the cluster
     * @throws UncheckedIOException if too few file descriptors are free
     */
    public LiveCluster(String bindAddress, long seed) {
        this.bindAddress = bindAddress;
        this.randoms = new RandomStreams(seed);
        this.journal = new EventJournal(clock::nanos, clock.stalls());
    }

    /**
     * Adds a machine, and reserves its port. Its node is not started.
     *
     * @param port the port for clients, or 0 for any free port
     * @param diskSpace the space for the machine's disk
     * @throws UncheckedIOException if the port is not available
     * @throws IllegalStateException if the cluster is closed
     */
    public synchronized LiveMachine add(NodeName name, int port, DiskSpace diskSpace) {
        LiveMachine machine = new LiveMachine(this, name, diskSpace, loop, reserve(name, port));
        fabric.add(name, machine);
        machines.put(name, machine);
        return machine;
    }

    /**
     * Reserves one more port for the clients of a node that has not started yet.
     *
     * @param port the port, or 0 for any free port
     * @throws UncheckedIOException if the port is not available
     * @throws IllegalStateException if the cluster is closed
     */
    public synchronized void addPort(NodeName name, int port) {
        machine(name).addPort(reserve(name, port));
    }

    /**
     * Opens a {@link ProgramPort}, and returns its number.
     *
     * @throws UncheckedIOException if no port can be opened
     */
    public int openProgramPort(ProgramPort.Owners owners) {
        return ProgramPort.open(this, programSockets, owners);
    }

    private PortReservation reserve(NodeName name, int port) {
        if (closed) {
            throw new IllegalStateException("the cluster is closed");
        }
        return PortReservation.take(name.value(), bindAddress, port);
    }

    /** {@return the authority that the nodes and clients of this cluster trust, and no others} */
    public CertificateAuthority authority() {
        synchronized (tlsLock) {
            if (authority == null) {
                authority = CertificateAuthority.ofCluster();
            }
            return authority;
        }
    }

    /** {@return the certificate of all nodes without a fault} */
    ServerCertificate certificate() {
        synchronized (tlsLock) {
            if (certificate == null) {
                certificate = ServerCertificate.valid(authority());
            }
            return certificate;
        }
    }

    /** {@return the links between the machines} */
    public Fabric fabric() {
        return fabric;
    }

    /** {@return the journal of this cluster} */
    public EventJournal journal() {
        return journal;
    }

    /** {@return the clock that all machines share} */
    public Clock clock() {
        return clock;
    }

    /** {@return the bugs of the testkit that were detected so far: exceptions of node code, and broken invariants} */
    public List<Throwable> defects() {
        synchronized (defects) {
            return new ArrayList<>(defects);
        }
    }

    void defect(NodeName node, Throwable problem) {
        defect(node.value(), problem);
    }

    /** Records a bug of the testkit, which fails the test. */
    public void defect(String where, Throwable problem) {
        StringWriter trace = new StringWriter();
        problem.printStackTrace(new PrintWriter(trace));
        journal.record(where, "defect", trace.toString());
        synchronized (defects) {
            defects.add(problem);
        }
    }

    /**
     * Records an exception that has ended a task in the middle. The testkit cannot know which client waits for this task, perhaps at another node. So
     * each client loses its connection.
     */
    void taskFailed(NodeName node, Throwable problem) {
        defect(node, problem);
        loops.execute(loop, () -> machines.values().forEach(LiveMachine::resetClients));
    }

    EventLoops loops() {
        return loops;
    }

    /** {@return the event loop of all machines of this cluster} */
    EventLoop loop() {
        return loop;
    }

    RandomStreams randoms() {
        return randoms;
    }

    /** {@return the machine of a node} */
    public LiveMachine machine(NodeName name) {
        LiveMachine machine = find(name);
        if (machine == null) {
            throw new IllegalArgumentException(name + " is not a node of this cluster: " + machines.keySet());
        }
        return machine;
    }

    /** {@return the machine of a node, or null if it was removed} */
    @Nullable
    LiveMachine find(NodeName name) {
        return machines.get(name);
    }

    /**
     * Kills a node and removes its machine. Then its port is free. An interrupt does not end this method, because the interrupt may be the
     * reason for removing the node. Does nothing if the cluster is closed.
     *
     * @throws IllegalStateException if the machine does not end in time
     */
    public synchronized void remove(NodeName name) {
        if (closed) {
            return;
        }
        LiveMachine machine = machine(name);
        CountDownLatch ended = new CountDownLatch(1);
        machine.execute(() -> machine.close(ended::countDown));
        if (!UninterruptibleWait.on(ended, CLOSE_TIMEOUT)) {
            throw new IllegalStateException(name + " did not end within " + CLOSE_TIMEOUT.toSeconds() + " s");
        }
        machines.remove(name);
        fabric.remove(name);
        machine.release();
    }

    /**
     * Kills all nodes, and releases the ports and event loops. If another thread is already closing the cluster, this method waits for it.
     * An interrupt does not end this method.
     *
     * @throws IllegalStateException if a machine does not end in time
     */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        loops.execute(loop, () -> programSockets.closeAll(() -> {}));
        CountDownLatch ended = new CountDownLatch(machines.size());
        for (LiveMachine machine : machines.values()) {
            machine.execute(() -> machine.close(ended::countDown));
        }
        try {
            if (!UninterruptibleWait.on(ended, CLOSE_TIMEOUT)) {
                throw new IllegalStateException(ended.getCount() + " of " + machines.size()
                        + " machines did not end within " + CLOSE_TIMEOUT.toSeconds() + " s");
            }
        } finally {
            machines.values().forEach(LiveMachine::release);
            clock.stop();
            loops.leave();
        }
    }
}
