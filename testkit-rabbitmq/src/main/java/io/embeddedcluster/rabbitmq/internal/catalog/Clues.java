package io.embeddedcluster.rabbitmq.internal.catalog;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.Operation;
import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.rabbitmq.internal.engine.QueueReader;
import io.embeddedcluster.rabbitmq.internal.engine.RabbitEngine;
import io.embeddedcluster.rabbitmq.internal.queue.QueueState;
import io.embeddedcluster.rabbitmq.internal.topology.QueueDefinition;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks in the history and in the queues for the usual reasons why an application leaves work undone. Threading: any thread but an event loop. */
record Clues(RabbitEngine engine) {

    /** So many requeued messages show a loop. */
    private static final int LEAST_REQUEUES = 10;

    private static final int MOST_FACTS = 3;

    /** {@return false also if the queue has no leader} */
    boolean isTrueOf(QueueDefinition queue, Predicate<QueueState> condition) {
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
                        loops(operations),
                        abandonedQueues(operations),
                        blindPublishers(operations))
                .flatMap(facts -> facts)
                .limit(MOST_FACTS)
                .toList();
    }

    private static Stream<Operation> of(String functions, List<Operation> operations) {
        return operations.stream().filter(operation -> operation.function().matches(functions));
    }

    private static Stream<String> loops(List<Operation> operations) {
        return of("nack|reject", operations)
                .filter(operation -> operation.detail().contains(" requeue=true"))
                .collect(Collectors.groupingBy(Operation::subject, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .filter(queue -> queue.getValue() >= LEAST_REQUEUES)
                .map(queue -> "the application has rejected messages of queue " + queue.getKey() + " "
                        + queue.getValue() + " times with requeue=true");
    }

    private Stream<String> abandonedQueues(List<Operation> operations) {
        Set<String> consumed = of("consume|deliver", operations)
                .map(Operation::subject)
                .collect(Collectors.toCollection(TreeSet::new));
        of("get", operations).map(Operation::subject).forEach(consumed::remove);
        return engine.reader().queues().stream()
                .filter(queue -> consumed.contains(queue.name().name())
                        && isTrueOf(queue, state -> state.consumerCount() == 0 && state.readyCount() > 0))
                .map(queue -> "queue " + queue.name().label()
                        + " has lost its consumer, and the application has not started a new consumer");
    }

    /** The history can begin after a channel has asked for confirms. Then the outcomes of its messages show them. */
    private Stream<String> blindPublishers(List<Operation> operations) {
        Set<String> careful = Stream.concat(
                        of("confirm-select|tx-select", operations),
                        of("publish", operations).filter(publish -> publish.outcome() == Outcome.OK))
                .map(Operation::client)
                .collect(Collectors.toSet());
        List<String> ends = engine.journal().entries().stream()
                .filter(entry -> entry.kind().equals("connection-closed"))
                .map(entry -> entry.detail())
                .toList();
        return of("publish", operations)
                .map(Operation::client)
                .distinct()
                .filter(client -> !careful.contains(client)
                        && ends.stream().anyMatch(end -> end.startsWith("client=" + client + " ")))
                .map(
                        client -> "client " + client
                                + " publishes without confirms, so it cannot know which messages were lost when its connection broke");
    }
}
