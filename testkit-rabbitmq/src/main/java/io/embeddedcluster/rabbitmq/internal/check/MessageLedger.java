package io.embeddedcluster.rabbitmq.internal.check;

import io.embeddedcluster.check.Anomaly;
import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.internal.catalog.MessageCounts;
import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.history.FindingTally;
import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.internal.queue.Mishap;
import io.embeddedcluster.internal.queue.QueueEvent;
import io.embeddedcluster.internal.queue.QueueLog;
import io.embeddedcluster.internal.queue.Recent;
import io.embeddedcluster.rabbitmq.internal.message.Delivery;
import io.embeddedcluster.rabbitmq.internal.message.Envelope;
import io.embeddedcluster.rabbitmq.internal.message.MessageWatcher;
import io.embeddedcluster.rabbitmq.internal.message.Removal;
import io.embeddedcluster.rabbitmq.internal.topology.QueueDefinition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Follows the messages of all queues. It always runs, and also writes the events for the history if the history is on. */
public final class MessageLedger implements MessageWatcher {

    /** A message that has got its confirm, and has not left its queue. */
    public record Owed(QueueDefinition queue, Envelope message) {

        /** {@return the anomaly if the queue lacks this message} */
        public Anomaly lost() {
            return new Anomaly(
                    Mishap.LOST.finding(),
                    QueueBook.name(message) + " was confirmed, but queue "
                            + queue.name().label() + " no longer has it, and no consumer or limit has removed it");
        }
    }

    private record Key(long queueId, long messageId) {}

    private final QueueLog log;
    private final Map<Long, QueueBook> books = new LinkedHashMap<>();

    /** A node can still route to a queue that has just been deleted. */
    private final Recent<Long, Boolean> deletedIds = new Recent<>();

    private final List<Anomaly> anomalies = new ArrayList<>();
    private final FindingTally allowed = new FindingTally();

    /** The events of stored messages whose publishers wait for a confirm. */
    private final Map<Key, QueueEvent> unconfirmed = new LinkedHashMap<>();

    /** By the label of each queue that is not temporary. */
    private final Map<String, Long> storedCounts = new TreeMap<>();

    private final Map<String, Long> expiredCounts = new TreeMap<>();

    private long confirmedCount;
    private boolean hasMessages;

    /** Begins without messages. */
    public MessageLedger(QueueLog log) {
        this.log = log;
    }

    private Optional<QueueBook> book(QueueDefinition queue) {
        return Optional.ofNullable(books.get(queue.id()));
    }

    @Override
    public synchronized void published(Envelope message, Publisher publisher, List<QueueDefinition> queues) {
        hasMessages |= !queues.isEmpty();
        for (QueueDefinition queue : queues) {
            if (deletedIds.get(queue.id()).isEmpty()) {
                books.computeIfAbsent(queue.id(), id -> new QueueBook(queue))
                        .add(new QueueBook.Entry(message, publisher));
            }
        }
    }

    @Override
    public synchronized void unroutable(Envelope message, Publisher publisher) {
        allow(
                "unroutable-message",
                QueueBook.name(message) + " is lost: exchange \"" + message.exchange()
                        + "\" has no queue for the key \"" + message.key() + "\", and the message was not mandatory",
                message.exchange(),
                publisher);
    }

    private void allow(String name, String story, String subject, Publisher publisher) {
        long micros = log.tick();
        allowed.add(new Finding(
                name, Finding.Status.ALLOWED, story, subject, publisher.client(), micros, micros, List.of()));
    }

    @Override
    public synchronized void stored(QueueDefinition queue, Envelope message) {
        QueueBook.Entry entry =
                book(queue).flatMap(book -> book.entry(message.id())).orElse(null);
        if (entry == null) {
            return;
        }
        entry.message = message;
        if (entry.isStored) {
            return;
        }
        entry.isStored = true;
        if (queue.ownerId() == 0 && !queue.name().name().startsWith("amq.gen-")) {
            storedCounts.merge(queue.name().label(), 1L, Long::sum);
            expiredCounts.putIfAbsent(queue.name().label(), 0L);
        }
        if (log.isOn()) {
            QueueEvent sent = new QueueEvent(
                    QueueEvent.Kind.SENT,
                    queue.name().label(),
                    RecordText.of(message.content().body()),
                    Map.of("body", RecordText.whole(message.content().body())),
                    entry.publisher.id() == 0 ? QueueEvent.MOVED : "",
                    entry.publisher.client(),
                    QueueEvent.Answer.SENT,
                    log.tick());
            if (entry.publisher.asksForConfirm()) {
                Key key = new Key(queue.id(), message.id());
                unconfirmed.put(key, sent);
                log.begin(key, List.of(sent.with(sent.client(), QueueEvent.Answer.WAITING)));
            } else {
                log.add(sent.with(sent.client(), QueueEvent.Answer.UNASKED));
            }
        } else {
            log.skipSend(queue.name().label());
        }
    }

    private QueueEvent event(
            QueueEvent.Kind kind, QueueDefinition queue, Envelope message, String client, Map<String, String> fields) {
        return new QueueEvent(
                kind,
                queue.name().label(),
                RecordText.of(message.content().body()),
                fields,
                "",
                client,
                QueueEvent.Answer.SENT,
                log.tick());
    }

    @Override
    public synchronized void answered(long messageId, List<QueueDefinition> queues, Receipt receipt) {
        confirmedCount += receipt == Receipt.CONFIRMED ? 1 : 0;
        for (QueueDefinition queue : queues) {
            book(queue).ifPresent(book -> book.answered(messageId, receipt == Receipt.CONFIRMED));
            Key key = new Key(queue.id(), messageId);
            QueueEvent sent = unconfirmed.isEmpty() ? null : unconfirmed.remove(key);
            if (sent != null) {
                log.end(
                        key,
                        List.of(
                                receipt == Receipt.CONFIRMED
                                        ? sent
                                        : sent.with(sent.client(), QueueEvent.Answer.LOST)));
            }
        }
    }

    @Override
    public synchronized void delivered(QueueDefinition queue, Delivery delivery) {
        book(queue)
                .flatMap(book -> book.judge(delivery))
                .filter(anomaly -> anomalies.size() < CheckResult.MAX_ANOMALIES)
                .ifPresent(anomalies::add);
    }

    @Override
    public void left(QueueDefinition queue, Delivery delivery, String client, boolean needsAck) {
        if (log.isOn()) {
            log.add(event(
                    needsAck ? QueueEvent.Kind.DELIVERED : QueueEvent.Kind.TAKEN,
                    queue,
                    delivery.message(),
                    client,
                    Map.of()));
        }
    }

    @Override
    public void acknowledged(QueueDefinition queue, Envelope message, String client) {
        if (log.isOn()) {
            log.add(event(QueueEvent.Kind.ACKNOWLEDGED, queue, message, client, Map.of()));
        }
    }

    @Override
    public synchronized void expired(QueueDefinition queue, Envelope message) {
        book(queue)
                .flatMap(book -> book.entry(message.id()))
                .filter(entry -> !entry.hasExpired)
                .ifPresent(entry -> {
                    entry.hasExpired = true;
                    expiredCounts.computeIfPresent(queue.name().label(), (label, count) -> count + 1);
                });
    }

    @Override
    public synchronized void removed(QueueDefinition queue, Envelope message, Removal reason, long nextDeliveryId) {
        if (book(queue)
                .filter(book -> book.remove(message.id(), nextDeliveryId))
                .isPresent()) {
            switch (reason) {
                case ACKNOWLEDGED, TAKEN -> {}
                case PURGED -> logRemoval(queue, message, "a client has purged or deleted the queue");
                case REJECTED -> logRemoval(queue, message, "a consumer has rejected it");
                case EXPIRED -> logRemoval(queue, message, "its time to live has ended");
                case MAXLEN -> logRemoval(queue, message, "the queue was full");
                case DELIVERY_LIMIT -> logRemoval(queue, message, "it has reached the delivery limit");
            }
        }
    }

    private void logRemoval(QueueDefinition queue, Envelope message, String reason) {
        if (log.isOn()) {
            log.add(event(QueueEvent.Kind.REMOVED, queue, message, "", Map.of(QueueEvent.REASON, reason)));
        }
    }

    @Override
    public synchronized void nodeStarted(int node) {
        books.values().stream()
                .map(book -> book.queue)
                .filter(queue -> !queue.isDurable() && queue.home() == node)
                .forEach(queue -> recovered(queue, Set.of()));
    }

    /** A confirmed persistent message of a durable queue stays in its book, so the check finds it missing. */
    @Override
    public synchronized void recovered(QueueDefinition queue, Set<Long> messageIds) {
        book(queue).ifPresent(book -> {
            book.forgetRemovals();
            for (QueueBook.Entry entry : List.copyOf(book.entries())) {
                String reason = !queue.isDurable()
                        ? "the queue is not durable"
                        : !entry.message.isPersistent()
                                ? "the message is not persistent"
                                : "no confirm had said that the message is on the disk";
                boolean isPromised = queue.isDurable() && entry.message.isPersistent() && entry.isConfirmed;
                if (entry.isStored && !isPromised && !messageIds.contains(entry.message.id())) {
                    lose(
                            queue,
                            entry,
                            "its node has started again, and " + reason,
                            "when its node started again: " + reason);
                }
            }
        });
    }

    /** A confirm waits for each mirror. So a confirmed message stays in its book if the mirror was synchronised, and the check finds it missing. */
    @Override
    public synchronized void moved(QueueDefinition queue, Set<Long> messageIds, boolean isSynchronised) {
        QueueBook book = books.computeIfAbsent(queue.id(), id -> new QueueBook(queue));
        book.moveTo(queue, messageIds);
        for (QueueBook.Entry entry : List.copyOf(book.entries())) {
            if (entry.isStored && !(isSynchronised && entry.isConfirmed) && !messageIds.contains(entry.message.id())) {
                lose(
                        queue,
                        entry,
                        "a mirror without the message has taken the queue over",
                        "when a mirror without this message took the queue over");
            }
        }
    }

    private void lose(QueueDefinition queue, QueueBook.Entry entry, String reason, String story) {
        book(queue).ifPresent(book -> book.forget(entry));
        logRemoval(queue, entry.message, reason);
        allow(
                Mishap.LOST.finding(),
                QueueBook.name(entry.message) + " has vanished from queue "
                        + queue.name().label() + " " + story,
                queue.name().label(),
                entry.publisher);
    }

    @Override
    public synchronized void deleted(long queueId) {
        books.remove(queueId);
        deletedIds.put(queueId, true);
    }

    /** {@return the messages that the queues must have} */
    public synchronized List<Owed> owed() {
        return books.values().stream()
                .flatMap(book -> book.entries().stream()
                        .filter(entry -> entry.isConfirmed)
                        .map(entry -> new Owed(book.queue, entry.message)))
                .toList();
    }

    /** {@return whether a message has not left its queue since {@link #owed} has returned it} */
    public synchronized boolean isStillOwed(Owed owed) {
        return book(owed.queue())
                .flatMap(book -> book.entry(owed.message().id()))
                .isPresent();
    }

    /** {@return the deliveries that have broken a rule} */
    public synchronized List<Anomaly> anomalies() {
        return List.copyOf(anomalies);
    }

    /** {@return the losses that RabbitMQ allows} */
    public synchronized List<Finding> allowedLosses() {
        return allowed.findings();
    }

    /** Forgets the losses that RabbitMQ allows. */
    public synchronized void forgetAllowedLosses() {
        allowed.clear();
    }

    /** {@return how many messages have got a confirm} */
    public synchronized long confirmedCount() {
        return confirmedCount;
    }

    /** {@return whether a message has been routed to a queue} */
    public synchronized boolean hasMessages() {
        return hasMessages;
    }

    /** {@return the counts of each queue that has had a message, without exclusive queues and without queues that a node has named} */
    public synchronized Map<Place, MessageCounts> messageCounts() {
        Map<Place, MessageCounts> counts = new TreeMap<>();
        storedCounts.forEach((label, storedCount) -> {
            long waitingCount = books.values().stream()
                    .filter(book -> book.queue.name().label().equals(label))
                    .flatMap(book -> book.entries().stream())
                    .filter(entry -> entry.isStored)
                    .count();
            counts.put(
                    Place.queue(label),
                    new MessageCounts(storedCount, waitingCount, expiredCounts.getOrDefault(label, 0L)));
        });
        return counts;
    }
}
