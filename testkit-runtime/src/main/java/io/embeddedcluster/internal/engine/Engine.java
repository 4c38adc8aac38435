package io.embeddedcluster.internal.engine;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.history.History;
import io.embeddedcluster.internal.effect.EffectLog;
import io.embeddedcluster.internal.effect.MessageSources;
import io.embeddedcluster.internal.host.live.Refusal;
import io.embeddedcluster.internal.journal.EventJournal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * A running cluster of any system, as the user's handles see it. The engines for our own servers run them in this JVM. Other engines may
 * use real servers, containers, or a cluster that runs already.
 *
 * <p>An engine leaves out of {@link #capabilities} what it cannot do. Handles call {@link #require} before they use the engine. If a
 * capability is missing, the user gets an exception that names it.
 *
 * <p>Threading: any thread but an event loop, several at a time.
 */
public interface Engine extends AutoCloseable {

    /** The deadline of a wait, unless the test sets another one. */
    Duration WAIT_LIMIT = Duration.ofSeconds(30);

    /** How long the process of a real server may boot. Six JVMs can start at once, perhaps on a busy machine. */
    Duration BOOT_LIMIT = Duration.ofMinutes(2);

    /** {@return the engine's name, for messages} */
    String name();

    /** {@return what this engine can do} */
    Set<Capability> capabilities();

    /** {@return whether the nodes pass their connections on to this address, as a link does} */
    default boolean forwardsTo(String address) {
        return false;
    }

    /**
     * Checks that this engine has a capability.
     *
     * @param what the planned action in words, as in {@code power loss of broker-1}
     * @throws UnsupportedOperationException if this engine lacks the capability
     */
    default void require(Capability capability, String what) {
        if (!capabilities().contains(capability)) {
            throw new UnsupportedOperationException(what + " is not supported by engine " + name() + " (capability "
                    + capability.name() + "; @RequiresCapability(" + capability.name() + ") skips the test)");
        }
    }

    /**
     * Checks that the cluster is open, so that it can be changed.
     *
     * @throws IllegalStateException if the cluster is closed
     */
    default void requireOpen() {
        if (isClosed()) {
            throw new IllegalStateException("the cluster is closed");
        }
    }

    /**
     * Checks that the engine has a capability, and that the cluster is open.
     *
     * @param what as for {@link #require}
     * @throws UnsupportedOperationException if this engine lacks the capability
     * @throws IllegalStateException if the cluster is closed
     */
    default void requireOpen(Capability capability, String what) {
        require(capability, what);
        requireOpen();
    }

    /** {@return the seed of all random numbers of this cluster} */
    long seed();

    /** {@return all nodes, with the ones that the test has added; each call returns the same controls} */
    List<NodeControl> nodes();

    /** {@return the names of the nodes that lead something at present, such as the masters; a schedule kills one of them as a leader} */
    default List<String> leaders() {
        return List.of();
    }

    /** {@return whether the running nodes serve clients and have copied all data, so that the cluster survives another fault} */
    default boolean hasRecovered() {
        return true;
    }

    /** {@return whether the process of a real server has started, and does not accept connections yet} */
    default boolean isBooting() {
        return false;
    }

    /** {@return whether the node with this name refuses clients; empty if the engine does not have the port of this node} */
    default Optional<Refusal> refusal(String node) {
        return Optional.empty();
    }

    /** {@return the default deadline of a wait that begins now} A process that boots gets as much time as at the start of the cluster. */
    default Duration waitLimit() {
        return isBooting() ? WAIT_LIMIT.plus(BOOT_LIMIT) : WAIT_LIMIT;
    }

    /** {@return whether the nodes use their disks, so that a fault of a disk can act} */
    default boolean writesToDisks() {
        return true;
    }

    /** {@return whether a schedule may inject this kind of fault, if the engine has the capabilities} */
    default boolean suits(FaultKind kind) {
        return true;
    }

    /** {@return the links between the nodes} */
    Links links();

    /** {@return the places at which requests of clients come in and responses go out} */
    Edges edges();

    /** {@return the disks of the nodes} */
    Disks disks();

    /** {@return the processes of the nodes} */
    Processes processes();

    /** {@return the wall clocks of the nodes} */
    Clocks clocks();

    /** {@return the certificates of the nodes; only an engine with the capability has them} */
    Certificates certificates();

    /** {@return what happened inside the cluster, in one order} */
    EventJournal journal();

    /** {@return the effects of the worlds whose first cluster this is} */
    EffectLog effects();

    /** {@return whether the nodes can record a history} */
    default boolean hasHistory() {
        return false;
    }

    /**
     * Returns what the clients did.
     *
     * @throws UnsupportedOperationException unless {@link #hasHistory}
     */
    default History history() {
        throw new UnsupportedOperationException("a history is not supported by engine " + name());
    }

    /** {@return the topics or queues with which a test can compare effects; empty if the engine cannot read them} */
    default Optional<MessageSources> sources() {
        return Optional.empty();
    }

    /** Called between two tests. The cluster no longer reports the losses of data and the findings that it reports now. */
    default void forgetEarlierTests() {}

    /** Called between two tests that build on one another. The history no longer has the findings that it has now, but losses of data stay. */
    default void forgetEarlierFindings() {}

    /** Deletes the messages that a new consumer could read again. Returns false if such messages can remain. */
    default boolean deleteOldMessages() {
        return true;
    }

    /** {@return random numbers that depend only on this seed and name} */
    RandomGenerator random(long seed, String name);

    /**
     * Repeats an action on a thread of its own, until the returned function is called or the cluster is closed. If the action throws an
     * exception, the repetition ends, and the test fails when the cluster is closed.
     *
     * @param name the name of the action, for its thread and for messages
     * @param pause before the first round, and between two rounds
     * @return a function that ends the repetition, and returns when the last round is over
     */
    Runnable repeat(String name, Duration pause, Runnable round);

    /** Writes into the journal what a test did to the cluster. */
    void record(String kind, String detail);

    /**
     * Compares what the nodes promised to clients with what the nodes have.
     *
     * @throws EngineException if the nodes that the check needs do not answer; the message names them and says what to do
     * @throws io.embeddedcluster.internal.effect.NothingComparedException if the nodes have promised nothing
     * @throws UnsupportedOperationException without the capability {@link NodeCapability#CHECK}
     */
    default CheckResult check() {
        throw new UnsupportedOperationException(name() + " has no promises to check");
    }

    /** {@return whether the cluster is closed, or about to be closed} */
    boolean isClosed();

    /**
     * Ends all nodes at once and frees all resources. Idempotent.
     *
     * @throws IllegalStateException if code failed on a thread of the testkit; only the first call throws it
     */
    @Override
    void close();

    /** {@return whether this link has come without a request of the test} It takes part in each exploration, but is no reason for an exploration. */
    default boolean isAutomatic() {
        return false;
    }

    /** {@return whether this link stands in front of a stub} The instances of an application call it without their own ports. */
    default boolean isStub() {
        return false;
    }
}
