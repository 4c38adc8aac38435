package io.embeddedcluster.rabbitmq.internal.connection;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.passage.Outbox;
import io.embeddedcluster.internal.passage.Passage;
import io.embeddedcluster.rabbitmq.internal.channel.Broker;
import io.embeddedcluster.rabbitmq.internal.channel.Channel;
import io.embeddedcluster.rabbitmq.internal.channel.ChannelOwner;
import io.embeddedcluster.rabbitmq.internal.channel.Countdown;
import io.embeddedcluster.rabbitmq.internal.channel.Login;
import io.embeddedcluster.rabbitmq.internal.channel.Request;
import io.embeddedcluster.rabbitmq.internal.channel.Subjects;
import io.embeddedcluster.rabbitmq.internal.cluster.NodeParts;
import io.embeddedcluster.rabbitmq.internal.topology.Change;
import io.embeddedcluster.rabbitmq.internal.wire.AmqpException;
import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;
import io.embeddedcluster.rabbitmq.internal.wire.Frame;
import io.embeddedcluster.rabbitmq.internal.wire.MethodId;
import io.embeddedcluster.rabbitmq.internal.wire.ReplyCode;
import io.embeddedcluster.rabbitmq.internal.wire.ServerMethod;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A connection after its handshake: its channels, the edge for their requests and answers, and the reasons to stop reading.
 *
 * @spec https://www.rabbitmq.com/docs/connection-blocked Blocked connection notifications
 * @spec https://www.rabbitmq.com/docs/flow-control Flow control
 */
final class OpenConnection implements ChannelOwner {

    /** The connection takes no further request while its unfinished requests weigh this much. */
    private static final long MOST_UNFINISHED_BYTES = 4 << 20;

    private static final int BYTES_OF_A_REQUEST = 8_192;

    /** A channel with its frames. After a message that is too large, the channel has failed, and the rest of the message means nothing. */
    private static final class Lane {
        private final Channel channel;
        private Assembler assembler;
        private boolean skipsContent;

        Lane(Channel channel, Assembler assembler) {
            this.channel = channel;
            this.assembler = assembler;
        }
    }

    private final ClientConnection socket;
    private final Broker broker;
    private final NodeParts node;
    private final Wire wire;
    private final Handshake.Agreement agreement;
    private final Outbox outbox;
    private final long openedMillis;

    private final Map<Integer, Lane> lanes = new TreeMap<>();
    private long unfinishedBytes;
    private boolean isHeldByFault;
    private boolean isBlocked;
    private boolean ownsQueues;

    OpenConnection(ClientConnection socket, Broker broker, Wire wire, Handshake.Agreement agreement) {
        this.socket = socket;
        this.broker = broker;
        this.node = broker.node();
        this.wire = wire;
        this.agreement = agreement;
        this.openedMillis = node.host().clock().wallMillis();
        this.outbox = new Outbox(node.host(), wire.stream()::send, socket::reset);
    }

    ConnectionView view() {
        return new ConnectionView(
                login(),
                wire.peerAddress(),
                wire.stream().localAddress(),
                openedMillis,
                agreement.client(),
                agreement.limits(),
                isBlocked,
                channels().stream().flatMap(each -> each.view().stream()).toList());
    }

    int heartbeatSeconds() {
        return agreement.limits().heartbeatSeconds();
    }

    /** {@return whether the connection takes the next frame} */
    boolean takesFrames() {
        return !isHeldByFault && !holdsClientBack();
    }

    /** {@return whether the node itself has stopped reading, so that it cannot miss heartbeats} */
    boolean holdsClientBack() {
        return isBlocked || unfinishedBytes >= MOST_UNFINISHED_BYTES;
    }

    void onMethod(int number, ClientMethod method) {
        Lane lane = lane(number);
        lane.skipsContent = false;
        admit(lane, assembled(lane, assembler -> assembler.method(method)));
        if (method.id() == MethodId.PUBLISH && node.alarms().isRaised()) {
            isBlocked = true;
            node.host()
                    .journal()
                    .record(
                            "connection-blocked",
                            "client=" + login().client() + " reason="
                                    + node.alarms().reason());
            tellIfWanted(new ServerMethod.Blocked(node.alarms().reason()));
        }
    }

    void onContent(Frame frame) {
        Lane lane = lane(frame.channel());
        if (!lane.skipsContent) {
            admit(lane, assembled(lane, assembler -> assembler.content(frame)));
        }
    }

    private Lane lane(int number) {
        Lane lane = lanes.get(number);
        if (lane == null) {
            int most = agreement.limits().channelMax();
            if (most != 0 && lanes.size() >= most) {
                throw ReplyCode.NOT_ALLOWED.because("number of channels opened (" + lanes.size()
                        + ") has reached the negotiated channel_max (" + most + ")");
            }
            lane = new Lane(
                    new Channel(broker, this, number),
                    new Assembler(node.config().maxMessageBytes()));
            lanes.put(number, lane);
        }
        return lane;
    }

    private @Nullable Request assembled(Lane lane, Function<Assembler, @Nullable Request> step) {
        int code = lane.assembler.openCode();
        try {
            return step.apply(lane.assembler);
        } catch (AmqpException error) {
            lane.assembler = new Assembler(node.config().maxMessageBytes());
            lane.skipsContent = true;
            lane.channel.refuse(error, code);
            return null;
        }
    }

    private void admit(Lane lane, @Nullable Request request) {
        if (request == null) {
            return;
        }
        if (node.host().edge().rules() == null) {
            serve(lane.channel, request);
        } else {
            EdgeRequest seen =
                    atEdge(request.method().id().name(), Subjects.of(request.method(), lane.channel::queueOfTag));
            request.passEdgeAs(seen);
            new RequestPassage(lane.channel, request).admit(seen);
        }
    }

    private EdgeRequest atEdge(String api, SortedSet<RequestSubject> subjects) {
        return new EdgeRequest(api, wire.stream().peer(), agreement.name(), 0, subjects, false);
    }

    private void serve(Channel channel, Request request) {
        unfinishedBytes += weight(request);
        channel.accept(request);
    }

    private static long weight(Request request) {
        return BYTES_OF_A_REQUEST + (long) request.content().body().remaining();
    }

    void alarmsChanged() {
        if (isBlocked && !node.alarms().isRaised()) {
            isBlocked = false;
            tellIfWanted(ServerMethod.Fixed.CONNECTION_UNBLOCKED);
            socket.resume();
        }
    }

    private void tellIfWanted(ServerMethod method) {
        if (agreement.clientCan("connection.blocked")) {
            inOrder(() -> write(0, method));
        }
    }

    List<Channel> channels() {
        return lanes.values().stream().map(lane -> lane.channel).toList();
    }

    /** Lets all channels serve the requests that have arrived. The step runs when they have ended, and the exclusive queues are gone. */
    void drain(Runnable done) {
        Countdown open = new Countdown(() -> removeOwnQueues(done));
        channels().forEach(channel -> channel.drain(open.add()));
        open.start();
    }

    /** Ends all channels at once. */
    void abort() {
        channels().forEach(Channel::abort);
        lanes.clear();
        removeOwnQueues(() -> {});
    }

    private void removeOwnQueues(Runnable done) {
        if (ownsQueues) {
            ownsQueues = false;
            node.metadata().submit(new Change.RemoveQueuesOf(login().connectionId()), done);
        } else {
            done.run();
        }
    }

    @Override
    public Login login() {
        return agreement.login();
    }

    @Override
    public boolean wantsCancellations() {
        return agreement.clientCan("consumer_cancel_notify");
    }

    @Override
    public boolean isWritable() {
        return wire.stream().isWritable();
    }

    @Override
    public void inOrder(Runnable step) {
        outbox.inOrder(whileOpen(step));
    }

    @Override
    public void answer(Request request, Runnable step) {
        EdgeRequest seen = request.atEdge();
        if (seen == null || !wire.stream().isOpen()) {
            inOrder(step);
        } else {
            outbox.sendResponse(whileOpen(step), seen, socket::close);
        }
    }

    @Override
    public void push(String queue, Runnable step) {
        socket.countWrite();
        if (wire.stream().isOpen()) {
            outbox.sendMessage(
                    whileOpen(step),
                    () -> atEdge(
                            EdgeRequest.MESSAGE, new TreeSet<>(List.of(new RequestSubject(Subjects.QUEUE, queue)))));
        }
    }

    /** A step reports that its method has left the node. */
    private Runnable whileOpen(Runnable step) {
        return () -> {
            if (wire.stream().isOpen()) {
                step.run();
            }
        };
    }

    @Override
    public void write(int channel, ServerMethod method) {
        wire.write(channel, method);
    }

    @Override
    public void finished(Request request) {
        boolean wasFull = unfinishedBytes >= MOST_UNFINISHED_BYTES;
        unfinishedBytes -= weight(request);
        if (wasFull && unfinishedBytes < MOST_UNFINISHED_BYTES) {
            socket.resume();
        }
    }

    @Override
    public void willOwnQueue() {
        ownsQueues = true;
    }

    @Override
    public void fail(AmqpException error, int methodCode) {
        socket.channelFailed(error, methodCode);
    }

    @Override
    public void ended(int channel) {
        lanes.remove(channel);
    }

    /** A request at the edge. All later frames of the connection wait behind it, as on a slow network. */
    private final class RequestPassage extends Passage {

        private final Channel channel;
        private final Request request;

        RequestPassage(Channel channel, Request request) {
            super(node.host());
            this.channel = channel;
            this.request = request;
        }

        @Override
        protected void pass() {
            serve(channel, request);
        }

        @Override
        protected void passTwice() {
            request.twist(Request.Twist.DOUBLED);
            pass();
        }

        @Override
        protected void refuse(String error) {
            request.twist(error.equals(Request.Twist.UNROUTED.name()) ? Request.Twist.UNROUTED : Request.Twist.REFUSED);
            pass();
        }

        @Override
        protected void stop(boolean isForEver) {
            isHeldByFault = true;
            socket.stalls(isForEver);
        }

        @Override
        protected void goOn() {
            isHeldByFault = false;
            pass();
            socket.resume();
        }

        @Override
        protected void reset() {
            socket.reset();
        }

        @Override
        protected void close(String reason) {
            socket.close();
        }
    }
}
