package io.embeddedcluster.zeromq;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.fault.EngineHandle;
import io.embeddedcluster.internal.fault.ForwardingCluster;
import io.embeddedcluster.world.RunningCluster;
import io.embeddedcluster.zeromq.internal.catalog.SocketFaults;
import io.embeddedcluster.zeromq.internal.engine.LinkPlan;
import io.embeddedcluster.zeromq.internal.engine.ZeroMqEngine;

/**
 * A link between ZeroMQ sockets that knows ZMTP 3. One socket binds {@link #boundEndpoint()}, and the other sockets connect to {@link #endpoint()}.
 *
 * <p>The link sees only the messages that reach it. It cannot see a message that a socket drops, for example at its high-water mark.
 *
 * <p>Threading: any thread but an event loop, several at a time.
 */
public final class ZeroMqLink extends ForwardingCluster implements RunningCluster {
    private final ZeroMqEngine engine;
    private final ZeroMqFaults faults;

    ZeroMqLink(LinkPlan plan, long seed) {
        this(ZeroMqEngine.start(plan, seed));
    }

    private ZeroMqLink(ZeroMqEngine engine) {
        this(engine, new EngineHandle(engine, (active, nodes) -> new SocketFaults(engine, active, nodes)));
    }

    private ZeroMqLink(ZeroMqEngine engine, EngineHandle handle) {
        super(handle);
        this.engine = engine;
        faults = new ZeroMqFaults(handle, engine.rules());
        ClusterParts.register(this, handle.faults());
    }

    /** {@return the name of the link and of its node} */
    public String name() {
        return engine.plan().name();
    }

    /** {@return the endpoint for the sockets that connect, as {@code tcp://127.0.0.1:40112}} The link refuses connections until a socket has bound {@link #boundEndpoint()}. */
    public String endpoint() {
        engine.catchUp();
        return engine.endpoint();
    }

    /** {@return the endpoint for the socket that binds} */
    public String boundEndpoint() {
        return engine.boundEndpoint();
    }

    @Override
    public ZeroMqFaults faults() {
        return faults;
    }

    /** {@return one line that counts and names the messages that the link has lost, doubled or reordered} */
    public String summary() {
        engine.requireOpen();
        return engine.summary();
    }

    /**
     * Refuses, because ZeroMQ promises no delivery. Use {@link #summary}, or a check of {@link io.embeddedcluster.world.Effects}.
     *
     * @throws UnsupportedOperationException always
     */
    @Override
    public CheckResult check() {
        throw new UnsupportedOperationException(
                "ZeroMQ promises no delivery, so a link has nothing to check (expected: summary() for the"
                        + " counts of the link, or a check of effects, such as shipped.check().happenedOnceFor(\""
                        + name() + "\"))");
    }

    @Override
    public String toString() {
        return name() + " at " + engine.endpoint();
    }
}
