package io.embeddedcluster.rabbitmq.internal.real;

import io.embeddedcluster.check.Anomaly;
import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.internal.effect.NothingComparedException;
import io.embeddedcluster.internal.queue.Mishap;
import io.embeddedcluster.rabbitmq.internal.engine.EngineChoice;
import io.embeddedcluster.rabbitmq.internal.engine.QueueFacts;
import io.embeddedcluster.rabbitmq.internal.topology.Resource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Looks for lost messages in the queues that only a client can empty: the durable queues of the start that have no argument and no policy. A
 * message counts only if it goes to the default exchange, because the frames do not show other routes.
 *
 * <p>Threading: any thread.
 */
final class QueueAccounts {

    private final Map<Resource, QueueAccount> accounts = new ConcurrentSkipListMap<>(
            Comparator.comparing(Resource::virtualHost).thenComparing(Resource::name));

    void open(Resource queue, boolean isQuorum) {
        accounts.put(queue, new QueueAccount(isQuorum));
    }

    Optional<QueueAccount> of(Resource queue) {
        return Optional.ofNullable(accounts.get(queue));
    }

    /** Ends the search in all queues, because messages can now leave them past the relays. */
    void doubtAll(String reason) {
        accounts.values().forEach(account -> account.doubt(reason));
    }

    /** @param ask returns the present numbers of a queue */
    CheckResult check(Function<Resource, QueueFacts> ask) {
        List<Anomaly> anomalies = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        accounts.forEach((queue, account) -> {
            long confirmedCount = account.confirmedCount();
            long missingCount = missingCount(account, confirmedCount, () -> ask.apply(queue));
            Optional<String> doubt = account.doubt();
            if (doubt.isEmpty() && missingCount > 0) {
                anomalies.add(new Anomaly(
                        Mishap.LOST.finding(),
                        "queue " + queue.label() + " has confirmed " + confirmedCount
                                + " messages, but it neither has nor has delivered at least " + missingCount
                                + " of them"));
            }
            if (confirmedCount > 0) {
                notes.add("queue " + queue.label()
                        + doubt.map(reason -> " was not checked, because " + reason)
                                .orElse(" was counted, with " + confirmedCount + " confirmed messages"));
            }
        });
        notes.add(
                "engine " + EngineChoice.REAL
                        + " only counts the messages to the default exchange for the plain queues of the start, and does not look at order or duplicates");
        String summary = String.join("; ", notes);
        return NothingComparedException.unless(
                accounts.values().stream()
                        .anyMatch(account ->
                                account.confirmedCount() > 0 && account.doubt().isEmpty()),
                new CheckResult(
                        anomalies.stream().limit(CheckResult.MAX_ANOMALIES).toList(), summary),
                "it could count the confirmed messages of no queue: " + summary);
    }

    /** Reads the confirms before the queue, and the deliveries after it. So a message that comes or goes in between does not look lost. */
    private static long missingCount(QueueAccount account, long confirmedCount, Supplier<QueueFacts> ask) {
        if (account.doubt().isPresent() || confirmedCount <= account.deliveredCount()) {
            return 0;
        }
        QueueFacts facts = ask.get();
        return confirmedCount - facts.readyCount() - facts.unacknowledgedCount() - account.deliveredCount();
    }
}
