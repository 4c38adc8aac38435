package io.embeddedcluster.jms.internal.wire;

import io.embeddedcluster.internal.config.Limit;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * STOMP 1.0 to 1.2. A frame is a command, headers, an empty line, a body and a zero byte. A line feed between frames is a heartbeat.
 *
 * @spec https://github.com/stomp/stomp-spec/blob/master/src/stomp-specification-1.2.md STOMP 1.2
 */
final class Stomp implements Protocol {

    private static final Set<String> COMMANDS = Set.of(
            "CONNECT STOMP SEND SUBSCRIBE UNSUBSCRIBE ACK NACK BEGIN COMMIT ABORT DISCONNECT CONNECTED MESSAGE RECEIPT ERROR"
                    .split(" ", -1));
    private static final Map<String, RequestKind> KINDS = Map.of(
            "SEND", RequestKind.SEND,
            "SUBSCRIBE", RequestKind.SUBSCRIBE,
            "ACK", RequestKind.ACKNOWLEDGE,
            "NACK", RequestKind.ACKNOWLEDGE,
            "COMMIT", RequestKind.COMMIT,
            "ABORT", RequestKind.ROLLBACK);

    /**
     * The size of the headers of a STOMP frame that the testkit's proxy in front of a broker can decode. After larger
     * headers, the proxy only forwards the bytes of this connection, so faults can no longer hit individual requests.
     */
    @Limit("JMS")
    private static final int MOST_HEAD_BYTES = 1 << 16;

    /** Of more deliveries without an acknowledgement of their own, the connection forgets the oldest. */
    private static final int MOST_DELIVERIES = 10_000;

    /** @param bodyIndex where the body begins in the frame */
    private record Head(String command, Map<String, String> headers, int bodyIndex) {
        String get(String name) {
            return headers.getOrDefault(name, "");
        }
    }

    /** A client can ask for the same receipt several times. */
    private final Map<String, Deque<Request>> questions = new TreeMap<>();

    private final Map<String, Destination> subscriptions = new TreeMap<>();
    private final Map<String, Destination> deliveries = new LinkedHashMap<>();

    /** For the client and for the broker: how far the incomplete frame has no zero byte. */
    private final int[] searchedBytes = new int[2];

    private @Nullable Request connect;
    private long probeCount;
    private String clientId = "";

    @Override
    public long frameBytes(ByteBuffer waiting, boolean isOfClient) {
        if (isHeartbeat(waiting)) {
            return 1;
        }
        Head head = head(waiting);
        if (head == null) {
            return 0;
        }
        if (head.headers().containsKey("content-length")) {
            return withLineFeed(
                    waiting,
                    head.bodyIndex()
                            + 1L
                            + Integer.parseUnsignedInt(
                                    head.get("content-length").strip()));
        }
        int side = isOfClient ? 0 : 1;
        int end = indexOf(waiting, 0, Math.max(head.bodyIndex(), searchedBytes[side]));
        searchedBytes[side] = end < 0 ? waiting.limit() : 0;
        return end < 0 ? 0 : withLineFeed(waiting, end + 1L);
    }

    /** The brokers end a frame with a line feed. If it comes apart from its frame, stomp.py can misread the next frame. */
    private static long withLineFeed(ByteBuffer waiting, long sizeBytes) {
        return sizeBytes > 0 && sizeBytes < waiting.limit() && waiting.get((int) sizeBytes) == '\n'
                ? sizeBytes + 1
                : sizeBytes;
    }

    private static boolean isHeartbeat(ByteBuffer bytes) {
        return bytes.get(0) == '\n' || bytes.get(0) == '\r';
    }

    private static int indexOf(ByteBuffer bytes, int wanted, int fromIndex) {
        return IntStream.range(fromIndex, bytes.limit())
                .filter(index -> bytes.get(index) == wanted)
                .findFirst()
                .orElse(-1);
    }

    /** {@return null if the head is not complete} Of equal headers, the first one counts. */
    private static @Nullable Head head(ByteBuffer frame) {
        ByteBuffer in = frame.slice(0, Math.min(frame.limit(), MOST_HEAD_BYTES));
        String command = line(in);
        if (command != null && !COMMANDS.contains(command)) {
            throw new IllegalArgumentException("unknown STOMP command");
        }
        Map<String, String> headers = new TreeMap<>();
        for (String line = line(in); command != null && line != null; line = line(in)) {
            if (line.isEmpty()) {
                return new Head(command, headers, in.position());
            }
            String[] parts = line.split(":", 2);
            headers.putIfAbsent(parts[0], parts.length == 1 ? "" : parts[1].replace("\\c", ":"));
        }
        if (frame.limit() >= MOST_HEAD_BYTES || indexOf(in, 0, 0) >= 0) {
            throw new IllegalArgumentException("the headers of a STOMP frame have no end");
        }
        return null;
    }

    private static @Nullable String line(ByteBuffer in) {
        int end = indexOf(in, '\n', in.position());
        return end < 0 ? null : Frames.text(in, end + 1 - in.position()).stripTrailing();
    }

    @Override
    public @Nullable Request request(ByteBuffer frame) {
        Head head = isHeartbeat(frame) ? null : head(frame);
        if (head == null) {
            return null;
        }
        if (head.command().equals("CONNECT") || head.command().equals("STOMP")) {
            clientId = head.get("client-id");
            connect = new Request(RequestKind.CONNECT, true);
            return connect;
        }
        RequestKind kind = KINDS.get(head.command());
        if (head.command().equals("UNSUBSCRIBE")) {
            subscriptions.remove(head.get("id"));
        }
        return kind == null ? null : request(kind, head);
    }

    private Request request(RequestKind kind, Head head) {
        Request request = new Request(kind, head.headers().containsKey("receipt"))
                .in(head.headers().get("transaction"));
        if (request.wantsAnswer) {
            ask(head.get("receipt"), request);
        }
        if (kind == RequestKind.SUBSCRIBE && head.headers().containsKey("id")) {
            subscriptions.put(head.get("id"), destination(head));
        }
        return switch (kind) {
            case SEND, SUBSCRIBE -> request.about(destination(head));
            case ACKNOWLEDGE ->
                request.about(deliveries.remove(head.headers().getOrDefault("id", head.get("message-id"))));
            default -> request;
        };
    }

    private void ask(String receipt, Request request) {
        questions.computeIfAbsent(receipt, first -> new ArrayDeque<>(1)).add(request);
    }

    private @Nullable Request answered(String receipt) {
        Deque<Request> open = questions.getOrDefault(receipt, new ArrayDeque<>(0));
        if (open.size() == 1) {
            questions.remove(receipt);
        }
        return open.poll();
    }

    /** Classic says the type with a prefix, and Artemis also with a header. */
    private static Destination destination(Head head) {
        boolean isTopic = head.get("destination-type").equals("MULTICAST")
                || head.get("subscription-type").equals("MULTICAST");
        return Destination.ofAddress(head.get("destination"), isTopic);
    }

    /** The relay asks for a receipt itself. */
    @Override
    public List<ByteBuffer> withProbe(Request request, ByteBuffer frame) {
        String receipt = "embedded-cluster-" + ++probeCount;
        ask(receipt, request);
        ByteBuffer rest = frame.slice();
        ByteBuffer command = Frames.take(rest, indexOf(rest, '\n', 0) + 1);
        return List.of(command, StandardCharsets.UTF_8.encode("receipt:" + receipt + "\n"), rest);
    }

    @Override
    public Reply reply(ByteBuffer frame) {
        Head head = isHeartbeat(frame) ? null : head(frame);
        if (head == null) {
            return Reply.OTHER;
        }
        if (head.command().equals("MESSAGE")) {
            return deliver(head);
        }
        boolean isError = head.command().equals("ERROR");
        Request request = connect != null ? connect : answered(head.get("receipt-id"));
        connect = null;
        return request == null || request.wantsAnswer || isError
                ? Reply.answer(request, isError)
                : Reply.ofProbe(List.of(request));
    }

    private Reply deliver(Head head) {
        Destination source = subscriptions.getOrDefault(head.get("subscription"), destination(head));
        deliveries.put(head.headers().getOrDefault("ack", head.get("message-id")), source);
        if (deliveries.size() > MOST_DELIVERIES) {
            deliveries.remove(deliveries.keySet().iterator().next());
        }
        return Reply.delivery(source, head.get("message-id"));
    }

    @Override
    public String clientId() {
        return clientId;
    }
}
