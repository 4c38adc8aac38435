package io.embeddedcluster.internal.host.simulated;

import io.embeddedcluster.internal.host.Clock;
import io.embeddedcluster.internal.host.Fabric;
import io.embeddedcluster.internal.host.LinkLoop;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.RandomStreams;
import io.embeddedcluster.internal.journal.EventJournal;
import java.time.Duration;
import java.util.List;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Simulates machines in virtual time. The seed determines everything that happens.
 *
 * <p>{@link #step} takes the next event from a queue, sets the clock to the time of the event, and runs it. Events of the same time run in
 * the order in which they were scheduled. Code of a node takes no virtual time. The links are those of a {@link Fabric}, so splits work as
 * in a live cluster. {@link NetworkConditions} add delays, and lose or duplicate messages.
 *
 * <p>If the code of a node throws an exception or reports a bug, the run ends with a {@link SimulationFailure}.
 *
 * <p>Threading: one thread at a time. Determinism: complete, if the code of the nodes uses only its host. To test this, compare the
 * {@link #traceHash} of two runs.
 */
public final class SimulatedWorld {

    /** The wall-clock time at the start of virtual time: 2026-01-01T00:00:00Z. */
    public static final long WALL_START_MILLIS = 1_767_225_600_000L;

    private static final int FIRST_PORT = 20_001;
    private static final int MAX_EVENTS_OF_ONE_MOMENT = 100_000;

    private final long seed;
    private final RandomStreams randoms;
    private final Fabric fabric = new Fabric(problem -> defect("fabric", problem));
    private final LinkLoop loop = new WorldLoop();
    private final Trace trace = new Trace();
    private final PriorityQueue<SimulatedEvent> queue = new PriorityQueue<>();
    private final TreeMap<NodeName, SimulatedMachine> machines = new TreeMap<>();
    private final Clock clock = new VirtualClock();
    private final EventJournal journal = new EventJournal(clock::nanos);
    private NetworkConditions network = NetworkConditions.GOOD;
    private DiskConditions disk = DiskConditions.GOOD;
    private EventListener listener = host -> {};
    private long nanos;
    private int eventsOfThisMoment;
    private long nextSequence;
    private long nextFirstSequence = Long.MIN_VALUE;
    private @Nullable Throwable defect;

    /** Called after each event. */
    @FunctionalInterface
    public interface EventListener {

        /**
         * Checks the world after an event.
         *
         * @param node the node of the event, or null
         */
        void onEvent(@Nullable NodeName node);
    }

    /** Creates a world without machines, at time zero. */
    public SimulatedWorld(long seed) {
        this.seed = seed;
        this.randoms = new RandomStreams(seed);
    }

    /** Adds a machine. Its node is not started. */
    public SimulatedMachine add(NodeName name) {
        if (machines.containsKey(name)) {
            throw new IllegalArgumentException(name + " is in this world already");
        }
        fabric.add(name, loop);
        SimulatedMachine machine = new SimulatedMachine(this, name, FIRST_PORT + machines.size());
        machines.put(name, machine);
        return machine;
    }

    /** {@return the machine of a node} */
    public SimulatedMachine machine(NodeName name) {
        SimulatedMachine machine = machines.get(name);
        if (machine == null) {
            throw new IllegalArgumentException(name + " is not in this world: " + machines.keySet());
        }
        return machine;
    }

    /** {@return the machine with this port, or null} */
    @Nullable
    SimulatedMachine machineAt(int port) {
        return machines.values().stream()
                .filter(machine -> machine.port() == port)
                .findFirst()
                .orElse(null);
    }

    /** {@return the links, on which rules can be installed} */
    public Fabric fabric() {
        return fabric;
    }

    /** {@return the journal of all nodes} */
    public EventJournal journal() {
        return journal;
    }

    /** {@return the virtual clock} */
    public Clock clock() {
        return clock;
    }

    /** {@return the random streams of this world, including those of nodes and links} */
    public RandomStreams randoms() {
        return randoms;
    }

    /** {@return the seed, which determines everything} */
    public long seed() {
        return seed;
    }

    /** Changes the quality of the network for all data that is sent from now on. */
    public void network(NetworkConditions conditions) {
        network = conditions;
    }

    NetworkConditions network() {
        return network;
    }

    /** Changes the speed of disks for all syncs from now on. */
    public void disk(DiskConditions conditions) {
        disk = conditions;
    }

    DiskConditions disk() {
        return disk;
    }

    /** Sets the listener that is called after each event. {@link #step} throws what the listener throws. */
    public void afterEachEvent(EventListener newListener) {
        listener = newListener;
    }

    /** Schedules an action outside of nodes, such as a fault. */
    public void schedule(Duration delay, Runnable action) {
        scheduleEvent(nanos + delay.toNanos(), "world", null, 0, action);
    }

    SimulatedEvent scheduleEvent(long at, String kind, @Nullable SimulatedHost host, long detail, Runnable action) {
        SimulatedEvent event = new SimulatedEvent(Math.max(at, nanos), nextSequence++, kind, host, detail, action);
        queue.add(event);
        return event;
    }

    /**
     * Schedules an event for the current time, before all others that are scheduled for it. Several such events run in the order of these
     * calls.
     */
    void scheduleEventFirst(String kind, SimulatedHost host, long detail, Runnable action) {
        queue.add(new SimulatedEvent(nanos, nextFirstSequence++, kind, host, detail, action));
    }

    /**
     * Runs the next event.
     *
     * @return false if no event is scheduled
     * @throws SimulationFailure if the code of a node throws an exception or reports a bug
     */
    public boolean step() {
        SimulatedEvent event = queue.poll();
        if (event == null) {
            return false;
        }
        countEventsOfThisMoment(event);
        nanos = event.nanos();
        SimulatedHost host = event.host();
        if (event.isCancelled() || (host != null && host.isOverOrKeeps(event))) {
            return true;
        }
        NodeName node = host == null ? null : host.name();
        trace.add(nanos, event.kind(), node == null ? "" : node.value(), event.detail());
        if (host == null) {
            event.action().run();
        } else {
            runNodeCode(host, event);
        }
        failOnDefect();
        listener.onEvent(node);
        return true;
    }

    /** Detects a node that keeps scheduling tasks without a delay, so that virtual time cannot advance. */
    private void countEventsOfThisMoment(SimulatedEvent event) {
        eventsOfThisMoment = event.nanos() == nanos ? eventsOfThisMoment + 1 : 0;
        if (eventsOfThisMoment == MAX_EVENTS_OF_ONE_MOMENT) {
            throw new SimulationFailure(
                    seed,
                    Duration.ofNanos(nanos),
                    new IllegalStateException(MAX_EVENTS_OF_ONE_MOMENT + " events without time going on, the last is "
                            + event.kind() + " " + event.detail() + " of "
                            + (event.host() == null ? "the world" : event.host().name())));
        }
    }

    private void runNodeCode(SimulatedHost host, SimulatedEvent event) {
        try {
            event.action().run();
        } catch (Throwable problem) {
            host.defect(problem);
        }
    }

    private void failOnDefect() {
        if (defect != null) {
            throw new SimulationFailure(seed, Duration.ofNanos(nanos), defect);
        }
    }

    void defect(NodeName node, Throwable problem) {
        defect(node.value(), problem);
    }

    private void defect(String where, Throwable problem) {
        journal.record(where, "defect", problem.toString());
        if (defect == null) {
            defect = problem;
        }
    }

    /** Runs all events within this span of virtual time. */
    public void runFor(Duration span) {
        long end = nanos + span.toNanos();
        while (!queue.isEmpty() && queue.element().nanos() <= end) {
            step();
        }
        nanos = end;
    }

    /**
     * Runs events until the condition is true.
     *
     * @param limit the maximum virtual time
     * @return whether the condition became true
     */
    public boolean runUntil(BooleanSupplier condition, Duration limit) {
        long end = nanos + limit.toNanos();
        while (!condition.getAsBoolean()) {
            if (queue.isEmpty() || queue.element().nanos() > end) {
                return false;
            }
            step();
        }
        return true;
    }

    /** {@return a hash of all events so far: their times, nodes, kinds and contents} */
    public long traceHash() {
        return trace.hash();
    }

    /** {@return how many events have happened} */
    public long eventCount() {
        return trace.count();
    }

    /** Records a line of text for each event from now on, to find the first difference between two runs. */
    public void keepTrace() {
        trace.keepLines();
    }

    /** {@return the recorded lines} */
    public List<String> traceLines() {
        return trace.lines();
    }

    /** The virtual time. The wall clock advances at the same speed. */
    private final class VirtualClock implements Clock {

        @Override
        public long nanos() {
            return nanos;
        }

        @Override
        public long wallMillis() {
            return WALL_START_MILLIS + millis();
        }
    }

    /** The event loop of all links. It runs tasks at once. */
    private final class WorldLoop implements LinkLoop {

        @Override
        public void execute(Runnable task) {
            task.run();
        }

        @Override
        public void executeAfter(Duration delay, Runnable task) {
            scheduleEvent(nanos + delay.toNanos(), "arrival", null, 0, task);
        }

        @Override
        public long nanos() {
            return nanos;
        }
    }
}
