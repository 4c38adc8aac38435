package io.embeddedcluster.internal.engine.process;

import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.engine.live.NodeProgram;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The node in front of the process of one real server. It accepts clients when the process does, and passes their requests on. The process starts,
 * pauses and ends with the node. A system adds its protocol, and the connections between its servers.
 *
 * <p>Threading: the event loop of the node.
 */
public abstract class ProcessNode implements NodeProgram {

    private static final Duration PROBE_INTERVAL = Duration.ofMillis(20);

    private final Host host;
    private final ServerProcess process;
    private final int clientPort;
    private final Consumer<String> whenDead;

    private volatile boolean isReady;

    /**
     * Makes the node.
     *
     * @param clientPort the port at which the process listens as soon as it serves clients
     * @param whenDead receives the reason if the process ends without an order
     */
    protected ProcessNode(Host host, ServerProcess process, int clientPort, Consumer<String> whenDead) {
        this.host = host;
        this.process = process;
        this.clientPort = clientPort;
        this.whenDead = whenDead;
    }

    /** Listens for the connections that the process opens to other servers, and passes each on to the node of its server. */
    protected abstract void listenForProcess();

    /** {@return the handler of a connection from the node of another server} */
    protected abstract StreamHandler acceptNode(Stream stream);

    /** {@return the handler of a connection from a client} */
    protected abstract StreamHandler acceptClient(Stream stream);

    /** {@return whether the process needs the other servers before it is ready; the node then accepts all connections from its start} */
    protected boolean startsWithOtherServers() {
        return false;
    }

    /** {@return a handler that passes the requests of a client on to the process, one after the other} */
    protected final StreamHandler relay(Stream client, Conversation conversation) {
        return new RelayedClient(host, conversation, client, toProcess(clientPort));
    }

    /** {@return a function that opens a stream to a port of the process} */
    protected final Function<StreamHandler, Stream> toProcess(int port) {
        return handler -> host.network().connect(LiveNodes.ADDRESS, port, handler);
    }

    @Override
    public final void start() {
        listenForProcess();
        if (startsWithOtherServers()) {
            host.network().listen(this::accept);
        }
        // An earlier probe could reach the process of the last run, whose kill is still under way.
        process.start(whenDead, () -> host.execute(this::probe));
    }

    /** Accepts connections as soon as the process does. Until then, clients and other servers are refused or wait. */
    private void probe() {
        Probe probe = new Probe();
        probe.stream = toProcess(clientPort).apply(probe);
    }

    @Override
    public final boolean isBooting() {
        return !isReady;
    }

    private StreamHandler accept(Stream stream) {
        return stream.isInternal() ? acceptNode(stream) : acceptClient(stream);
    }

    @Override
    public final void shutdown(Runnable done) {
        process.stop(() -> host.execute(done));
    }

    @Override
    public final void paused() {
        process.pause();
    }

    @Override
    public final void resumed() {
        process.resume();
    }

    @Override
    public final void ended() {
        process.kill();
    }

    /** Finds out whether the process accepts connections. */
    private final class Probe implements StreamHandler {

        private @Nullable Stream stream;

        @Override
        public void onOpen() {
            if (stream != null) {
                stream.close();
            }
            isReady = true;
            if (!startsWithOtherServers()) {
                host.network().listen(ProcessNode.this::accept);
            }
        }

        @Override
        public void onBytes(ByteBuffer bytes) {
            // The probe has closed its connection by then.
        }

        @Override
        public void onClosed(String reason) {
            if (!isReady) {
                host.timers().schedule(PROBE_INTERVAL, ProcessNode.this::probe);
            }
        }
    }
}
