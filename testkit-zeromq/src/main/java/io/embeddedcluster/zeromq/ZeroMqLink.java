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
 * <p>The link reads ZMTP 3.0 and 3.1, and works with any version of JeroMQ.
 *
 * <p>To check that your application has processed each message once, pass the name of the link to a check of effects, as in
 * {@code happenedOnceFor("orders")}. The check expects one piece of work for each message that has entered this link, even if
 * the link has then lost the message. If messages travel in both directions, name one direction: {@code orders/to-binder} or
 * {@code orders/from-binder}. To say which frame identifies the work, give {@code namedBy} one of the fields {@code frame1},
 * {@code frame2} and so on.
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

    /**
     * {@return the endpoint for the sockets that connect, as {@code tcp://127.0.0.1:40112}}
     *
     * <p>On Linux, the link refuses connections until a socket has bound {@link #boundEndpoint()}, as the port itself would. The
     * link notices the bind within 50 ms, and at each call of this method.
     *
     * <p>On Windows and macOS, the link cannot see whether your socket has bound. Nor can it see a socket on another machine, or on
     * a port below 1024. The link then accepts and closes the connections that come before the bind. A JeroMQ socket with
     * {@code setImmediate(false)} loses messages on such a connection. So bind before you connect.
     */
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

    /**
     * {@return one line that counts and names the messages that the link has lost, doubled or reordered}
     *
     * <p>The line names the first ten messages of each kind. The {@link #history()} has each such message, with the fault that hit
     * it. The words of the line have these meanings:
     *
     * <ul>
     *   <li>{@code passed}: the link has forwarded the message. It cannot know whether the application has read it.
     *   <li>{@code lost}: a fault dropped or cut the message, or its connection ended while it waited in the link.
     *   <li>{@code an unknown number lost}: the link has accepted a connection while no socket was bound behind it, so the sender
     *       may have sent messages into nothing. This happens if the link
     *       {@linkplain #endpoint() cannot know whether your socket is bound}, or if your socket has closed while it had no
     *       connection.
     *   <li>{@code more may be lost}: a connection has ended or has had a fault. The link cannot count what was on the wire or in
     *       the buffers of the sockets.
     * </ul>
     */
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
