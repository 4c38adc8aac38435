package io.embeddedcluster.rocketmq.internal.group;

import io.embeddedcluster.rocketmq.internal.broker.Broker;
import io.embeddedcluster.rocketmq.internal.broker.Copied;
import io.embeddedcluster.rocketmq.internal.broker.MetadataFile;
import io.embeddedcluster.rocketmq.internal.event.ClientEvent;
import io.embeddedcluster.rocketmq.internal.store.QueueName;
import io.embeddedcluster.rocketmq.internal.wire.Json;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The committed offsets of consumer groups. They reach the disk only from time to time, so a crash takes them back.
 *
 * @spec https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/BrokerController.java flushConsumerOffsetInterval
 */
public final class ConsumerOffsets implements Copied {

    private final Broker broker;
    private final MetadataFile file;
    private final Map<Place, Long> offsets = new LinkedHashMap<>();
    private final Map<Place, Long> pulled = new LinkedHashMap<>();
    private final Map<Place, Long> resets = new LinkedHashMap<>();
    private boolean isDirty;

    ConsumerOffsets(Broker broker) {
        this.broker = broker;
        this.file = broker.file("consumerOffset");
    }

    void recover() {
        file.read().ifPresent(this::load);
        flushRegularly();
    }

    private void flushRegularly() {
        flush();
        broker.host()
                .timers()
                .scheduleLoosely(broker.config().duration("flushConsumerOffsetInterval"), this::flushRegularly);
    }

    void flush() {
        if (isDirty) {
            isDirty = false;
            file.write(snapshot());
        }
    }

    /** Stores the offset of the next message that the group needs. As in RocketMQ, any sender may store any offset. */
    public void commit(String group, QueueName queue, long offset) {
        if (put(new Place(group, queue), offset)) {
            broker.tell(new ClientEvent.Committed(group, queue.topic(), queue.id(), offset));
        }
    }

    private boolean put(Place place, long offset) {
        boolean isNews = !Objects.equals(offsets.put(place, offset), offset);
        isDirty |= isNews;
        return isNews;
    }

    /** {@return the committed offset, or -1} */
    public long find(String group, QueueName queue) {
        return offsets.getOrDefault(new Place(group, queue), -1L);
    }

    /** {@return the groups that have committed an offset of this topic} */
    public List<String> groupsOf(String topic) {
        return offsets.keySet().stream()
                .filter(place -> place.queue().topic().equals(topic))
                .map(Place::group)
                .distinct()
                .toList();
    }

    /** {@return the topics of which this group has committed an offset} */
    public List<String> topicsOf(String group) {
        return offsets.keySet().stream()
                .filter(place -> place.group().equals(group))
                .map(place -> place.queue().topic())
                .distinct()
                .toList();
    }

    /** Notes the offset at which the next pull of a group begins. */
    public void notePull(String group, QueueName queue, long nextOffset) {
        pulled.put(new Place(group, queue), nextOffset);
    }

    /** {@return the offset after the last pull of a group in this run, or 0} */
    public long pulled(String group, QueueName queue) {
        return pulled.getOrDefault(new Place(group, queue), 0L);
    }

    /** Moves the offset of a group, and keeps it for the next pull. */
    public void reset(String group, QueueName queue, long offset) {
        put(new Place(group, queue), offset);
        resets.put(new Place(group, queue), offset);
    }

    /** {@return whether the offset was reset, and no pull has learned it yet} */
    public boolean isReset(String group, QueueName queue) {
        return resets.containsKey(new Place(group, queue));
    }

    /** {@return the offset of a reset, or null} Only one call gets it. */
    public @Nullable Long takeReset(String group, QueueName queue) {
        return resets.remove(new Place(group, queue));
    }

    /** Forgets the offsets of all groups in a topic. */
    public void removeTopic(String topic) {
        remove(place -> place.queue().topic().equals(topic));
    }

    void remove(Predicate<Place> isGone) {
        List.of(offsets, pulled, resets).forEach(table -> table.keySet().removeIf(isGone));
        isDirty = true;
    }

    @Override
    public ByteBuffer snapshot() {
        return Json.write(Map.of(
                "offsets",
                offsets.entrySet().stream()
                        .map(entry -> new Saved(
                                entry.getKey().group(),
                                entry.getKey().queue().topic(),
                                entry.getKey().queue().id(),
                                entry.getValue()))
                        .toList()));
    }

    /** The offsets of the master replace the slave's own, even if they are lower. */
    @Override
    public void restore(ByteBuffer snapshot) {
        load(snapshot);
        flush();
    }

    private void load(ByteBuffer snapshot) {
        for (Json saved : Json.read(snapshot).objects("offsets")) {
            put(new Place(saved.string("group"), Place.queueOf(saved)), saved.number("offset", -1));
        }
    }

    record Saved(String group, String topic, int queueId, long offset) {}
}
