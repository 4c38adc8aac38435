package io.embeddedcluster.rabbitmq.internal.real;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.internal.passage.Outbox;
import io.embeddedcluster.internal.passage.Passage;
import io.embeddedcluster.rabbitmq.internal.channel.Request.Twist;
import io.embeddedcluster.rabbitmq.internal.channel.Subjects;
import io.embeddedcluster.rabbitmq.internal.cluster.RabbitConfig;
import io.embeddedcluster.rabbitmq.internal.engine.EngineChoice;
import io.embeddedcluster.rabbitmq.internal.topology.Resource;
import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;
import io.embeddedcluster.rabbitmq.internal.wire.MethodId;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The connection of one client to a real node. The rules of the edge see the same requests, responses and deliveries as on our own nodes. Without
 * rules, each byte passes unchanged.
 *
 * <p>Threading: the event loop of the node.
 */
final class RelayedConnection implements StreamHandler {

    private static final int PROTOCOL_HEADER_BYTES = 8;

    /** While a fault holds a request, the relay reads this much more, so that it notices the end of the client. */
    private static final int MOST_HELD_BYTES = 1 << 20;

    private final Host host;
    private final Stream client;
    private final Stream server;
    private final Outbox outbox;
    private final QueueAccounts accounts;
    private final FrameCutter requests = new FrameCutter(PROTOCOL_HEADER_BYTES);
    private final FrameCutter responses = new FrameCutter(0);
    private final Map<Integer, RelayedChannel> channels = new TreeMap<>();
    private String name = "";
    private String virtualHost = "";
    private boolean isHeldByFault;

    /** @param connect opens the stream to the process */
    RelayedConnection(Host host, Stream client, Function<StreamHandler, Stream> connect, QueueAccounts accounts) {
        this.host = host;
        this.accounts = accounts;
        this.client = client;
        this.outbox = new Outbox(host, client::send, this::reset);
        requests.limitFrames(RabbitConfig.LEAST_FRAME_BYTES);
        client.reading(false); // until the process has accepted the connection
        this.server = connect.apply(new ServerSide());
    }

    @Override
    public void onBytes(ByteBuffer bytes) {
        requests.add(bytes);
        passRequests();
    }

    @Override
    public void onWritable() {
        server.reading(true);
    }

    @Override
    public void onClosed(String reason) {
        requests.stopCutting();
        passRequests();
        server.close();
    }

    private void passRequests() {
        for (RawFrame frame = nextRequest(); frame != null; frame = nextRequest()) {
            fromClient(frame);
        }
        client.reading(server.isWritable() && !(isHeldByFault && requests.waitingBytes() > MOST_HELD_BYTES));
    }

    private @Nullable RawFrame nextRequest() {
        return isHeldByFault || !server.isOpen() ? null : requests.next();
    }

    private void fromClient(RawFrame frame) {
        ClientMethod method = frame.clientMethod().orElse(null);
        if (method instanceof ClientMethod.StartOk login) {
            name = login.properties().text("connection_name").orElse("");
        } else if (method instanceof ClientMethod.Open open) {
            virtualHost = open.virtualHost();
        } else if (method instanceof ClientMethod.TuneOk limits) {
            requests.limitFrames(Math.max(limits.frameMaxBytes(), RabbitConfig.LEAST_FRAME_BYTES));
        } else if (method != null && method.id() == MethodId.CHANNEL_OPEN && frame.channel() != 0) {
            channels.put(frame.channel(), new RelayedChannel(this, frame.channel()));
        }
        RelayedChannel channel = channels.get(frame.channel());
        if (channel != null && frame.isContent()) {
            channel.content(frame);
        } else if (channel == null || method == null) {
            toServer(frame);
        } else if (host.edge().rules() == null) {
            channel.serve(frame, method, null, Twist.NONE);
        } else {
            EdgeRequest seen = atEdge(method.id().name(), channel.subjects(method));
            new RequestPassage(twist -> channel.serve(frame, method, seen, twist)).admit(seen);
        }
    }

    private EdgeRequest atEdge(String api, SortedSet<RequestSubject> subjects) {
        return new EdgeRequest(api, client.peer(), name, 0, subjects, false);
    }

    Optional<QueueAccount> account(String queue) {
        return accounts.of(Resource.queue(virtualHost, queue));
    }

    void toServer(RawFrame frame) {
        frame.sendTo(server);
    }

    /** Sends frames that no rule can disturb. */
    void toClient(List<RawFrame> frames) {
        outbox.inOrder(writing(frames));
    }

    /**
     * Sends the frames of a response, which can be none.
     *
     * @param seen the request; null if the edge had no rules
     */
    void answer(@Nullable EdgeRequest seen, List<RawFrame> frames) {
        if (seen == null) {
            toClient(frames);
        } else {
            outbox.sendResponse(writing(frames), seen, this::close);
        }
    }

    void deliver(String queue, List<RawFrame> frames) {
        outbox.sendMessage(
                writing(frames),
                () -> atEdge(EdgeRequest.MESSAGE, new TreeSet<>(List.of(new RequestSubject(Subjects.QUEUE, queue)))));
    }

    private Runnable writing(List<RawFrame> frames) {
        return () -> frames.forEach(frame -> frame.sendTo(client));
    }

    /** Ends the connection, because the relay cannot carry out a fault. */
    void refuse(String fault) {
        host.journal()
                .record(
                        "connection-closed",
                        "client=" + client.peer() + " reason=" + fault + " is not supported by engine "
                                + EngineChoice.REAL);
        close();
    }

    private void close() {
        client.close();
        server.close();
    }

    private void reset() {
        client.reset();
        server.close();
    }

    private final class ServerSide implements StreamHandler {

        @Override
        public void onOpen() {
            client.reading(true);
        }

        @Override
        public void onBytes(ByteBuffer bytes) {
            responses.add(bytes);
            passResponses();
            if (!responses.cuts()) {
                accounts.doubtAll("a client has used another protocol");
            }
            server.reading(client.isWritable());
        }

        private void passResponses() {
            for (RawFrame frame = responses.next(); frame != null; frame = responses.next()) {
                RelayedChannel channel = channels.get(frame.channel());
                if (channel == null) {
                    toClient(List.of(frame));
                } else {
                    channel.fromServer(frame);
                }
            }
        }

        @Override
        public void onWritable() {
            passRequests();
        }

        @Override
        public void onClosed(String reason) {
            responses.stopCutting();
            passResponses();
            outbox.inOrder(client::close);
        }
    }

    /** A request at the edge. All later frames of the connection wait behind it, as on a slow network. */
    private final class RequestPassage extends Passage {

        private final Consumer<Twist> serve;

        RequestPassage(Consumer<Twist> serve) {
            super(host);
            this.serve = serve;
        }

        @Override
        protected void pass() {
            serve.accept(Twist.NONE);
        }

        @Override
        protected void passTwice() {
            serve.accept(Twist.DOUBLED);
        }

        @Override
        protected void refuse(String error) {
            serve.accept(Twist.REFUSED);
        }

        @Override
        protected void stop(boolean isForEver) {
            isHeldByFault = true;
        }

        @Override
        protected void goOn() {
            isHeldByFault = false;
            pass();
            passRequests();
        }

        @Override
        protected void reset() {
            RelayedConnection.this.reset();
        }

        @Override
        protected void close(String reason) {
            RelayedConnection.this.close();
        }
    }
}
