package io.embeddedcluster.rabbitmq.internal.catalog;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.Operation;
import io.embeddedcluster.internal.effect.EqualMessages;
import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.rabbitmq.internal.engine.QueueReader;
import io.embeddedcluster.rabbitmq.internal.engine.RabbitEngine;
import io.embeddedcluster.rabbitmq.internal.queue.QueueState;
import io.embeddedcluster.rabbitmq.internal.topology.QueueDefinition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks in the history and in the queues for what has become of the messages. Threading: any thread but an event loop. */
record Clues(RabbitEngine engine) {

    /** A loop goes on after the failure, so its count would not fit the other counts of a cause. */
    private static final int MANY_REJECTIONS = 100;

    private static final int MOST_FACTS = 3;
    private static final Pattern BODY_AND_RESULT = Pattern.compile(
            " body=(.*?)(?: (nack|refused-without-confirms)| queues=\\d+| rolled-back)?$", Pattern.DOTALL);

    /** {@return false also if the queue has no leader} */
    private boolean isTrueOf(QueueDefinition queue, Predicate<QueueState> condition) {
        return engine.reader()
                .askLeader(queue, condition::test)
                .map(QueueReader.Led::answer)
                .orElse(false);
    }

    private boolean hasHistory() {
        return engine.hasHistory() && engine.history().isRecording();
    }

    /** {@return the findings of the history whose names match a pattern} */
    Stream<Finding> findings(String names) {
        return hasHistory()
                ? engine.history().findings().stream()
                        .filter(finding -> finding.name().matches(names))
                : Stream.empty();
    }

    List<String> ofUndoneWork() {
        List<Operation> operations = hasHistory() ? engine.history().operations() : List.of();
        return Stream.of(
                        findings("lost-message|unroutable-message").limit(1).map(Finding::story),
                        deletedQueues(operations),
                        refusals(operations).limit(1),
                        rejections(operations),
                        unacknowledged(),
                        abandonedQueues(operations))
                .flatMap(facts -> facts)
                .limit(MOST_FACTS)
                .toList();
    }

    private static Stream<Operation> of(String functions, List<Operation> operations) {
        return operations.stream().filter(operation -> operation.function().matches(functions));
    }

    /** The queues with which clients wait for answers have random names, and their end is usual. */
    private Stream<String> deletedQueues(List<Operation> operations) {
        Set<String> consumed = of("deliver", operations).map(Operation::subject).collect(Collectors.toSet());
        return engine.journal().entries().stream()
                .filter(entry -> entry.kind().equals("queue-deleted"))
                .map(entry -> entry.detail().replaceFirst("^queue=", ""))
                .filter(queue -> consumed.contains(queue) && !queue.startsWith("amq.gen-"))
                .limit(1)
                .map(
                        queue -> "queue " + queue
                                + " was deleted with all its messages, as an auto-delete or exclusive queue is when its consumer leaves");
    }

    /** {@return the refused messages whose bodies no client has published afterwards} */
    private static Stream<String> refusals(List<Operation> operations) {
        Map<String, String> byBody = new LinkedHashMap<>();
        of("publish", operations)
                .forEach(publish -> BODY_AND_RESULT
                        .matcher(publish.detail())
                        .results()
                        .forEach(parts -> {
                            if (parts.group(2) == null) {
                                byBody.remove(parts.group(1));
                            } else {
                                byBody.put(parts.group(1), refusal(publish, parts.group(1), parts.group(2)));
                            }
                        }));
        return byBody.values().stream();
    }

    private static String refusal(Operation publish, String body, String result) {
        return publish.node() + " refused message " + RecordText.quoted(body)
                + (result.equals("nack") ? " with a nack" : " on a channel without confirms")
                + ", and no client has published it again";
    }

    private static Stream<String> rejections(List<Operation> operations) {
        return of("nack|reject", operations)
                .collect(Collectors.groupingBy(
                        rejection -> "queue " + rejection.subject() + " with requeue="
                                + rejection.detail().contains(" requeue=true"),
                        TreeMap::new,
                        Collectors.counting()))
                .entrySet()
                .stream()
                .map(kind -> "consumers have rejected messages of " + kind.getKey() + " "
                        + (kind.getValue() < MANY_REJECTIONS
                                ? EqualMessages.times(kind.getValue())
                                : "again and again"));
    }

    private Stream<String> unacknowledged() {
        return engine.reader().queues().stream()
                .flatMap(queue -> engine
                        .reader()
                        .askLeader(queue, Clues::firstUnacknowledged)
                        .flatMap(QueueReader.Led::answer)
                        .map(body -> "queue " + queue.name().label() + " has delivered message " + body
                                + ", and has no acknowledgement of it")
                        .stream());
    }

    private static Optional<String> firstUnacknowledged(QueueState state) {
        return state.messages().stream()
                .limit(state.heldCount())
                .findFirst()
                .map(stored -> RecordText.quoted(
                        RecordText.of(stored.message().content().body())));
    }

    private Stream<String> abandonedQueues(List<Operation> operations) {
        Set<String> consumed = of("consume|deliver", operations)
                .map(Operation::subject)
                .collect(Collectors.toCollection(TreeSet::new));
        of("get", operations).map(Operation::subject).forEach(consumed::remove);
        return engine.reader().queues().stream()
                .filter(queue -> consumed.contains(queue.name().name())
                        && isTrueOf(queue, state -> state.consumerCount() == 0 && state.readyCount() > 0))
                .map(queue -> "queue " + queue.name().label() + " has messages, but no consumer");
    }
}
