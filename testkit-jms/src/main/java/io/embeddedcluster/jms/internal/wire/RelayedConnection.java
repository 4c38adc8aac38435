package io.embeddedcluster.jms.internal.wire;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.internal.passage.Passage;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The connection of one client to a real broker. The rules of the edge see its requests, answers and deliveries. Without rules, each byte passes unchanged.
 *
 * <p>A fault never takes a frame out of a stream that goes on: all later frames of the same direction wait behind a late frame, and are lost with a lost
 * frame. After a frame that the relay cannot read, all bytes pass as they come. So the broker decides about malformed frames and other protocols.
 *
 * <p>Threading: the event loop of the node.
 */
public final class RelayedConnection implements StreamHandler {

    /** While a fault holds a frame, the relay reads this much more, so that it notices the end of the sender. */
    private static final int MOST_HELD_BYTES = 1 << 20;

    private final Host host;
    private final Stream client;
    private final Stream broker;
    private final Traffic traffic;
    private final Receipts receipts;
    private final ConnectionHistory history;
    private final Direction requests = new Requests();
    private final Direction replies = new Replies();
    private @Nullable Protocol protocol;
    private String clientId = "";
    private boolean isUnreadable;
    private boolean mayConfirm = true;

    /** @param connect opens the stream to the broker */
    public RelayedConnection(Host host, Stream client, Function<StreamHandler, Stream> connect, Traffic traffic) {
        this.host = host;
        this.client = client;
        this.traffic = traffic;
        this.receipts = new Receipts(traffic);
        this.history = new ConnectionHistory(traffic.operations(), host.name().value());
        client.reading(false); // until the broker has accepted the connection
        this.broker = connect.apply(new BrokerSide());
    }

    @Override
    public void onBytes(ByteBuffer bytes) {
        requests.add(bytes);
        replies.advance(); // a broker can speak before the protocol is known
    }

    @Override
    public void onWritable() {
        replies.advance();
    }

    @Override
    public void onClosed(String reason) {
        loseAnswers();
        requests.end();
    }

    /** Ends the connection at once, as the broker does when it has heard nothing from the client for too long. */
    public void reset() {
        loseAnswers();
        client.reset();
        broker.close();
    }

    /** From now on, the client gets a reset instead of the confirmation of a message. All other frames pass, such as the goodbye of the broker. */
    public void stopConfirming() {
        mayConfirm = false;
    }

    private void loseAnswers() {
        receipts.loseAll();
        history.giveUpAll();
    }

    private void close() {
        loseAnswers();
        client.close();
        broker.close();
    }

    // Reference jms#what-is-not-supported: The testkit's proxy decodes CORE, OpenWire 9 to 12 with size prefixes, AMQP
    // 1.0, and STOMP 1.0 to 1.2. It cannot decode other frames, or a re-attached CORE session
    // (`confirmationWindowSize`). Such a connection still works, but no fault hits its requests, and the testkit
    // records neither them nor their confirmations. The [log of events](README.md#words) then shows
    // `connection-unreadable`.
    private void stopReading(String reason) {
        isUnreadable = true;
        host.journal().record("connection-unreadable", "peer=" + client.peer() + " reason=" + reason);
        loseAnswers();
        traffic.unreadable();
    }

    private EdgeRequest atEdge(Request request) {
        if (request.atEdge == null) {
            request.atEdge = atEdge(request.kind.name(), request.subjects);
        }
        return request.atEdge;
    }

    private EdgeRequest atEdge(String api, SortedSet<RequestSubject> subjects) {
        return new EdgeRequest(api, client.peer(), clientId, 0, subjects, false);
    }

    private String nameInHistory() {
        return clientId.isEmpty() ? client.peer().substring(client.peer().indexOf(' ') + 1) : clientId;
    }

    private boolean hasRules() {
        return host.edge().rules() != null;
    }

    /** The frames from one end to the other end. */
    private abstract class Direction {

        final Frames frames;

        /** The work for the frame that has been read and has not passed. */
        final Deque<Runnable> steps = new ArrayDeque<>();

        private boolean isHeld;
        private boolean isLost;
        private boolean hasEnded;
        private boolean isInLoop;

        Direction(boolean isOfClient) {
            this.frames = new Frames(isOfClient);
        }

        abstract Stream sender();

        abstract Stream receiver();

        /** Adds the {@link #steps} for a frame. */
        abstract void read(Protocol known, ByteBuffer frame);

        void add(ByteBuffer bytes) {
            if (!isLost && receiver().isOpen()) {
                frames.add(bytes);
                advance();
            }
        }

        // Reference jms#what-is-not-supported: If the client or the broker closes only one direction of a TCP
        // connection, the testkit closes the whole connection.
        /** The sender has gone. Its end arrives behind its last frame, and is lost with this frame. */
        void end() {
            hasEnded = true;
            advance();
        }

        void advance() {
            if (isInLoop) {
                return;
            }
            isInLoop = true;
            while (!isHeld && receiver().isOpen() && (!steps.isEmpty() || readFrame())) {
                steps.remove().run();
            }
            isInLoop = false;
            if (!hasEnded) {
                sender().reading(isLost || !receiver().isOpen() || hasRoom());
            } else if (!isHeld) {
                receiver().send(frames.takeAll());
                close();
            } else if (isLost && this == requests) {
                close(); // the broker must not keep the messages of a client that has gone
            }
        }

        private boolean hasRoom() {
            return receiver().isWritable() && !(isHeld && frames.waiting().remaining() > MOST_HELD_BYTES);
        }

        private boolean readFrame() {
            if (!isUnreadable) {
                Frames.read(this::readKnownFrame).ifPresent(RelayedConnection.this::stopReading);
            }
            if (isUnreadable && frames.waiting().hasRemaining()) {
                ByteBuffer rest = frames.takeAll();
                steps.add(() -> receiver().send(rest));
            }
            return !steps.isEmpty();
        }

        private void readKnownFrame() {
            if (protocol == null && requests.frames.waiting().remaining() >= Protocol.GREETING_BYTES) {
                protocol = Protocol.of(requests.frames.waiting());
            }
            Protocol known = protocol;
            ByteBuffer frame = known == null ? null : frames.peek(known);
            if (known != null && frame != null) {
                read(known, frame);
                frames.take(frame.capacity());
            }
        }

        /** The next step runs when the rules have let this passage go on. */
        final class Gate extends Passage {

            Gate() {
                super(host);
            }

            @Override
            protected void pass() {}

            @Override
            protected void stop(boolean isForEver) {
                isHeld = true;
                isLost = isForEver;
                if (isForEver && Direction.this == replies) {
                    loseAnswers();
                }
            }

            @Override
            protected void goOn() {
                isHeld = false;
                advance();
            }

            @Override
            protected void refuse(String error) {
                throw new IllegalStateException("the relay cannot answer with " + error);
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

    private final class Requests extends Direction {

        Requests() {
            super(true);
        }

        @Override
        Stream sender() {
            return client;
        }

        @Override
        Stream receiver() {
            return broker;
        }

        @Override
        void read(Protocol known, ByteBuffer frame) {
            Request request = known.request(frame.slice());
            if (!known.clientId().equals(clientId)) {
                clientId = known.clientId();
                traffic.named(clientId);
            }
            if (request != null) {
                receipts.describe(request);
                history.begin(nameInHistory(), request);
                if (hasRules()) {
                    steps.add(() -> new Gate().admit(atEdge(request)));
                }
                steps.add(() -> receipts.passes(request));
            }
            steps.add(() -> {
                if (request != null && !request.wantsAnswer && hasRules()) {
                    probe(known, request, frame);
                } else {
                    broker.send(frame);
                }
            });
        }

        /** A rule can also decide about the end of a request that has no answer, such as an acknowledgement. */
        private void probe(Protocol known, Request request, ByteBuffer frame) {
            List<ByteBuffer> probed = known.withProbe(request, frame);
            if (probed.isEmpty()) {
                broker.send(frame);
                replies.steps.add(() -> release(request));
                replies.advance();
            } else {
                broker.send(probed.toArray(ByteBuffer[]::new));
            }
        }
    }

    private void release(Request request) {
        replies.new Gate().release(atEdge(request));
    }

    private final class Replies extends Direction {

        Replies() {
            super(false);
        }

        @Override
        Stream sender() {
            return broker;
        }

        @Override
        Stream receiver() {
            return client;
        }

        @Override
        void read(Protocol known, ByteBuffer frame) {
            Reply reply = known.reply(frame.slice());
            Destination source = reply.source();
            if (reply.isError()) {
                reply.answered().forEach(receipts::refused);
            }
            if (hasRules()) {
                reply.answered().forEach(request -> steps.add(() -> release(request)));
                if (source != null) {
                    steps.add(() ->
                            new Gate().admit(atEdge(EdgeRequest.MESSAGE, new TreeSet<>(Set.of(source.subject())))));
                }
            }
            steps.add(
                    reply.isForClient()
                            ? () -> pass(reply, frame)
                            : () -> known.endOfProbe().forEach(broker::send));
        }

        private void pass(Reply reply, ByteBuffer frame) {
            if (!mayConfirm && reply.answered().stream().anyMatch(request -> !request.sends.isEmpty())) {
                reset();
                return;
            }
            reply.answered().forEach(receipts::answered);
            reply.answered().forEach(request -> history.end(request, reply.isError()));
            if (reply.source() != null) {
                history.delivered(nameInHistory(), reply.source(), reply.messageId());
            }
            client.send(frame);
        }
    }

    private final class BrokerSide implements StreamHandler {

        @Override
        public void onOpen() {
            traffic.opened(broker.localAddress());
            client.reading(true);
        }

        @Override
        public void onBytes(ByteBuffer bytes) {
            replies.add(bytes);
        }

        @Override
        public void onWritable() {
            requests.advance();
        }

        @Override
        public void onClosed(String reason) {
            replies.end();
        }
    }
}
