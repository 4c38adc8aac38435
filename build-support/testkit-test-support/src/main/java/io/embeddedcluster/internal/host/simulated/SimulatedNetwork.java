package io.embeddedcluster.internal.host.simulated;

import io.embeddedcluster.internal.host.Link;
import io.embeddedcluster.internal.host.Network;
import io.embeddedcluster.internal.host.NodeEnd;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.Packet;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The network of one run of a simulated node. */
final class SimulatedNetwork implements Network {

    static final String MESSAGE = "message";

    private final SimulatedWorld world;
    private final SimulatedMachine machine;
    private final SimulatedHost host;
    private final Set<SimulatedStream> streams = new LinkedHashSet<>();
    private final TreeMap<NodeName, Route> routes = new TreeMap<>();
    private @Nullable StreamAcceptor acceptor;
    private @Nullable MessageHandler messageHandler;

    /** The connection to one other node, with its own random numbers. */
    private record Route(SimulatedMachine target, Link link, RandomGenerator random) {}

    SimulatedNetwork(SimulatedWorld world, SimulatedMachine machine, SimulatedHost host) {
        this.world = world;
        this.machine = machine;
        this.host = host;
    }

    @Override
    public void listen(StreamAcceptor newAcceptor) {
        if (acceptor != null) {
            throw new IllegalStateException(machine.name() + " listens already");
        }
        acceptor = newAcceptor;
    }

    /** Nodes in a simulation consist of their code in this JVM only. */
    @Override
    public void listen(int programPort, StreamAcceptor programs) {
        throw new UnsupportedOperationException("a simulated node has no programs outside of this JVM");
    }

    @Override
    public Stream connect(NodeName target, StreamHandler handler) {
        return SimulatedStream.between(world, machine, host, world.machine(target), handler);
    }

    @Override
    public Stream connect(String address, int port, StreamHandler handler) {
        return SimulatedStream.fromClient(world, machine, host, world.machineAt(port), handler);
    }

    /** A simulation has no keys. */
    @Override
    public Consumer<ByteBuffer> answerOverTls(
            String protocol, ByteBuffer answer, Consumer<ByteBuffer> send, Runnable close) {
        return bytes -> close.run();
    }

    @Override
    public void send(NodeName target, ByteBuffer message) {
        if (!world.fabric().has(target)) {
            return;
        }
        Route route = routes.computeIfAbsent(target, this::route);
        NetworkConditions conditions = world.network();
        if (conditions.loses(route.random())) {
            return;
        }
        int copies = conditions.duplicates(route.random()) ? 2 : 1;
        ByteBuffer bytes = message.slice().asReadOnlyBuffer();
        for (int i = 0; i < copies; i++) {
            long at = world.clock().nanos() + conditions.messageDelayNanos(route.random());
            world.scheduleEvent(
                    at,
                    "arrival",
                    null,
                    0,
                    () -> route.link().carry(new Message(machine.name(), route.target(), bytes)));
        }
    }

    private Route route(NodeName target) {
        Link link = world.fabric().link(machine.name(), target);
        return new Route(world.machine(target), link, world.randoms().stream("messages/" + link.name()));
    }

    @Override
    public void onMessage(MessageHandler handler) {
        messageHandler = handler;
    }

    @Override
    public int port() {
        return machine.port();
    }

    boolean isListening() {
        return acceptor != null;
    }

    /** Gives a new stream to the node. */
    StreamHandler accept(SimulatedStream stream) {
        if (acceptor == null) {
            throw new IllegalStateException(machine.name() + " does not listen");
        }
        return acceptor.accept(stream);
    }

    void opened(SimulatedStream stream) {
        streams.add(stream);
    }

    void closed(SimulatedStream stream) {
        streams.remove(stream);
    }

    void end(NodeEnd how) {
        List.copyOf(streams).forEach(stream -> stream.end(how));
    }

    private void receive(NodeName sender, ByteBuffer message) {
        if (messageHandler != null) {
            messageHandler.onMessage(sender, message.duplicate());
        }
    }

    /** A message that arrives. It is lost if the receiver is down. */
    private record Message(NodeName sender, SimulatedMachine receiver, ByteBuffer bytes) implements Packet {

        @Override
        public boolean isMessage() {
            return true;
        }

        @Override
        public void deliver() {
            SimulatedHost target = receiver.host();
            if (target != null) {
                target.dispatch(
                        MESSAGE, Trace.hashOf(bytes), () -> target.network().receive(sender, bytes));
            }
        }
    }
}
