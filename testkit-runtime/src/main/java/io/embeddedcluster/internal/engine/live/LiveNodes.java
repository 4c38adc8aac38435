package io.embeddedcluster.internal.engine.live;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.internal.effect.EffectLog;
import io.embeddedcluster.internal.engine.Defects;
import io.embeddedcluster.internal.engine.DurationText;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.host.Fabric;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.RandomStreams;
import io.embeddedcluster.internal.host.live.LiveCluster;
import io.embeddedcluster.internal.host.live.LiveMachine;
import io.embeddedcluster.internal.host.live.ProgramPort;
import io.embeddedcluster.internal.host.live.certificate.CertificateAuthority;
import io.embeddedcluster.internal.journal.EventJournal;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of one running cluster, with the cluster's journal and the defects of the testkit that were detected. It works for every kind
 * of server.
 *
 * <p>Threading: any thread but an event loop.
 */
public final class LiveNodes implements AutoCloseable {

    /** How long a cluster may take to start. Only an overloaded machine needs this long. */
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    /** How many lines of the journal the message of a timeout shows. */
    private static final int JOURNAL_LINES = 100;

    /** The address on which all nodes listen. */
    public static final String ADDRESS = "127.0.0.1";

    private final long seed;
    private final LiveCluster machines;
    private final List<NodeSlot<?>> slots = new CopyOnWriteArrayList<>();
    private final List<Consumer<NodeSlot<?>>> installations = new ArrayList<>();
    private final AtomicBoolean closed = new AtomicBoolean();
    private final Defects reports = new Defects(this::defects);
    private volatile boolean isUp;

    /** Exists from the first question on, because most tests have no effects. */
    private @Nullable EffectLog effects;

    private volatile long testBeginMicros;

    /**
     * Begins without nodes.
     *
     * @param seed the seed of all random numbers
     * @throws EngineException if too few file descriptors are free
     */
    public LiveNodes(long seed) {
        this.seed = seed;
        try {
            this.machines = new LiveCluster(ADDRESS, seed);
        } catch (UncheckedIOException e) {
            throw new EngineException(String.valueOf(e.getMessage()), e);
        }
    }

    /** {@return the seed that the user chose, or another one if the user chose 0} */
    public static long seedFor(long chosen) {
        long seed = chosen;
        while (seed == 0) {
            seed = RandomStreams.freshSeed();
        }
        return seed;
    }

    /**
     * Adds a node and reserves its port. The node is down until its slot starts it.
     *
     * @param port the port for clients, or 0 for any free port
     * @param program makes the node each time it starts
     * @throws EngineException if the port is taken
     */
    public <P extends NodeProgram> NodeSlot<P> add(
            NodeName name, int port, DiskPolicy disk, Function<Host, P> program) {
        LiveMachine machine = addMachine(name, port, disk);
        Consumer<String> lifecycle = kind -> {
            String detail = "port=" + machine.address().getPort();
            if (isUp) {
                journal().recordByTest(name.value(), kind, detail);
            } else {
                journal().record(name.value(), kind, detail);
            }
        };
        NodeSlot<P> slot = new NodeSlot<>(machine, disk, program, lifecycle);
        synchronized (installations) {
            slots.add(slot);
            installations.forEach(installation -> installation.accept(slot));
        }
        return slot;
    }

    /**
     * Installs something in each node, also in the nodes that are added later.
     *
     * @param installation returns a function that removes it from one node
     * @return a function that removes it from all nodes
     */
    Runnable installInEach(Function<NodeSlot<?>, Runnable> installation) {
        List<Runnable> removals = new CopyOnWriteArrayList<>();
        Consumer<NodeSlot<?>> install = slot -> removals.add(installation.apply(slot));
        synchronized (installations) {
            slots.forEach(install);
            installations.add(install);
        }
        return () -> {
            synchronized (installations) {
                installations.remove(install);
            }
            removals.forEach(Runnable::run);
        };
    }

    private LiveMachine addMachine(NodeName name, int port, DiskPolicy disk) {
        try {
            return machines.add(name, port, disk.space());
        } catch (UncheckedIOException e) {
            throw new EngineException(String.valueOf(e.getMessage()), e);
        }
    }

    LiveMachine machine(NodeName name) {
        return machines.machine(name);
    }

    /**
     * Reserves one more port for the clients of a node that has not started yet. Faults treat all ports of a node alike.
     *
     * @param port the port, or 0 for any free port
     * @throws EngineException if the port is taken
     */
    public void addPort(NodeSlot<?> slot, int port) {
        try {
            machines.addPort(slot.name(), port);
        } catch (UncheckedIOException e) {
            throw new EngineException(String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Opens a port for programs outside of this JVM that belong to nodes, and returns its number.
     *
     * @throws UncheckedIOException if no port can be opened
     */
    public int openProgramPort(ProgramPort.Owners owners) {
        return machines.openProgramPort(owners);
    }

    /** Ends a node and frees its ports. */
    public void remove(NodeSlot<?> slot) {
        slots.remove(slot);
        machines.remove(slot.name());
    }

    /** Marks the cluster as started. From now on, the journal says that the test starts and stops nodes. */
    public void markUp() {
        isUp = true;
    }

    /** {@return the slots of all nodes, in the order in which they were added} */
    public List<NodeSlot<?>> slots() {
        return slots;
    }

    /**
     * Returns the slot of a node.
     *
     * @throws IllegalArgumentException if there is no node of that name
     */
    public NodeSlot<?> slot(String node) {
        return slots.stream()
                .filter(slot -> slot.name().value().equals(node))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(node + " is not a node of this cluster"));
    }

    /**
     * Waits until a condition is true, at most as long as a cluster may take to start.
     *
     * @throws EngineException if the condition did not become true in time, and for the reasons of the other {@code await}
     */
    public void await(String what, BooleanSupplier condition) {
        if (!await(what, START_TIMEOUT, condition)) {
            throw new EngineException("waited " + DurationText.of(START_TIMEOUT) + " until " + what + ", in vain\n"
                    + journal().story(JOURNAL_LINES));
        }
    }

    /**
     * Returns whether the condition became true in time. While the cluster starts, any defect ends the wait. Later, only a new defect
     * does.
     *
     * @throws EngineException if a node has a defect, the cluster is closed, or the thread is interrupted
     */
    public boolean await(String what, Duration limit, BooleanSupplier condition) {
        int known = isUp ? defects().size() : 0;
        BooleanSupplier checked = () -> {
            if (isClosed()) {
                throw new EngineException("waited until " + what + ", but the cluster was closed");
            }
            defects().stream().skip(known).findFirst().ifPresent(defect -> {
                throw new EngineException("waited until " + what + ", but a node failed: " + defect, defect);
            });
            return condition.getAsBoolean();
        };
        return isUp ? Polling.await(what, limit, checked) : Polling.awaitEagerly(what, limit, checked);
    }

    /** {@return the seed of all random numbers of this cluster} */
    public long seed() {
        return seed;
    }

    /** {@return the links between the nodes} */
    public Fabric fabric() {
        return machines.fabric();
    }

    /** {@return the authority that issues the certificates of this cluster} */
    public CertificateAuthority authority() {
        return machines.authority();
    }

    /** {@return the journal of this cluster} */
    public EventJournal journal() {
        return machines.journal();
    }

    /** {@return the effects that this cluster keeps} */
    public synchronized EffectLog effects() {
        if (effects == null) {
            effects = new EffectLog(journal()::tick);
        }
        return effects;
    }

    private synchronized void closeEffects() {
        if (effects != null) {
            effects.close();
        }
    }

    /** Returns the random numbers of the faults with this description. They do not depend on the faults of earlier tests. */
    RandomGenerator faultRandom(String description) {
        return new RandomStreams(seed).child("faults").stream(description);
    }

    /** Records a defect of the testkit outside of node code. */
    public void defect(String where, Throwable problem) {
        machines.defect(where, problem);
    }

    /** {@return the unexpected exceptions on threads of the testkit so far} */
    public List<Throwable> defects() {
        return machines.defects();
    }

    /** {@return whether the cluster is closed, or about to be closed} */
    public boolean isClosed() {
        return closed.get();
    }

    /**
     * Ends all nodes at once and frees all resources. Idempotent.
     *
     * @throws IllegalStateException if code failed on a thread of the testkit, and no earlier call has said so
     */
    @Override
    public void close() {
        closed.set(true);
        closeEffects();
        machines.close();
        requireNoNewDefect();
    }

    /** As {@link Defects#requireNoNew}. */
    void requireNoNewDefect() {
        reports.requireNoNew();
    }

    /** Notes that another test begins, and forgets the findings of earlier checks of effects. */
    void beginTest() {
        testBeginMicros = journal().tick();
        effects().forgetFindings();
    }

    /** {@return when the present test began; 0 if no test has run before it} */
    public long testBeginMicros() {
        return testBeginMicros;
    }

    /** {@return the findings whose stories have not ended before the present test} */
    public List<Finding> ofPresentTest(List<Finding> findings) {
        return findings.stream()
                .filter(finding -> finding.endMicros() >= testBeginMicros)
                .toList();
    }
}
