package io.embeddedcluster.internal.kafka.coordinator.group;

import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.NamePattern;
import io.embeddedcluster.internal.kafka.model.Uuid;
import java.util.Collection;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

// Reference kafka#times-without-a-config: a consumer with a `SubscriptionPattern` notices a new topic | after 5 to 20 s
// | at the next heartbeat
/**
 * The existing topics that the members of a group subscribe to.
 *
 * @param byMember topic ids; the key is the member id
 * @param partitionCounts the number of partitions of each topic
 */
public record SubscribedTopics(SortedMap<String, SortedSet<Uuid>> byMember, SortedMap<Uuid, Integer> partitionCounts) {

    static SubscribedTopics of(Collection<ConsumerMember> members, MetadataImage image, VisibleTopics visible) {
        TreeMap<String, SortedSet<Uuid>> byMember = new TreeMap<>();
        TreeMap<Uuid, Integer> partitionCounts = new TreeMap<>();
        for (ConsumerMember member : members) {
            TreeSet<Uuid> wanted = new TreeSet<>();
            for (TopicImage topic : wantedBy(member, image, visible)) {
                wanted.add(topic.topicId());
                partitionCounts.put(topic.topicId(), topic.partitions().size());
            }
            byMember.put(member.memberId(), wanted);
        }
        return new SubscribedTopics(byMember, partitionCounts);
    }

    private static Collection<TopicImage> wantedBy(ConsumerMember member, MetadataImage image, VisibleTopics visible) {
        TreeMap<String, TopicImage> wanted = new TreeMap<>();
        member.topics().forEach(name -> image.topic(name).ifPresent(topic -> wanted.put(name, topic)));
        if (!member.pattern().isEmpty()) {
            NamePattern.of(member.pattern())
                    .ifPresent(pattern -> image.topics().forEach((name, topic) -> {
                        if (pattern.matches(name) && visible.contains(member.memberId(), name)) {
                            wanted.put(name, topic);
                        }
                    }));
        }
        return wanted.values();
    }

    /** {@return a hash that changes if a topic is created, deleted, or gets more partitions} */
    public static long hash(SortedMap<Uuid, Integer> partitionCounts) {
        long hash = 0;
        for (var topic : partitionCounts.entrySet()) {
            hash = 31 * hash + topic.getKey().mostSignificantBits();
            hash = 31 * hash + topic.getKey().leastSignificantBits();
            hash = 31 * hash + topic.getValue();
        }
        return hash;
    }
}
