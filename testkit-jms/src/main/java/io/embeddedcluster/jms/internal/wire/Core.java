package io.embeddedcluster.jms.internal.wire;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Artemis's own protocol. Each session has a channel, on which the broker answers in the order of the requests.
 *
 * @spec https://github.com/apache/activemq-artemis/blob/main/artemis-core-client/src/main/java/org/apache/activemq/artemis/core/protocol/core/impl/PacketImpl.java the header and the types of packets
 */
final class Core implements Protocol {

    static final String GREETING = "ARTEMIS";

    private static final int EXCEPTION = 20;
    private static final int NULL_RESPONSE = 21;
    private static final int CREATE_SESSION = 30;
    private static final int CREATE_SESSION_V2 = -18;
    private static final int SESSION_CREATED = 31;
    private static final int SESSION_REATTACHED = 33;
    private static final int CREATE_QUEUE = -12;
    private static final int CREATE_SHARED_QUEUE = -13;
    private static final int DELETE_QUEUE = 35;
    private static final int CREATE_CONSUMER = 40;
    private static final int ACKNOWLEDGE = 41;
    private static final int COMMIT = 43;
    private static final int ROLLBACK = 44;
    private static final int QUEUE_FACTS = -14;
    private static final int XA_START = 51;
    private static final int XA_END = 52;
    private static final int XA_COMMIT = 53;
    private static final int XA_PREPARE = 54;
    private static final int XA_RESPONSE = 55;
    private static final int XA_ROLLBACK = 56;
    private static final int XA_JOIN = 57;
    private static final int XA_SUSPEND = 58;
    private static final int XA_RESUME = 59;
    private static final int XA_GET_TIMEOUT = 65;
    private static final int XA_TIMEOUT = 66;
    private static final int CLOSE_SESSION = 69;
    private static final int SEND = 71;
    private static final int SEND_LARGE = 72;
    private static final int SEND_PART = 73;
    private static final int CLOSE_CONSUMER = 74;
    private static final int DELIVER = 75;
    private static final int DELIVER_LARGE = 76;
    private static final int ACKNOWLEDGE_ONE = 81;
    private static final int ADD_METADATA = 105;
    private static final int ADD_UNIQUE_METADATA = 106;

    /** @param request null for the client's own question for the XA timeout, whose response looks like the response to a probe */
    private record Question(@Nullable Request request, int responseType, long correlation) {
        boolean isProbe() {
            return request != null && responseType == XA_TIMEOUT;
        }
    }

    private final Map<Long, Session> sessions = new TreeMap<>();

    /** A consumer of a topic names only the queue of its subscription. */
    private final Map<String, Destination> topicOfQueue = new TreeMap<>();

    private boolean hasGreeted;
    private boolean hasConnected;
    private @Nullable Request connect;
    private String clientId = "";

    @Override
    public long frameBytes(ByteBuffer waiting, boolean isOfClient) {
        return isOfClient && !hasGreeted ? GREETING.length() : Frames.withSizePrefix(waiting);
    }

    @Override
    public @Nullable Request request(ByteBuffer frame) {
        if (!hasGreeted) {
            hasGreeted = true;
            return null;
        }
        CorePacket packet = new CorePacket(frame);
        if (packet.type == CREATE_SESSION || packet.type == CREATE_SESSION_V2) {
            return createSession(packet);
        }
        Session session = sessions.get(packet.channel);
        return session == null ? null : session.request(packet);
    }

    /** The protocol has no request that opens a connection, so its first session stands for it. */
    private @Nullable Request createSession(CorePacket packet) {
        packet.text();
        long channel = packet.int64();
        packet.skip(Integer.BYTES).optionalText();
        packet.optionalText();
        sessions.put(channel, new Session(channel, packet.skip(Integer.BYTES)));
        if (hasConnected) {
            return null;
        }
        hasConnected = true;
        connect = new Request(RequestKind.CONNECT, true);
        return connect;
    }

    /** A session that counts its packets, in order to send them again on another connection, would count a probe. */
    @Override
    public List<ByteBuffer> withProbe(Request request, ByteBuffer frame) {
        long channel = new CorePacket(frame.slice()).channel;
        Session session = sessions.get(channel);
        if (session == null || session.countsPackets) {
            return List.of();
        }
        session.questions.add(new Question(request, XA_TIMEOUT, -1));
        ByteBuffer probe = ByteBuffer.allocate(CorePacket.HEAD_BYTES).putInt(CorePacket.HEAD_BYTES - Integer.BYTES);
        return List.of(frame, probe.put((byte) XA_GET_TIMEOUT).putLong(channel).flip());
    }

    @Override
    public Reply reply(ByteBuffer frame) {
        CorePacket packet = new CorePacket(frame);
        Session session = sessions.get(packet.channel);
        if (packet.type == SESSION_REATTACHED && packet.skip(Integer.BYTES).flag()) {
            throw new IllegalArgumentException("the client continues a session of another connection");
        }
        if (connect != null && (packet.type == SESSION_CREATED || packet.type == EXCEPTION)) {
            Reply answer = Reply.answer(connect, packet.type == EXCEPTION);
            connect = null;
            return answer;
        }
        return session == null ? Reply.OTHER : session.reply(packet);
    }

    @Override
    public String clientId() {
        return clientId;
    }

    private void learn(String queue, String address, boolean isTopic) {
        if (isTopic) {
            topicOfQueue.put(queue, new Destination(true, address));
        }
    }

    private final class Session {

        final Deque<Question> questions = new ArrayDeque<>();
        final boolean countsPackets;
        private final long channel;
        private final boolean isXa;
        private final boolean commitsSends;
        private final boolean commitsAcknowledgements;
        private final Map<Long, Destination> consumers = new TreeMap<>();
        private CorePacket.@Nullable Message large;
        private @Nullable Object xid;
        private boolean isClosing;

        Session(long channel, CorePacket settings) {
            this.channel = channel;
            this.isXa = settings.flag();
            this.commitsSends = settings.flag();
            this.commitsAcknowledgements = settings.flag();
            this.countsPackets = settings.int32() != -1;
        }

        @Nullable
        Request request(CorePacket packet) {
            return switch (packet.type) {
                case SEND -> send(packet.message(), packet);
                case SEND_PART -> sendPart(packet);
                case CREATE_CONSUMER -> subscribe(packet);
                case ACKNOWLEDGE, ACKNOWLEDGE_ONE -> acknowledge(packet);
                case COMMIT ->
                    asked(new Request(RequestKind.COMMIT, true).in(channel), NULL_RESPONSE, packet.correlation());
                case ROLLBACK -> asked(new Request(RequestKind.ROLLBACK, true).in(channel), NULL_RESPONSE, -1);
                case XA_PREPARE -> ofXa(RequestKind.PREPARE, packet);
                case XA_COMMIT -> ofXa(RequestKind.COMMIT, packet);
                case XA_ROLLBACK -> ofXa(RequestKind.ROLLBACK, packet);
                default -> {
                    note(packet);
                    yield null;
                }
            };
        }

        private void note(CorePacket packet) {
            switch (packet.type) {
                case SEND_LARGE -> large = packet.headers();
                case XA_START, XA_JOIN, XA_RESUME -> xid = packet.xid();
                case XA_END, XA_SUSPEND -> xid = null;
                case XA_GET_TIMEOUT -> questions.add(new Question(null, XA_TIMEOUT, -1));
                case CLOSE_CONSUMER -> consumers.remove(packet.int64());
                case CLOSE_SESSION -> isClosing = true;
                case DELETE_QUEUE -> topicOfQueue.remove(packet.simpleText());
                case CREATE_QUEUE, CREATE_SHARED_QUEUE -> createQueue(packet);
                case ADD_METADATA, ADD_UNIQUE_METADATA ->
                    clientId = packet.text().equals("jms-client-id") ? packet.text() : clientId;
                default -> {}
            }
        }

        private void createQueue(CorePacket packet) {
            String address = packet.simpleText();
            String queue = packet.simpleText();
            packet.optionalSimpleText();
            learn(
                    queue,
                    address,
                    packet.skip(packet.type == CREATE_QUEUE ? 4 : 1).isTopic());
        }

        private Request send(CorePacket.Message message, CorePacket rest) {
            Request request = new Request(RequestKind.SEND, rest.flag())
                    .about(message.destination())
                    .withMessage(message.id());
            return asked(request.in(transaction(commitsSends)), NULL_RESPONSE, rest.correlation());
        }

        /** The last part of a large message is its request. */
        private @Nullable Request sendPart(CorePacket packet) {
            packet.bytes();
            return packet.flag() || large == null ? null : send(large, packet.skip(Long.BYTES));
        }

        private @Nullable Request subscribe(CorePacket packet) {
            long consumer = packet.int64();
            String queue = packet.simpleText();
            packet.optionalSimpleText();
            if (packet.flag()) {
                return null; // a browser takes no message
            }
            consumers.put(consumer, topicOfQueue.getOrDefault(queue, new Destination(false, queue)));
            return asked(
                    new Request(RequestKind.SUBSCRIBE, packet.flag()).about(consumers.get(consumer)), QUEUE_FACTS, -1);
        }

        private Request acknowledge(CorePacket packet) {
            Destination source = consumers.get(packet.int64());
            Request request =
                    new Request(RequestKind.ACKNOWLEDGE, packet.skip(Long.BYTES).flag());
            return asked(request.about(source).in(transaction(commitsAcknowledgements)), NULL_RESPONSE, -1);
        }

        private Request ofXa(RequestKind kind, CorePacket packet) {
            return asked(new Request(kind, true).in(packet.xid()), XA_RESPONSE, -1);
        }

        private @Nullable Object transaction(boolean commitsAtOnce) {
            return commitsAtOnce ? null : isXa ? xid : channel;
        }

        private Request asked(Request request, int responseType, long correlation) {
            if (request.wantsAnswer) {
                questions.add(new Question(request, responseType, correlation));
            }
            return request;
        }

        Reply reply(CorePacket packet) {
            return switch (packet.type) {
                case DELIVER -> {
                    CorePacket.Message message = packet.message();
                    yield message.isMarker()
                            ? Reply.OTHER
                            : Reply.delivery(consumers.get(packet.tail(12).int64()), message.id());
                }
                case DELIVER_LARGE ->
                    Reply.delivery(
                            consumers.get(packet.int64()),
                            packet.skip(12).headers().id());
                case NULL_RESPONSE -> done(packet.correlation());
                case EXCEPTION -> answer(question -> question.responseType() != XA_TIMEOUT, true);
                case XA_RESPONSE -> answer(question -> question.responseType() == XA_RESPONSE, packet.flag());
                case XA_TIMEOUT -> answer(question -> question.responseType() == XA_TIMEOUT, false);
                case QUEUE_FACTS -> queueFacts(packet);
                default -> Reply.OTHER;
            };
        }

        private Reply done(long correlation) {
            if (isClosing && questions.isEmpty()) {
                sessions.remove(channel);
            }
            return answer(
                    question -> question.responseType() == NULL_RESPONSE && question.correlation() == correlation,
                    false);
        }

        private Reply queueFacts(CorePacket packet) {
            boolean exists = packet.flag();
            packet.skip(14).optionalSimpleText(); // two flags, two counts, and the filter
            String address = packet.optionalSimpleText();
            learn(packet.optionalSimpleText(), address, packet.skip(3).isTopic() && exists);
            return answer(question -> question.responseType() == QUEUE_FACTS, false);
        }

        private Reply answer(Predicate<Question> fits, boolean isError) {
            for (Iterator<Question> open = questions.iterator(); open.hasNext(); ) {
                Question question = open.next();
                if (fits.test(question)) {
                    open.remove();
                    Reply reply = Reply.answer(question.request(), isError);
                    return question.isProbe() ? Reply.ofProbe(reply.answered()) : reply;
                }
            }
            return Reply.OTHER;
        }
    }
}
