package io.embeddedcluster.internal.catalog;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.world.Instance;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/** One occurrence of a moment, as the action of a {@link FaultType} sees it. Each wait ends at once if the test has ended. Threading: the action's thread. */
public interface FaultContext {

    /** {@return the request; for an effect, it has only the name {@link FaultType#EFFECT}} */
    EdgeRequest request();

    /** {@return the node that has got the request; an effect has no node} */
    ClusterNode node();

    /** {@return the instance of the moment, for a fault that needs an instance} */
    Instance instance();

    /** {@return whether several threads of the application have written to this system} Only the agent sees them, and only on blocking sockets. */
    boolean hasSeveralWritingThreads();

    /** Lets the request, the response or the effect go on. */
    void release();

    /** Says whether the fault has found something to act on, such as a member of a group. Otherwise the case has no result. */
    void reportTarget(boolean isFound);

    /** Waits for some time. In a worker, a long sleep fails if the clock does not jump. */
    void sleep(Duration time);

    /** Lets the moment go on under some faults, and closes the faults after some time. */
    default void keep(List<Fault> faults, Duration time) {
        try {
            release();
            sleep(time);
        } finally {
            faults.forEach(Fault::close);
        }
    }

    /** Kills a node, lets the moment go on, and starts the node after some time. */
    default void keepDown(ClusterNode node, Duration time) {
        node.kill();
        try {
            release();
            sleep(time);
        } finally {
            node.start();
        }
    }

    /** As {@link #sleep}, but ends early if the server reports that the connection of the held request or response has ended. */
    void sleepWhileConnected(Duration time);

    /** {@return whether the server has reported that the connection of the held request or response has ended} */
    boolean isDisconnected();

    /** Waits for a condition, but not longer than the limit. */
    void await(Duration limit, BooleanSupplier condition);

    /** {@return whether the fault is closed} An effect that outlasts the action must end then. It never blocks, and any thread may call it. */
    boolean isClosed();

    /** Waits until the other clients have noticed the fault, and have done the work that they can do. */
    void awaitOthers();

    /** As {@link #awaitOthers}, but only until the others have begun their work. So a zombie comes back while the test still runs. */
    void awaitTakeover();
}
