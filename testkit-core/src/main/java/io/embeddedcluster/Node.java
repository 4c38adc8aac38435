package io.embeddedcluster;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.fault.NodeHandle;

/**
 * A handle to one node, a broker or a quorum node. A test uses it to kill, pause and restart the node.
 *
 * <p>A handle stays valid whatever happens to the node. Two handles of the same node are equal.
 *
 * <p>Threading: as {@link ClusterNode}. A method returns when the change is made. The other nodes may notice later: {@link Cluster#await()}
 * waits for that.
 */
public abstract sealed class Node implements ClusterNode permits Broker, QuorumNode, SchemaRegistry {

    private final Engine engine;
    private final NodeHandle handle;

    Node(Engine engine, NodeControl control) {
        this.engine = engine;
        this.handle = new NodeHandle(engine, control);
    }

    @Override
    public int id() {
        return handle.id();
    }

    @Override
    public String name() {
        return handle.name();
    }

    @Override
    public String address() {
        return handle.address();
    }

    @Override
    public boolean isRunning() {
        return handle.isRunning();
    }

    @Override
    public boolean isPaused() {
        return handle.isPaused();
    }

    @Override
    public void kill() {
        change(handle::kill);
    }

    @Override
    public void powerLoss() {
        change(handle::powerLoss);
    }

    @Override
    public void vanish() {
        change(handle::vanish);
    }

    /**
     * {@inheritDoc}
     *
     * @throws TestkitException if this thread is interrupted. The thread stays interrupted, and the node has ended without handing over
     */
    @Override
    public void shutdown() {
        change(handle::shutdown);
    }

    /**
     * {@inheritDoc}
     *
     * @throws IllegalStateException if the node runs; also for a quorum node that the ensemble has removed, unless its disk was wiped
     * @throws TestkitException if its port cannot be opened; the message names the port
     */
    @Override
    public void start() {
        change(handle::start);
    }

    @Override
    public void pause() {
        change(handle::pause);
    }

    @Override
    public void resume() {
        change(handle::resume);
    }

    @Override
    public void wipe() {
        change(handle::wipe);
    }

    private static void change(Runnable change) {
        try {
            change.run();
        } catch (EngineException e) {
            throw new TestkitException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Checks that the engine can do this to the node. */
    final void require(Capability capability, String what) {
        engine.require(capability, what + " " + name());
    }

    @Override
    public final boolean equals(Object other) {
        return other instanceof Node node && node.handle.equals(handle);
    }

    @Override
    public final int hashCode() {
        return handle.hashCode();
    }

    @Override
    public final String toString() {
        return name();
    }
}
