package io.embeddedcluster.internal.host;

import io.embeddedcluster.internal.edge.Edge;
import io.embeddedcluster.internal.journal.NodeJournal;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Everything that one run of a node can use: clock, timers, random numbers, disk and network.
 *
 * <p>Each start of a node creates a new host, and its crash or stop ends it. Only the disk survives. After the end of a run, the node gets
 * no tasks, timers or connection events of that run.
 *
 * <p>Threading: the node calls all methods on its event loop, and all callbacks run there.
 */
public interface Host {

    /** {@return the name of the node} */
    NodeName name();

    /** {@return the node's clock} */
    Clock clock();

    /** {@return timers that fire on this node's event loop} */
    Timers timers();

    /**
     * Returns a random stream of this node. The name and the seed of the cluster determine its numbers. Streams are independent: drawing
     * from one does not change the numbers of another.
     */
    RandomGenerator random(String stream);

    /** {@return the node's disk, which survives restarts} */
    Disk disk();

    /** {@return the node's connection to other nodes and to clients} */
    Network network();

    /** {@return the edge, with the rules that a test has installed for requests} */
    Edge edge();

    /** {@return the journal, in which the node records events} */
    NodeJournal journal();

    /** {@return facts about the machine, for operators; unknown for a simulated machine} */
    default Environment environment() {
        return Environment.UNKNOWN;
    }

    /** Runs the task later on this node's event loop, after the tasks that are already queued. */
    void execute(Runnable task);

    /**
     * Does long work of this node on another thread, so that the other nodes go on. The work begins after the present task, and the node gets no
     * event until it has the result. The work may use the node's memory, {@link #clock}, {@link #journal} and {@link #execute}, and must often ask
     * {@link #isAbandoned}.
     */
    default <T> void workAside(Supplier<T> work, Consumer<T> whenDone) {
        whenDone.accept(work.get());
    }

    /** {@return whether the work of {@link #workAside} must stop, because the run has ended} */
    default boolean isAbandoned() {
        return false;
    }

    /** Runs the action at the end of this run, also after a crash. A node needs this only for memory outside of the heap. */
    void whenOver(Runnable action);

    /**
     * Reports a bug of the testkit, such as a broken invariant or an unexpected exception. It is written to the journal, and fails the test
     * at its end. Exceptions that callbacks throw are reported in the same way, and all clients of a live cluster then lose their connections.
     */
    void defect(Throwable problem);
}
