package io.embeddedcluster.internal.fault;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.engine.NodeControl;

/**
 * The handle of a node. Before each change, it checks that the engine can make the change, and that the cluster is open. Two handles of one
 * node are equal.
 *
 * <p>Threading: any thread but an event loop.
 */
public class NodeHandle implements ClusterNode {

    private final Engine engine;
    private final NodeControl control;

    /** Makes a handle for one node of the engine. */
    public NodeHandle(Engine engine, NodeControl control) {
        this.engine = engine;
        this.control = control;
    }

    @Override
    public final int id() {
        return control.id();
    }

    @Override
    public final String name() {
        return control.name();
    }

    @Override
    public final String address() {
        return control.address();
    }

    @Override
    public final boolean isRunning() {
        return control.isRunning();
    }

    @Override
    public final boolean isPaused() {
        return control.isPaused();
    }

    @Override
    public final void kill() {
        disturb(NodeCapability.KILL, "kill of", control::kill);
    }

    @Override
    public final void powerLoss() {
        disturb(NodeCapability.POWER_LOSS, "power loss of", control::powerLoss);
    }

    @Override
    public final void vanish() {
        disturb(NodeCapability.POWER_LOSS, "vanishing of", control::vanish);
    }

    @Override
    public final void shutdown() {
        disturb(NodeCapability.SHUTDOWN, "shutdown of", control::shutdown);
    }

    @Override
    public final void start() {
        change(NodeCapability.RESTART, "restart of", control::start);
    }

    @Override
    public final void pause() {
        disturb(NodeCapability.PAUSE, "pause of", control::pause);
    }

    @Override
    public final void resume() {
        change(NodeCapability.PAUSE, "resume of", control::resume);
    }

    @Override
    public final void wipe() {
        disturb(NodeCapability.WIPE, "wipe of", control::wipe);
    }

    private void disturb(Capability capability, String what, Runnable change) {
        TestTurn.beforeFault(engine, what + " " + this);
        change(capability, what, change);
    }

    private void change(Capability capability, String what, Runnable change) {
        engine.require(capability, what + " " + this);
        if (engine.isClosed()) {
            throw new IllegalStateException(this + " is of a cluster that is closed");
        }
        change.run();
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // only the same object counts
    public final boolean equals(Object other) {
        return other instanceof NodeHandle handle && handle.control == control;
    }

    @Override
    public final int hashCode() {
        return System.identityHashCode(control);
    }

    @Override
    public final String toString() {
        return name();
    }
}
