package io.embeddedcluster.rabbitmq.internal.check;

import io.embeddedcluster.check.Anomaly;
import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.internal.queue.Mishap;
import io.embeddedcluster.internal.queue.Recent;
import io.embeddedcluster.rabbitmq.internal.message.Delivery;
import io.embeddedcluster.rabbitmq.internal.message.Envelope;
import io.embeddedcluster.rabbitmq.internal.message.MessageWatcher;
import io.embeddedcluster.rabbitmq.internal.topology.QueueDefinition;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The messages of one queue that have not left it, and the last messages that have. Threading: under the lock of the ledger. */
final class QueueBook {

    /** The key of an entry. An entry is its own key, because a {@code Long} for each message would need 6 % more heap. */
    interface Key {
        long messageId();
    }

    /** One message of this queue. */
    static final class Entry implements Key {
        final MessageWatcher.Publisher publisher;
        Envelope message;
        boolean isStored;
        boolean isConfirmed;
        boolean hasExpired;

        /** Whether the queue has delivered it without the flag {@code redelivered}. */
        boolean hasHadFirstDelivery;

        Entry(Envelope message, MessageWatcher.Publisher publisher) {
            this.message = message;
            this.publisher = publisher;
        }

        @Override
        public long messageId() {
            return message.id();
        }
    }

    /** The messages that a queue must deliver in the order of their ids. */
    private record Lane(long channelId, int priority) {}

    private record Step(long messageId, long deliveryId, String name) {}

    QueueDefinition queue;
    private final Map<Key, Entry> entries = new TreeMap<>(Comparator.comparingLong(Key::messageId));

    /** For each message that has left, the id of the next delivery at that time. */
    private Recent<Long, Long> removed = new Recent<>();

    private final Recent<Lane, Step> lastSteps = new Recent<>();

    /** The messages that a mirror has taken over. The earlier node may still serve its own clients, so such a message can come again after it has left. */
    private final Set<Long> inheritedIds = new LinkedHashSet<>();

    QueueBook(QueueDefinition queue) {
        this.queue = queue;
    }

    static String name(Envelope message) {
        return "message " + RecordText.quoted(RecordText.of(message.content().body()));
    }

    private static Key key(long messageId) {
        return () -> messageId;
    }

    void add(Entry entry) {
        entries.put(entry, entry);
    }

    Optional<Entry> entry(long messageId) {
        return Optional.ofNullable(entries.get(key(messageId)));
    }

    /** {@return a view, in the order of the ids} */
    Collection<Entry> entries() {
        return entries.values();
    }

    void forget(Entry entry) {
        entries.remove(entry);
    }

    /** Forgets a message that has got no confirm, unless the queue has it. */
    void answered(long messageId, boolean isConfirmed) {
        entry(messageId).ifPresent(entry -> {
            entry.isConfirmed = isConfirmed;
            if (!isConfirmed && !entry.isStored) {
                forget(entry);
            }
        });
    }

    /** Takes a message out, and returns false if another member has reported this before. */
    boolean remove(long messageId, long nextDeliveryId) {
        if (entries.remove(key(messageId)) == null) {
            return false;
        }
        removed.put(messageId, nextDeliveryId);
        return true;
    }

    /** A classic queue can bring back a message that has left just before a crash. */
    void forgetRemovals() {
        removed = new Recent<>();
    }

    void moveTo(QueueDefinition moved, Set<Long> messageIds) {
        queue = moved;
        inheritedIds.removeIf(id -> entry(id).isEmpty() && removed.get(id).isEmpty());
        inheritedIds.addAll(messageIds);
    }

    /** {@return the rule that a delivery breaks} Deliveries can arrive late, so only their ids give their order. */
    Optional<Anomaly> judge(Delivery delivery) {
        Envelope message = delivery.message();
        if (!(delivery.isRedelivered() && inheritedIds.contains(message.id()))
                && delivery.id() >= removed.get(message.id()).orElse(Long.MAX_VALUE)) {
            return anomaly(Mishap.REDELIVERED.finding(), message, "again, after the message had left the queue");
        }
        Entry entry = entries.get(key(message.id()));
        if (entry == null || delivery.isRedelivered()) {
            return Optional.empty();
        }
        if (entry.hasHadFirstDelivery) {
            return anomaly(Mishap.DOUBLED.finding(), message, "twice without the flag redelivered");
        }
        entry.hasHadFirstDelivery = true;
        if (entry.publisher.id() == 0) {
            return Optional.empty();
        }
        Lane lane = new Lane(entry.publisher.id(), message.priority(Envelope.NO_PRIORITY));
        Step last = lastSteps
                .put(lane, new Step(message.id(), delivery.id(), entry.publisher.client()))
                .orElse(null);
        return last != null && (last.messageId() < message.id()) != (last.deliveryId() < delivery.id())
                ? anomaly(
                        Mishap.REORDERED.finding(),
                        message,
                        "and another message of the same channel of " + last.name() + " in the wrong order")
                : Optional.empty();
    }

    private Optional<Anomaly> anomaly(String kind, Envelope message, String how) {
        return Optional.of(
                new Anomaly(kind, "queue " + queue.name().label() + " has delivered " + name(message) + " " + how));
    }
}
