package io.embeddedcluster.rocketmq.internal.check;

import io.embeddedcluster.internal.queue.Mishap;
import io.embeddedcluster.rocketmq.internal.event.BrokerEvent;
import io.embeddedcluster.rocketmq.internal.store.QueueName;
import io.embeddedcluster.rocketmq.internal.store.StoredMessage;
import io.embeddedcluster.rocketmq.internal.store.SystemTopics;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the messages that a consumer group gets again, or out of order. Threading: under the lock of the ledger.
 *
 * @spec https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/docs/en/Feature.md Features: Message Ordering, At Least Once
 */
final class Deliveries {

    private record Reading(String consumerGroup, String id) {}

    /** The place at which a consumer group has got a message last, and its number among the deliveries of this lane. */
    private record Seen(Lane lane, long logOffset, long number, String client) {}

    private final Map<Reading, Seen> seen = new HashMap<>();
    private final Map<Lane, Long> counts = new HashMap<>();

    /** {@return the name and the story of a finding, if the delivery is one} */
    Optional<Map.Entry<String, String>> note(String brokerGroup, BrokerEvent.Delivered delivery, StoredMessage stored) {
        String group = delivery.consumerGroup();
        Reading reading = new Reading(group, MessageKey.idOf(stored));
        Seen before = seen.get(reading);
        if (stored.message().topic().startsWith(SystemTopics.RETRY_PREFIX)) {
            return before != null && before.number() < counts.getOrDefault(before.lane(), 0L)
                    ? Optional.of(Map.entry(
                            Mishap.REORDERED.finding(),
                            "came to group " + group + " as a retry, after younger messages of its queue"))
                    : Optional.empty();
        }
        Lane lane = new Lane(group, brokerGroup, QueueName.of(stored.message()));
        seen.put(reading, new Seen(lane, stored.logOffset(), counts.merge(lane, 1L, Long::sum), delivery.client()));
        return before != null && before.lane().equals(lane) && before.logOffset() == stored.logOffset()
                ? Optional.of(Map.entry(
                        Mishap.REDELIVERED.finding(),
                        "came to group " + group + " again, without a flag: first to client " + before.client()
                                + ", then to client " + delivery.client()))
                : Optional.empty();
    }

    int count() {
        return seen.size();
    }

    void clear() {
        seen.clear();
        counts.clear();
    }
}
