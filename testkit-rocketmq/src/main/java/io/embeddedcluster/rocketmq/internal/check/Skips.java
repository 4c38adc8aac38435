package io.embeddedcluster.rocketmq.internal.check;

import io.embeddedcluster.rocketmq.internal.event.BrokerEvent;
import io.embeddedcluster.rocketmq.internal.store.QueueName;
import io.embeddedcluster.rocketmq.internal.store.StoredMessage;
import io.embeddedcluster.rocketmq.internal.store.SystemTopics;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * Finds the messages that a consumer group does not get, although it reads their topic. Threading: under the lock of the ledger.
 *
 * @spec https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/docs/en/Design_Filter.md Message Filter
 * @spec https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/docs/en/Design_LoadBlancing.md Load Balancing
 */
final class Skips {

    /**
     * Why one group does not get a message of a topic.
     *
     * @param reason the end of a sentence
     * @param isDivisionOfWork whether the group has filtered the message out on purpose, and another group has got it
     */
    record Skip(String consumerGroup, String topic, String reason, boolean isDivisionOfWork) {}

    /** How far one group has read one queue. */
    private static final class Progress {
        final BitSet taken = new BitSet();

        /** For each offset that a filter has dropped, the tags of the members at that time. */
        final Map<Long, SortedSet<String>> filtered = new HashMap<>();

        long highestAskedOffset;
    }

    private final Map<Lane, Progress> lanes = new HashMap<>();

    /** For each topic, the last pull of each group. */
    private final Map<String, Map<String, BrokerEvent.Pulled>> lastPulls = new HashMap<>();

    /** For a group of brokers and a topic, the log offset of its last deletion. */
    private final Map<List<String>, Long> deletions = new HashMap<>();

    void note(String brokerGroup, BrokerEvent.TopicDeleted deletion) {
        deletions.put(List.of(brokerGroup, deletion.topic()), deletion.logOffset());
        lastPulls.remove(deletion.topic());
        lanes.keySet()
                .removeIf(lane -> lane.brokerGroup().equals(brokerGroup)
                        && lane.queue().topic().equals(deletion.topic()));
    }

    void note(String brokerGroup, BrokerEvent.Pulled pull) {
        String topic = pull.queue().topic();
        if (topic.startsWith(SystemTopics.RETRY_PREFIX)) {
            return;
        }
        lastPulls.computeIfAbsent(topic, first -> new TreeMap<>()).put(pull.consumerGroup(), pull);
        Progress progress = lanes.computeIfAbsent(
                new Lane(pull.consumerGroup(), brokerGroup, pull.queue()), first -> new Progress());
        progress.highestAskedOffset = Math.max(progress.highestAskedOffset, pull.offset());
        pull.taken().forEach(offset -> progress.taken.set(Math.toIntExact(offset)));
        pull.filtered().forEach(offset -> progress.filtered.put(offset, pull.expressions()));
    }

    /** {@return the groups that do not get a message of this group of brokers} */
    List<Skip> of(String brokerGroup, StoredMessage stored) {
        QueueName queue = QueueName.of(stored.message());
        if (stored.logOffset() < deletions.getOrDefault(List.of(brokerGroup, queue.topic()), 0L)) {
            return List.of();
        }
        List<Skip> skips = new ArrayList<>();
        Map<String, BrokerEvent.Pulled> readers = lastPulls.getOrDefault(queue.topic(), Map.of());
        List<String> takers = readers.keySet().stream()
                .filter(group -> progress(group, brokerGroup, queue)
                        .filter(progress -> progress.taken.get(Math.toIntExact(stored.queueOffset())))
                        .isPresent())
                .toList();
        readers.forEach((group, pull) -> {
            if (!takers.contains(group)) {
                skip(pull, brokerGroup, stored, !takers.isEmpty()).ifPresent(skips::add);
            }
        });
        return List.copyOf(skips);
    }

    private Optional<Progress> progress(String group, String brokerGroup, QueueName queue) {
        return Optional.ofNullable(lanes.get(new Lane(group, brokerGroup, queue)));
    }

    private Optional<Skip> skip(BrokerEvent.Pulled last, String brokerGroup, StoredMessage stored, boolean hasTaker) {
        String group = last.consumerGroup();
        QueueName queue = QueueName.of(stored.message());
        Optional<Progress> progress = progress(group, brokerGroup, queue);
        SortedSet<String> tags =
                progress.map(known -> known.filtered.get(stored.queueOffset())).orElse(null);
        if (tags != null) {
            boolean isSql = tags.stream().anyMatch(text -> text.startsWith(BrokerEvent.Pulled.SQL));
            boolean agree = tags.size() == 1;
            String reason = agree
                    ? "the group subscribes only to " + (isSql ? "" : "the tags ") + tags.first()
                    : "its members subscribe to different " + (isSql ? "filters " : "tags ") + tags
                            + ", but a broker keeps one subscription for a group";
            return Optional.of(new Skip(group, queue.topic(), reason, agree && hasTaker));
        }
        String reason;
        if (progress.filter(known -> known.highestAskedOffset > stored.queueOffset())
                .isPresent()) {
            reason = "the group has asked for a later offset of the queue";
        } else if (last.hasMemberWithoutTopic()) {
            reason =
                    "no member has pulled this part of the queue, and a member of the group does not subscribe to the topic";
        } else if (progress.isEmpty()) {
            reason = "no member has pulled from queue " + queue.id() + " on " + brokerGroup;
        } else {
            return Optional.empty();
        }
        return Optional.of(new Skip(group, queue.topic(), reason, false));
    }

    /** Forgets the groups. Their progress stays, because a pull that waits can outlast a test. */
    void forgetGroups() {
        lastPulls.clear();
    }
}
