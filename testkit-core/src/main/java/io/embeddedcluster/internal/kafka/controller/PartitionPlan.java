package io.embeddedcluster.internal.kafka.controller;

import io.embeddedcluster.internal.judge.promise.UncleanLeaderElected;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.PartitionImage;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.rules.BrokerRules;
import io.embeddedcluster.internal.kafka.znode.ZnodeChange;
import io.embeddedcluster.internal.kafka.znode.ZnodeJson;
import io.embeddedcluster.internal.kafka.znode.ZnodePaths;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * All partitions in an image that differ from the rules, as a pure function of the image and the rules.
 *
 * @param wanted each such partition as the rules require it
 * @param forbidden the partitions among them with an unclean election that is not allowed; only broken rules make such an election
 */
record PartitionPlan(SortedMap<TopicPartition, PartitionImage> wanted, Set<TopicPartition> forbidden) {

    /**
     * Compares the image with the rules, except for topics that are being deleted.
     *
     * @param topics the topics of the image that may differ from the rules
     * @param isPreferredRestored whether preferred leaders become leaders again
     * @param settled an earlier image. A partition waits for its unclean election if it also had no leader in that image, and none of its
     *     replicas has come back since
     * @param elections the elections that administrators have requested
     */
    static PartitionPlan of(
            MetadataImage image,
            Collection<TopicImage> topics,
            BrokerConfig config,
            BrokerRules rules,
            boolean isPreferredRestored,
            MetadataImage settled,
            Map<TopicPartition, ElectionType> elections) {
        SortedMap<TopicPartition, PartitionImage> wanted = new TreeMap<>();
        Set<TopicPartition> forbidden = new TreeSet<>();
        topics.stream()
                .filter(topic -> !image.topicsToDelete().contains(topic.name()))
                .forEach(topic -> {
                    ElectionSettings usual = ElectionSettings.of(topic, config, isPreferredRestored);
                    LeaderElector elector = new LeaderElector(rules, usual);
                    for (PartitionImage partition : topic.partitions()) {
                        TopicPartition id = new TopicPartition(topic.name(), partition.partition());
                        ElectionType asked = elections.get(id);
                        ElectionSettings settings = asked == null ? usual : asked.settings(usual);
                        LeaderElector its = asked == null ? elector : new LeaderElector(rules, settings);
                        boolean waits = asked == null && isStillLeaderless(id, image, settled);
                        its.decide(partition, Liveness.of(image, partition, rules))
                                .filter(next -> !(waits && partition.isUncleanElection(next)))
                                .ifPresent(next -> {
                                    wanted.put(id, next);
                                    if (!settings.isUncleanAllowed() && partition.isUncleanElection(next)) {
                                        forbidden.add(id);
                                    }
                                });
                    }
                });
        return new PartitionPlan(wanted, forbidden);
    }

    private static boolean isStillLeaderless(TopicPartition id, MetadataImage image, MetadataImage before) {
        return before.partition(id).filter(was -> !was.hasLeader()).isPresent()
                && image.partition(id).stream()
                        .flatMap(partition -> partition.replicas().stream())
                        .noneMatch(replica -> image.broker(replica).isPresent()
                                && !image.broker(replica).equals(before.broker(replica)));
    }

    /** {@return whether all partitions agree with the rules} */
    boolean isEmpty() {
        return wanted.isEmpty();
    }

    /** Returns the new leaders that may lack committed records, according to the image. A forbidden election is left out, because it excuses no loss. */
    List<UncleanLeaderElected> uncleanElections(MetadataImage image) {
        List<UncleanLeaderElected> unclean = new ArrayList<>();
        wanted.forEach((id, next) -> image.topic(id.topic())
                .ifPresent(topic -> image.partition(id)
                        .filter(was -> was.isUncleanElection(next) && !forbidden.contains(id))
                        .ifPresent(was -> unclean.add(new UncleanLeaderElected(
                                topic.topicId().toString(), id.partition(), next.leaderEpoch())))));
        return unclean;
    }

    /**
     * Returns the writes that carry out the plan. Changes in the same list must be in one write.
     *
     * @param withParents topics whose {@code partitions} znode may exist although none of their partitions has a state
     */
    List<List<ZnodeChange>> changes(MetadataImage image, int controllerEpoch, Set<String> withParents) {
        List<List<ZnodeChange>> groups = new ArrayList<>();
        Map<PartitionImage, String> texts = new LinkedHashMap<>(); // partitions with the same brokers share one text
        String topicBegun = "";
        for (Map.Entry<TopicPartition, PartitionImage> entry : wanted.entrySet()) {
            TopicPartition id = entry.getKey();
            PartitionImage partition = entry.getValue();
            PartitionImage before = image.partition(id).orElse(partition);
            String state = texts.computeIfAbsent(
                    partition.withIntactSince(before, image.brokers()).forPartition(0, 0, 0),
                    any -> ZnodeJson.state(any, controllerEpoch));
            List<ZnodeChange> group = new ArrayList<>();
            if (partition.hasState()) {
                group.add(ZnodeChange.put(ZnodePaths.state(id), state, partition.zkVersion()));
            } else {
                boolean isParentThere = withParents.contains(id.topic());
                if (!isParentThere && !id.topic().equals(topicBegun) && !hasAnyState(image, id.topic())) {
                    group.add(ZnodeChange.create(ZnodePaths.partitions(id.topic()), ""));
                }
                topicBegun = id.topic();
                if (!isParentThere) {
                    group.add(ZnodeChange.create(ZnodePaths.partition(id), ""));
                }
                group.add(ZnodeChange.create(ZnodePaths.state(id), state));
            }
            groups.add(group);
        }
        return groups;
    }

    /** Returns the changes that create missing znodes between these topics and the partition states of this plan. */
    List<ZnodeChange> parents(Set<String> topics) {
        List<ZnodeChange> parents = new ArrayList<>();
        topics.forEach(topic -> parents.add(ZnodeChange.create(ZnodePaths.partitions(topic), "")));
        wanted.forEach((id, partition) -> {
            if (topics.contains(id.topic()) && !partition.hasState()) {
                parents.add(ZnodeChange.create(ZnodePaths.partition(id), ""));
            }
        });
        return parents;
    }

    private static boolean hasAnyState(MetadataImage image, String topic) {
        return image.topic(topic).stream()
                .flatMap(found -> found.partitions().stream())
                .anyMatch(PartitionImage::hasState);
    }
}
