package io.embeddedcluster.zeromq.internal.wire;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.host.Buffers;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.internal.passage.Passage;
import io.embeddedcluster.zeromq.internal.message.LinkMessage;
import io.embeddedcluster.zeromq.internal.message.MessageAction;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * Passes on what one socket sends, in its order. Only a delayed message steps aside. The link stops reading while anything waits or the receiver is slow,
 * so the sender feels the receiver as it would without the link.
 */
final class Direction implements StreamHandler, ZmtpReader.Parts {

    /**
     * The number of messages that faults can delay at the same time, in one direction of a connection. Their total size has the same
     * limit as the size of one message. Beyond either limit, the testkit's proxy stops reading, so the sender must wait.
     */
    @Limit("ZeroMQ")
    private static final int MAX_DELAYED_COUNT = 10_000;

    private static final String ENDED = "its connection ended while it waited in the link";

    /** @param needsAllEarlier whether the step waits for the delayed messages */
    private record Step(boolean needsAllEarlier, Runnable action) {}

    private record Delayed(long dueNanos, LinkMessage message, int sizeBytes) {}

    private final Connection connection;
    private final LinkNode node;
    private final boolean isToBinder;
    private final ZmtpReader reader = new ZmtpReader(this);
    private final Deque<Step> steps = new ArrayDeque<>();

    /** The messages that have reached the link, and have neither passed nor been lost, by their numbers. */
    private final Map<Long, LinkMessage> inside = new LinkedHashMap<>();

    /** Timers can change places after a stall of the JVM, so each timer passes the message that is due first. */
    private final Queue<Delayed> delayed = new PriorityQueue<>(Comparator.comparingLong(Delayed::dueNanos)
            .thenComparingLong(each -> each.message().number()));

    private SocketFacts sender = SocketFacts.UNKNOWN;
    private long messageCount;
    private long lastPassedNumber;
    private long delayedBytes;
    private boolean hasBegun;
    private boolean isHeld;

    Direction(Connection connection, boolean isToBinder) {
        this.connection = connection;
        this.node = connection.node;
        this.isToBinder = isToBinder;
    }

    SocketFacts sender() {
        return sender;
    }

    long messageCount() {
        return messageCount;
    }

    private Direction opposite() {
        return isToBinder ? connection.fromBinder : connection.toBinder;
    }

    private Stream target() {
        return connection.stream(isToBinder);
    }

    @Override
    public void onOpen() {
        connection.onJoined();
    }

    @Override
    public void onWritable() {
        opposite().adjustReading(); // runs no step, because the call can come in the middle of a step
    }

    @Override
    public void onBytes(ByteBuffer bytes) {
        if (isToBinder && !hasBegun) {
            hasBegun = true;
            steps.add(new Step(
                    false,
                    () -> new Verdicts(() -> {}, () -> isHeld = true).admit(connection.atEdge(LinkNode.HANDSHAKE))));
        }
        reader.add(bytes);
        proceed();
    }

    @Override
    public void onClosed(String reason) {
        reader.stop();
        steps.add(new Step(true, () -> connection.end(reason, Stream::close)));
        proceed();
    }

    @Override
    public void onReset(String reason) {
        connection.end(reason, Stream::reset);
    }

    @Override
    public void onFailed(String reason) {
        onReset(reason);
    }

    @Override
    public void onAborted(String reason) {
        onReset("the link has reset it");
    }

    @Override
    public void onUnread(ByteBuffer bytes) {
        steps.add(new Step(true, () -> target().send(bytes)));
    }

    @Override
    public void onCommand(ByteBuffer bytes, ByteBuffer body) {
        SocketFacts.read(body).ifPresent(facts -> {
            sender = facts;
            connection.onIntroduction();
        });
        steps.add(new Step(false, () -> target().send(bytes)));
    }

    @Override
    public void onMessage(List<ByteBuffer> bytes, List<ByteBuffer> bodies) {
        if (sender.subscribesWith(bodies)) {
            steps.add(new Step(false, () -> target().send(bytes.get(0))));
            return;
        }
        SocketFacts receiver = opposite().sender;
        LinkMessage.Route route =
                new LinkMessage.Route(connection.peer(), isToBinder, sender.type(), receiver.type(), target().peer());
        List<ByteBuffer> frames = sender.usesEnvelopes() || receiver.usesEnvelopes() ? withoutEnvelope(bodies) : bodies;
        LinkMessage message = new LinkMessage(route, ++messageCount, frames, bytes, node.ledger.nowMicros());
        node.ledger.arrived(message);
        inside.put(message.number(), message);
        steps.add(new Step(false, () -> admit(message)));
    }

    private static List<ByteBuffer> withoutEnvelope(List<ByteBuffer> bodies) {
        int emptyIndex = bodies.indexOf(ByteBuffer.allocate(0));
        return emptyIndex == bodies.size() - 1 ? bodies : bodies.subList(emptyIndex + 1, bodies.size());
    }

    @Override
    public void onUnreadable(String reason) {
        connection.onUnreadable(reason);
        opposite().proceed();
    }

    void stopReadingFrames() {
        reader.stop();
    }

    /** Runs the steps that need not wait, and decides whether the link reads on. */
    void proceed() {
        if (isToBinder && !connection.isJoined()) {
            return;
        }
        while (!isHeld
                && !steps.isEmpty()
                && (delayed.isEmpty() || !steps.getFirst().needsAllEarlier())) {
            steps.removeFirst().action().run();
        }
        adjustReading();
    }

    // Reference zeromq#differences-from-a-direct-connection: The buffers of the testkit's proxy add to TCP's buffers,
    // so a sender reaches its high-water mark later.
    private void adjustReading() {
        boolean hasRoom = delayed.size() < MAX_DELAYED_COUNT && delayedBytes < ZmtpReader.MOST_HELD_BYTES;
        if (!connection.hasEnded()) {
            connection.stream(!isToBinder).reading(!isHeld && steps.isEmpty() && hasRoom && target().isWritable());
        }
    }

    private void admit(LinkMessage message) {
        if (node.host.edge().rules() == null) {
            disturb(message);
        } else {
            new Verdicts(() -> disturb(message), () -> lose(message, "a fault dropped it")).admit(atEdge());
        }
    }

    private EdgeRequest atEdge() {
        return connection.atEdge(
                isToBinder ? LinkNode.SEND : EdgeRequest.MESSAGE,
                new RequestSubject("sender", sender.type()),
                new RequestSubject("receiver", opposite().sender.type()));
    }

    private void disturb(LinkMessage message) {
        MessageAction action = node.rules.decide(message);
        switch (action.kind()) {
            case PASS -> pass(message, 1);
            case DUPLICATE -> pass(message, 2);
            case DROP -> lose(message, "a fault dropped it");
            case DELAY -> delay(message, action.delay());
            case CUT -> cut(message);
        }
    }

    private void pass(LinkMessage message, int copyCount) {
        if (!target().isOpen()) {
            lose(message, ENDED);
        } else if (inside.remove(message.number()) != null) {
            node.ledger.passed(message, copyCount, message.number() < lastPassedNumber);
            lastPassedNumber = Math.max(lastPassedNumber, message.number());
            for (int i = 0; i < copyCount; i++) {
                target().send(message.copyOfBytes());
            }
            if (node.host.edge().rules() != null) {
                steps.addFirst(new Step(false, () -> new Verdicts(() -> {}, () -> {}).release(atEdge())));
            }
        }
    }

    private void delay(LinkMessage message, Duration time) {
        int size = Buffers.size(message.copyOfBytes());
        delayed.add(new Delayed(node.host.clock().nanos() + time.toNanos(), message, size));
        delayedBytes += size;
        node.host.timers().schedule(time, () -> {
            Delayed first = delayed.remove();
            delayedBytes -= first.sizeBytes();
            pass(first.message(), 1);
            proceed();
        });
    }

    private void cut(LinkMessage message) {
        ByteBuffer whole = Buffers.joined(message.copyOfBytes());
        target().send(whole.slice(0, whole.remaining() / 2));
        lose(message, "a fault ended the connection in the middle of it");
        connection.end("a fault has cut a message", Stream::close);
    }

    private void lose(LinkMessage message, String reason) {
        if (inside.remove(message.number()) != null) {
            node.ledger.lost(message, reason);
        }
    }

    void loseAll() {
        steps.clear();
        List.copyOf(inside.values()).forEach(message -> lose(message, ENDED));
    }

    /** Carries out what the rules of the edge decide. */
    private final class Verdicts extends Passage {
        private final Runnable passing;
        private final Runnable dropping;

        Verdicts(Runnable passing, Runnable dropping) {
            super(node.host);
            this.passing = passing;
            this.dropping = dropping;
        }

        @Override
        protected void pass() {
            passing.run();
        }

        @Override
        protected void stop(boolean isForEver) {
            if (isForEver) {
                dropping.run();
            } else {
                isHeld = true;
            }
        }

        @Override
        protected void goOn() {
            isHeld = false;
            if (!connection.hasEnded()) {
                pass();
                proceed();
            }
        }

        @Override
        protected void refuse(String error) {
            throw new IllegalStateException("a link cannot answer with " + error);
        }

        @Override
        protected void reset() {
            connection.end("a fault resets the connection", Stream::reset);
        }

        @Override
        protected void close(String reason) {
            connection.end(reason, Stream::close);
        }
    }
}
