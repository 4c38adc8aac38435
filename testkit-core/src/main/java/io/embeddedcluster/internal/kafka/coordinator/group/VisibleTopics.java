package io.embeddedcluster.internal.kafka.coordinator.group;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

// Reference kafka#times-without-a-config: a consumer with a `SubscriptionPattern` notices changed ACLs | when topics
// change, or after minutes. Kafka applies the ACLs of one arbitrary member to the whole group | at the next heartbeat.
// Our broker applies each member's own ACLs
/**
 * The topics that each member of a group may describe. The regular expression of a member finds only these topics.
 *
 * <p>Rights are not in the coordinator's log. Until a member has sent a heartbeat to this coordinator, the rights of the latest heartbeat
 * count for it. Kafka always uses the rights of the heartbeat that makes it search.
 */
final class VisibleTopics {

    private final Map<String, Predicate<String>> byMember = new TreeMap<>();
    private @Nullable Predicate<String> latest;

    void learn(ConsumerHeartbeat heartbeat) {
        latest = heartbeat.mayDescribe();
        byMember.put(heartbeat.identity().memberId(), latest);
    }

    /** Forgets the members that have left. */
    void keepMembersOf(ConsumerGroupState state) {
        if (byMember.size() > state.members().size()) {
            byMember.keySet().removeIf(memberId -> state.find(memberId).isEmpty());
        }
    }

    boolean contains(String memberId, String topic) {
        Predicate<String> mayDescribe = byMember.getOrDefault(memberId, latest);
        return mayDescribe == null || mayDescribe.test(topic);
    }
}
