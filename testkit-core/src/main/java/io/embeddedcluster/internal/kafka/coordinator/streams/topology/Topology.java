package io.embeddedcluster.internal.kafka.coordinator.streams.topology;

import io.embeddedcluster.internal.kafka.coordinator.streams.task.Task;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.wire.WireWriter;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupHeartbeatRequest;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupTopologyValue;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupTopologyValue.Subtopology;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupTopologyValue.TopicInfo;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The topics that the parts of an application read and write.
 *
 * @param epoch rises with each version of the application
 * @param subtopologies the key is the id
 */
public record Topology(int epoch, SortedMap<String, Subtopology> subtopologies) {
    /** Reads the record of the log. Of several subtopologies with one id, the last one counts. */
    public static Topology of(StreamsGroupTopologyValue value) {
        SortedMap<String, Subtopology> byId = new TreeMap<>();
        value.subtopologies().forEach(each -> byId.put(each.subtopologyId(), each));
        return new Topology(value.epoch(), Collections.unmodifiableSortedMap(byId));
    }

    /** Returns the topology of a heartbeat as a record of the log. Both schemas have the same fields. */
    public static StreamsGroupTopologyValue stored(StreamsGroupHeartbeatRequest.Topology sent) {
        WireWriter out = new WireWriter();
        sent.write(out, (short) 0);
        return StreamsGroupTopologyValue.TYPE.read(ByteBuffer.wrap(out.toByteArray()), (short) 0);
    }

    /** Returns the topics that a subtopology reads, with its repartition topics; empty if there is no such subtopology. */
    public List<String> sources(String subtopologyId) {
        Subtopology found = subtopologies.get(subtopologyId);
        return found == null
                ? List.of()
                : Stream.concat(found.sourceTopics().stream(), names(found.repartitionSourceTopics()))
                        .distinct()
                        .toList();
    }

    /** {@return the id of the subtopology that reads each topic} */
    public SortedMap<String, String> readers() {
        SortedMap<String, String> readers = new TreeMap<>();
        subtopologies.keySet().forEach(id -> sources(id).forEach(topic -> readers.put(topic, id)));
        return readers;
    }

    /** Returns all topics that these subtopologies name. */
    public static List<String> topics(Collection<Subtopology> subtopologies) {
        return subtopologies.stream()
                .flatMap(each -> Stream.of(
                        each.sourceTopics().stream(),
                        each.repartitionSinkTopics().stream(),
                        names(each.repartitionSourceTopics()),
                        names(each.stateChangelogTopics())))
                .flatMap(Function.identity())
                .distinct()
                .toList();
    }

    static Stream<String> names(List<TopicInfo> topics) {
        return topics.stream().map(TopicInfo::name);
    }

    /** Lists the existing partitions that these tasks read, with one element for each topic of each subtopology. */
    public <T> List<T> partitions(
            SortedSet<Task> tasks, MetadataImage image, BiFunction<String, List<Integer>, T> element) {
        List<T> listed = new ArrayList<>();
        for (Map.Entry<String, List<Integer>> ofPart : Task.list(tasks, Map::entry)) {
            for (String topic : sources(ofPart.getKey())) {
                int count = image.topic(topic)
                        .map(found -> found.partitions().size())
                        .orElse(0);
                List<Integer> existing = ofPart.getValue().stream()
                        .filter(partition -> partition < count)
                        .toList();
                if (!existing.isEmpty()) {
                    listed.add(element.apply(topic, existing));
                }
            }
        }
        return listed;
    }

    /** Returns a hash that changes if a topic of this topology is created, deleted, or gets more partitions. */
    public long hash(MetadataImage image) {
        long hash = 0;
        for (String name : topics(subtopologies.values())) {
            TopicImage topic = image.topic(name).orElse(null);
            if (topic != null) {
                hash = 31 * (31 * hash + topic.topicId().leastSignificantBits())
                        + topic.partitions().size();
            }
        }
        return hash;
    }
}
