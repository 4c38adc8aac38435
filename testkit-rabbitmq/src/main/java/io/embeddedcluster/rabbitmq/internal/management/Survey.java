package io.embeddedcluster.rabbitmq.internal.management;

import io.embeddedcluster.rabbitmq.internal.cluster.NodeParts;
import io.embeddedcluster.rabbitmq.internal.cluster.Peers;
import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Asks all connected nodes one question, over the links between the nodes. A survey ends when each node has answered or is down, so a silent
 * node delays it until {@code net_ticktime}. A node answers when it has the topology that the asking node had.
 */
final class Survey {

    /** A node that gets no changes from the leader answers with its old topology after this time. */
    private static final Duration CATCH_UP_LIMIT = Duration.ofSeconds(2);

    private static final Duration CATCH_UP_PAUSE = Duration.ofMillis(1);

    /** A question to a node. */
    enum Question {
        /** The answer only says that the node has the topology. */
        CATCH_UP,
        /** The answer is a {@link NodeReport}. */
        REPORT,
        /** The first argument is a reason, and the node closes its connections that the other arguments name. */
        CLOSE
    }

    private record Open(Set<Integer> awaited, Map<Integer, String> answers, Consumer<Map<Integer, String>> whenEnded) {}

    private final NodeParts node;
    private final Map<Long, Open> open = new LinkedHashMap<>();

    /** Begins to listen; {@code answerer} gives the answers of this node. */
    Survey(NodeParts node, BiFunction<Question, List<String>, String> answerer) {
        this.node = node;
        node.peers().on(Peers.Subject.SURVEY_QUESTION, (sender, in) -> {
            long id = in.int64();
            long version = in.int64();
            Question question = in.constant(Question.class);
            List<String> arguments = in.list(FieldReader::longText);
            catchUp(version, node.host().clock().nanos() + CATCH_UP_LIMIT.toNanos(), () -> {
                String answer = answerer.apply(question, arguments);
                node.peers()
                        .send(
                                sender,
                                Peers.Subject.SURVEY_ANSWER,
                                out -> out.int64(id).longText(answer));
            });
        });
        node.peers().on(Peers.Subject.SURVEY_ANSWER, (sender, in) -> {
            long id = in.int64();
            Optional.ofNullable(open.get(id))
                    .ifPresent(survey -> survey.answers().put(sender, in.longText()));
            stopWaiting(id, sender);
        });
        node.peers().listen((peer, isUp) -> List.copyOf(open.keySet()).forEach(id -> stopWaiting(id, peer)));
    }

    // Reference rabbitmq#differences-of-the-management-api: If a request changes something, our API answers only after
    // all connected nodes have the change.
    private void catchUp(long version, long deadlineNanos, Runnable next) {
        if (node.metadata().version() >= version || node.host().clock().nanos() >= deadlineNanos) {
            next.run();
        } else {
            node.host().timers().schedule(CATCH_UP_PAUSE, () -> catchUp(version, deadlineNanos, next));
        }
    }

    /** Asks all nodes, with this node; {@code whenEnded} gets the answers by the numbers of their nodes. */
    void ask(Question question, List<String> arguments, Consumer<Map<Integer, String>> whenEnded) {
        long id = node.ids().next();
        List<Integer> asked =
                node.peers().all().stream().filter(node.peers()::isUp).toList();
        open.put(id, new Open(new TreeSet<>(asked), new TreeMap<>(), whenEnded));
        for (int peer : asked) {
            node.peers()
                    .send(
                            peer,
                            Peers.Subject.SURVEY_QUESTION,
                            out -> out.int64(id)
                                    .int64(node.metadata().version())
                                    .constant(question)
                                    .list(arguments, (text, each) -> each.longText(text)));
        }
    }

    private void stopWaiting(long id, int peer) {
        Open survey = open.get(id);
        if (survey != null && survey.awaited().remove(peer) && survey.awaited().isEmpty()) {
            open.remove(id);
            survey.whenEnded().accept(survey.answers());
        }
    }
}
