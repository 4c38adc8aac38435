package io.embeddedcluster.internal.host.live;

import io.embeddedcluster.internal.host.Fabric;
import io.embeddedcluster.internal.host.Link;
import io.embeddedcluster.internal.host.Network;
import io.embeddedcluster.internal.host.NodeEnd;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.Packet;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The network of one run of a node. Threading: the machine's event loop. */
final class LiveNetwork implements Network {

    private final LiveMachine machine;
    private final LiveHost host;
    private final Set<LiveStream> streams = new LinkedHashSet<>();
    private final ClientPort clientPort;
    /** By the number of the {@link ProgramPort}. */
    private final Map<Integer, StreamAcceptor> programAcceptors = new TreeMap<>();

    private final AddressRotation addresses = new AddressRotation();
    private @Nullable StreamAcceptor acceptor;
    private @Nullable MessageHandler messageHandler;

    LiveNetwork(LiveMachine machine, LiveHost host) {
        this.machine = machine;
        this.host = host;
        this.clientPort = new ClientPort(machine, host);
    }

    @Override
    public void listen(StreamAcceptor acceptor) {
        if (this.acceptor != null) {
            throw new IllegalStateException(machine.name() + " listens already");
        }
        this.acceptor = acceptor;
        if (!host.isPaused()) {
            clientPort.reading(true);
        }
    }

    @Override
    public void listen(int programPort, StreamAcceptor acceptor) {
        programAcceptors.put(programPort, acceptor);
    }

    /** {@return the acceptor for connections to this {@link ProgramPort}, or null if the node does not listen there} */
    @Nullable
    StreamAcceptor acceptorOfPrograms(int programPort) {
        return programAcceptors.get(programPort);
    }

    /** {@return the port for clients, which wait until the node listens} */
    ClientPort clientPort() {
        return clientPort;
    }

    @Override
    public Stream connect(NodeName target, StreamHandler handler) {
        return NodeStream.connect(machine, host, machine.cluster().machine(target), handler);
    }

    @Override
    public Stream connect(String address, int port, StreamHandler handler) {
        return TcpStream.connect(machine, host, address, port, handler);
    }

    @Override
    public Consumer<ByteBuffer> answerOverTls(
            String protocol, ByteBuffer answer, Consumer<ByteBuffer> send, Runnable close) {
        return new TlsAnswer(machine.certificate().newEngine(TlsPolicy.NONE), protocol, answer, send, close);
    }

    @Override
    public void send(NodeName target, ByteBuffer message) {
        LiveMachine receiver = machine.cluster().find(target);
        if (receiver == null) {
            return;
        }
        Link link = fabric().link(machine.name(), target);
        link.owner().execute(() -> link.carry(new Message(machine.name(), receiver, message.asReadOnlyBuffer())));
    }

    @Override
    public void onMessage(MessageHandler handler) {
        this.messageHandler = handler;
    }

    @Override
    public int port() {
        return machine.address().getPort();
    }

    @Override
    public List<Integer> ports() {
        List<Integer> numbers = new ArrayList<>();
        for (PortReservation port : machine.ports()) {
            numbers.add(port.address().getPort());
        }
        return numbers;
    }

    /** Gives a new stream to the node. */
    void accept(LiveStream stream) {
        StreamAcceptor present = acceptor;
        if (present == null) {
            stream.reset();
            return;
        }
        if (stream.isInternal() || !machine.hasListeners()) {
            stream.handleWith(present.accept(stream));
        } else {
            TranslatedStream translated = new TranslatedStream(stream, machine::translatorOf);
            stream.handleWith(translated.before(present.accept(translated)));
        }
    }

    boolean isListening() {
        return acceptor != null;
    }

    private void receive(NodeName sender, ByteBuffer message) {
        if (messageHandler != null) {
            messageHandler.onMessage(sender, message);
        }
    }

    /** Resolves the names of servers outside the cluster. */
    AddressRotation addresses() {
        return addresses;
    }

    void opened(LiveStream stream) {
        streams.add(stream);
    }

    void closed(LiveStream stream) {
        streams.remove(stream);
    }

    /** Continues after a pause. Each socket reads again, unless the node has stopped it. */
    void restoreReading() {
        clientPort.reading(isListening());
        for (LiveStream stream : new ArrayList<>(streams)) {
            stream.restoreReading();
        }
    }

    /** Disturbs all streams that send over this link, and returns their number. */
    int onStreams(Link outgoing, Consumer<LiveStream> fault) {
        List<LiveStream> broken = streams.stream()
                .filter(stream -> stream.sending().link().equals(outgoing))
                .toList();
        broken.forEach(fault);
        return broken.size();
    }

    void resetClients() {
        streams.stream()
                .filter(stream -> stream instanceof TcpStream tcp && tcp.isOfClient())
                .toList()
                .forEach(LiveStream::breakOff);
    }

    void end(NodeEnd how) {
        if (machine.silence() == null) {
            clientPort.close();
        }
        if (how == NodeEnd.POWER_LOSS) {
            fabric().dropHeldDataOf(machine.name());
        }
        for (LiveStream stream : new ArrayList<>(streams)) {
            stream.end(how);
        }
    }

    private Fabric fabric() {
        return machine.cluster().fabric();
    }

    /** A message on its way. It is lost if the receiver is down, or if the receiver is paused and too many tasks wait there. */
    private record Message(NodeName sender, LiveMachine receiver, ByteBuffer bytes) implements Packet {

        @Override
        public boolean isMessage() {
            return true;
        }

        @Override
        public void deliver() {
            LiveHost host = receiver.host();
            if (host != null) {
                host.dispatchLossy(() -> host.network().receive(sender, bytes));
            }
        }
    }
}
