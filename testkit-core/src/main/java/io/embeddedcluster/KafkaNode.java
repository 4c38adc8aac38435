package io.embeddedcluster;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.fault.NodeHandle;

/** The common part of a {@link Node} and a {@link SchemaRegistry}. {@code Node} is published as sealed, so it can get no further subclass. */
abstract class KafkaNode implements ClusterNode {

    private final Engine engine;
    private final NodeHandle handle;

    KafkaNode(Engine engine, NodeControl control) {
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
        return other instanceof KafkaNode node && node.handle.equals(handle);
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
