package io.embeddedcluster.rabbitmq.internal.channel;

import io.embeddedcluster.rabbitmq.internal.cluster.Ids;
import io.embeddedcluster.rabbitmq.internal.cluster.NodeParts;
import io.embeddedcluster.rabbitmq.internal.cluster.Peers;
import io.embeddedcluster.rabbitmq.internal.message.Envelope;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Direct reply-to: a channel gets replies without a queue. Its address names its node, so a reply can come through any node.
 *
 * @spec https://www.rabbitmq.com/docs/direct-reply-to Direct reply-to
 */
public final class DirectReplies {

    /** The pseudo-queue from which a channel consumes its replies. */
    public static final String QUEUE = "amq.rabbitmq.reply-to";

    private static final String PREFIX = QUEUE + ".";
    private static final Pattern ADDRESS = Pattern.compile(Pattern.quote(PREFIX) + "(\\d{1,18})");

    private final NodeParts node;
    private final Map<Long, Consumer<Envelope>> receivers = new TreeMap<>();

    /** By the node that must answer, oldest first. */
    private final Map<Integer, Deque<Consumer<Boolean>>> questions = new TreeMap<>();

    /** Begins to listen to the other nodes. */
    public DirectReplies(NodeParts node) {
        this.node = node;
        Peers peers = node.peers();
        peers.on(
                Peers.Subject.REPLY,
                (sender, in) -> Optional.ofNullable(receivers.get(in.int64()))
                        .ifPresent(receiver -> receiver.accept(Envelope.read(in))));
        peers.on(
                Peers.Subject.REPLY_QUESTION,
                (sender, in) -> peers.send(
                        sender, Peers.Subject.REPLY_ANSWER, out -> out.flag(receivers.containsKey(in.int64()))));
        peers.on(
                Peers.Subject.REPLY_ANSWER,
                (sender, in) -> questionsTo(sender).removeFirst().accept(in.flag()));
        peers.listen((peer, isUp) -> Optional.ofNullable(questions.remove(peer))
                .ifPresent(open -> open.forEach(asker -> asker.accept(false))));
    }

    private Deque<Consumer<Boolean>> questionsTo(int peer) {
        return questions.computeIfAbsent(peer, first -> new ArrayDeque<>());
    }

    /** {@return the new address of a receiver} */
    String open(Consumer<Envelope> receiver) {
        long id = node.ids().next();
        receivers.put(id, receiver);
        return PREFIX + id;
    }

    void close(String address) {
        receivers.remove(id(address));
    }

    /** {@return 0 if the text is no address} */
    private static long id(String address) {
        Matcher matcher = ADDRESS.matcher(address);
        return matcher.matches() ? Long.parseLong(matcher.group(1)) : 0;
    }

    /** Sends a message to each of its routing keys that is an address, and returns whether it has such a key. */
    boolean send(Envelope message) {
        boolean isReply = false;
        for (String key : message.exchange().isEmpty() ? message.allKeys() : List.<String>of()) {
            if (key.startsWith(PREFIX) && id(key) != 0) {
                isReply = true;
                node.peers().send(Ids.nodeOf(id(key)), Peers.Subject.REPLY, out -> message.write(out.int64(id(key))));
            }
        }
        return isReply;
    }

    // Reference rabbitmq#answers: a `queue.declare` with a malformed direct reply-to address | 541 without a text | 404
    /** Finds out whether an address has a receiver. The pseudo-queue itself always exists. */
    void ask(String address, Consumer<Boolean> answer) {
        int peer = Ids.nodeOf(id(address));
        if (node.peers().isUp(peer)) {
            questionsTo(peer).addLast(answer);
            node.peers().send(peer, Peers.Subject.REPLY_QUESTION, out -> out.int64(id(address)));
        } else {
            answer.accept(address.equals(QUEUE));
        }
    }
}
