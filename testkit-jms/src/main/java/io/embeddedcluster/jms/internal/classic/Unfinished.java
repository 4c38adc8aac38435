package io.embeddedcluster.jms.internal.classic;

import io.embeddedcluster.jms.internal.bridge.Bodies;
import io.embeddedcluster.jms.internal.bridge.QueueName;
import io.embeddedcluster.jms.internal.bridge.StoredMessage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * The messages that no consumer has finished. The store does not have them all: it writes late, and only the persistent messages.
 * If the heap has no room for a body, only the id stays. If it has no room for the id either, the queue is incomplete until this
 * message has left. Threading: any thread.
 */
final class Unfinished {

    /** An id needs about 250 bytes, and all ids may fill an eighth of the heap. The ledger gives up earlier. */
    private static final long MOST_IDS = Runtime.getRuntime().maxMemory() / 8 / 250;

    private final Map<QueueName, Map<String, StoredMessage>> byQueue = new HashMap<>();
    private final Set<QueueName> incomplete = new HashSet<>();
    private final Bodies bodies = new Bodies();
    private long count;

    synchronized void add(QueueName queue, StoredMessage message) {
        Map<String, StoredMessage> byId = byQueue.computeIfAbsent(queue, _ -> new LinkedHashMap<>());
        if (byId.containsKey(message.id())) {
            return;
        }
        if (count < MOST_IDS) {
            count++;
            byId.put(message.id(), bodies.take(message) ? message : StoredMessage.ofId(message.id()));
        } else {
            incomplete.add(queue);
        }
    }

    synchronized void remove(QueueName queue, String id) {
        Map<String, StoredMessage> byId = byQueue.get(queue);
        StoredMessage message = byId == null ? null : byId.remove(id);
        if (message != null) {
            forget(message);
        }
    }

    synchronized void removeAll(QueueName queue) {
        byQueue.getOrDefault(queue, Map.of()).values().forEach(this::forget);
        byQueue.remove(queue);
        incomplete.remove(queue);
    }

    private void forget(StoredMessage message) {
        count--;
        bodies.free(message);
    }

    /**
     * Returns the messages of a queue, oldest first. A message whose body had no room has no fields.
     *
     * @param countOfBroker how many messages the broker itself counts in the queue
     * @throws IllegalStateException if the queue has a message whose id had no room
     */
    List<StoredMessage> of(QueueName queue, LongSupplier countOfBroker) {
        // The broker has locks of its own, under which it adds messages.
        long expectedCount = isIncomplete(queue) ? countOfBroker.getAsLong() : -1;
        synchronized (this) {
            Map<String, StoredMessage> byId = byQueue.getOrDefault(queue, Map.of());
            if (incomplete.contains(queue) && byId.size() != expectedCount) {
                throw Bodies.tooMany(queue);
            }
            incomplete.remove(queue);
            return List.copyOf(byId.values());
        }
    }

    private synchronized boolean isIncomplete(QueueName queue) {
        return incomplete.contains(queue);
    }
}
