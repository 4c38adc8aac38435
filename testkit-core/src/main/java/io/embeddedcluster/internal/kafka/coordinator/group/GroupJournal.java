package io.embeddedcluster.internal.kafka.coordinator.group;

import io.embeddedcluster.internal.kafka.coordinator.ShardContext;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes changes of one group's members into the journal, together with the committed offsets. */
public final class GroupJournal {

    private static final int MAX_OFFSETS = 10;

    private final String groupId;
    private final ShardContext context;
    private final GroupOffsets offsets;

    GroupJournal(String groupId, ShardContext context, GroupOffsets offsets) {
        this.groupId = groupId;
        this.context = context;
        this.offsets = offsets;
    }

    /**
     * The members have new assignments, and continue at the committed offsets.
     *
     * @param round the name and the number that the protocol has for this rebalance, such as {@code generation=3}
     */
    public void rebalanced(String round, List<String> clientIds) {
        Map<TopicPartition, CommittedOffset> committed = offsets.committed(groupId);
        String hint =
                clientIds.isEmpty() || !committed.isEmpty() ? "" : " (consumers begin where auto.offset.reset says)";
        record("group-rebalanced", round + " members=" + clientIds + " committed=" + first(committed) + hint);
    }

    /** As above, for a group that commits no offsets. */
    public void reassigned(String round, List<String> clientIds) {
        record("group-rebalanced", round + " members=" + clientIds);
    }

    /**
     * A member has left.
     *
     * @param reason the reason in the client's own words; empty if the client gave none
     */
    public void left(String clientId, String reason) {
        record("member-left", "client=" + clientId + (reason.isEmpty() ? "" : " reason=" + reason));
    }

    /** The coordinator has removed a member. */
    public void expelled(String clientId, String reason) {
        record("member-expelled", "client=" + clientId + " reason=" + reason);
    }

    private static String first(Map<TopicPartition, CommittedOffset> all) {
        return all.entrySet().stream()
                .limit(MAX_OFFSETS)
                .map(each -> each.getKey() + "=" + each.getValue().offset())
                .collect(Collectors.joining(", ", "{", all.size() > MAX_OFFSETS ? ", …}" : "}"));
    }

    private void record(String kind, String detail) {
        context.journal(kind, "group=" + groupId + " " + detail);
    }
}
