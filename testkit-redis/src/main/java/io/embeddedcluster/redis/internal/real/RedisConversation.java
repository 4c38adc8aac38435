package io.embeddedcluster.redis.internal.real;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.engine.process.Conversation;
import io.embeddedcluster.internal.engine.process.Frames;
import io.embeddedcluster.internal.host.HeapShare;
import io.embeddedcluster.redis.internal.node.PushedMessages;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Reply;
import io.embeddedcluster.redis.internal.wire.ReplyFrames;
import io.embeddedcluster.redis.internal.wire.ReplyWriter;
import io.embeddedcluster.redis.internal.wire.RequestException;
import io.embeddedcluster.redis.internal.wire.RequestReader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** RESP between one client and a real server. Threading: the event loop of the node. */
final class RedisConversation implements Conversation {

    /** A client can send a whole pipeline before it reads a reply. */
    private static final long MOST_WAITING_BYTES = HeapShare.limit(1 << 30);

    private static final Set<String> WITH_PORTS = Set.of("CLUSTER", "INFO", "ROLE");

    private static final List<ByteBuffer> EMPTY_REPLIES = Stream.of("$-1", "*-1", "_", "*0", "~0", "%0")
            .map(reply -> UTF_8.encode(reply + "\r\n"))
            .toList();

    private final String peer;
    private final Function<List<Bytes>, List<RequestSubject>> keys;
    private final PortTranslation ports;
    private final boolean isWithSentinel;

    /** In RESP2, a message looks like the reply of another command. So it counts as a message only on a connection with subscriptions. */
    private boolean isSubscriber;

    private boolean isInTransaction;
    private boolean areRepliesOff;
    private boolean skipsReply;

    RedisConversation(
            String peer,
            Function<List<Bytes>, List<RequestSubject>> keys,
            PortTranslation ports,
            boolean isWithSentinel) {
        this.isWithSentinel = isWithSentinel;
        this.peer = peer;
        this.keys = keys;
        this.ports = ports;
    }

    /** {@return a request as it goes over the wire} */
    static ByteBuffer encode(List<Bytes> request) {
        return encode(Reply.of(request.stream().map(Reply::of).toList()));
    }

    private static ByteBuffer encode(Reply reply) {
        ReplyWriter writer = new ReplyWriter(2);
        reply.writeTo(writer);
        return writer.toBuffer();
    }

    private static Optional<List<Bytes>> next(RequestReader reader) {
        try {
            return reader.next();
        } catch (RequestException malformed) {
            throw new IllegalArgumentException(malformed.getMessage(), malformed);
        }
    }

    @Override
    public Frames requests() {
        RequestReader reader = new RequestReader();
        return new Frames() {
            @Override
            public void add(ByteBuffer bytes) {
                reader.add(bytes);
            }

            @Override
            public Optional<ByteBuffer> next() {
                return RedisConversation.next(reader).map(RedisConversation::encode);
            }

            @Override
            public boolean isFull() {
                return reader.heldBytes() > MOST_WAITING_BYTES;
            }
        };
    }

    @Override
    public Frames responses() {
        return new ReplyFrames(isWithSentinel ? ports::forClient : UnaryOperator.identity());
    }

    @Override
    public Exchange begin(ByteBuffer frame) {
        RequestReader reader = new RequestReader();
        reader.add(frame.duplicate());
        List<Bytes> request = new ArrayList<>(next(reader).orElseThrow());
        String name = request.get(0).text().toUpperCase(Locale.ROOT);
        if (request.size() == 3 && (name.equals("REPLICAOF") || name.equals("SLAVEOF"))) {
            request.set(2, Bytes.of(ports.forServer(request.get(2).text())));
        }
        isSubscriber |= name.endsWith("SUBSCRIBE");
        return new RedisExchange(name, request, wantsReply(name, request));
    }

    private boolean wantsReply(String name, List<Bytes> request) {
        boolean isSkipped = skipsReply;
        boolean isSwitch =
                name.equals("CLIENT") && request.size() == 3 && request.get(1).isWord("reply");
        skipsReply = isSwitch && request.get(2).isWord("skip");
        if (isSwitch && !skipsReply) {
            areRepliesOff = request.get(2).isWord("off");
        }
        return name.endsWith("SUBSCRIBE") || !(areRepliesOff || isSkipped || skipsReply);
    }

    @Override
    public Optional<EdgeRequest> message(ByteBuffer frame) {
        return isUnasked(frame)
                ? PushedMessages.subjects(ReplyFrames.words(frame))
                        .map(subjects -> new EdgeRequest(EdgeRequest.MESSAGE, peer, "", 0, subjects, false))
                : Optional.empty();
    }

    private boolean isUnasked(ByteBuffer frame) {
        return isSubscriber || frame.get(frame.position()) == '>';
    }

    private final class RedisExchange implements Exchange {

        private final String name;
        private final List<Bytes> request;
        private final boolean wantsReply;

        RedisExchange(String name, List<Bytes> request, boolean wantsReply) {
            this.name = name;
            this.request = request;
            this.wantsReply = wantsReply;
        }

        @Override
        public EdgeRequest atEdge() {
            return new EdgeRequest(name, peer, "", 0, new TreeSet<>(keys.apply(request)), false);
        }

        @Override
        public ByteBuffer request() {
            return encode(request);
        }

        @Override
        public boolean wantsResponse() {
            return wantsReply;
        }

        /** A request with several channels gets several confirmations. Only the first confirmation counts as its reply. */
        @Override
        public boolean isAnsweredBy(ByteBuffer frame) {
            String kind = isUnasked(frame)
                    ? ReplyFrames.words(frame).stream().findFirst().orElse("")
                    : "";
            return kind.endsWith("subscribe") ? kind.equalsIgnoreCase(name) : frame.get(frame.position()) != '>';
        }

        @Override
        public ByteBuffer answered(ByteBuffer response) {
            isInTransaction = name.equals("MULTI")
                    || (isInTransaction && !Set.of("EXEC", "DISCARD", "RESET").contains(name));
            return WITH_PORTS.contains(name) || response.get(response.position()) == '-'
                    ? ports.forClient(response)
                    : response;
        }

        @Override
        public boolean isInVain(ByteBuffer response) {
            return EMPTY_REPLIES.contains(response);
        }

        @Override
        public Optional<ByteBuffer> refusal(String error) {
            return wantsReply ? Optional.of(encode(Reply.error(error))) : Optional.empty();
        }

        /** A refusal spoils a transaction, and so does an unknown command. A refused {@code EXEC} discards the transaction. */
        @Override
        public Optional<ByteBuffer> substitute() {
            if (!isInTransaction) {
                return Optional.empty();
            }
            isInTransaction = !name.equals("EXEC");
            return Optional.of(encode(List.of(Bytes.of(isInTransaction ? "REFUSED-BY-A-FAULT" : "DISCARD"))));
        }
    }
}
