package io.embeddedcluster.internal.kafka.coordinator.group;

import io.embeddedcluster.internal.kafka.coordinator.ShardContext;
import io.embeddedcluster.internal.kafka.coordinator.group.assignor.Assignment;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * A consumer that joins a group, takes its share of the partitions, and reads nothing. It runs beside the coordinator, but uses only the requests of
 * a client. It ends at the first error that it cannot handle, such as the end of its membership.
 */
final class Visitor {

    private static final Duration BETWEEN_HEARTBEATS = Duration.ofMillis(20);
    private static final Duration TIMEOUT = Duration.ofSeconds(6);
    private static final String HOST = "/127.0.0.1";

    private final GroupShard shard;
    private final ShardContext context;
    private final String groupId;
    private final SortedSet<String> topics;

    /** Assignors sort the members by their ids. With a digit in front, the visitor gets even the only partition. */
    private final String name;

    Visitor(GroupShard shard, ShardContext context, String groupId, SortedSet<String> topics) {
        this.shard = shard;
        this.context = context;
        this.groupId = groupId;
        this.topics = topics;
        this.name = "0-visitor-" + context.newId();
    }

    /** {@return the beginning of the visitor's member id; empty if the group has not agreed on a protocol yet} */
    Optional<String> join(Group group, Duration leastSession) {
        if (group instanceof ClassicGroup classic) {
            return Optional.ofNullable(classic.protocolName()).map(protocol -> {
                new Classic(protocol, Collections.max(List.of(leastSession, TIMEOUT))).join("");
                return name;
            });
        }
        heartbeat(ConsumerHeartbeat.JOIN, null);
        return Optional.of(name);
    }

    private void heartbeat(int epoch, @Nullable Assignment owned) {
        shard.heartbeat(
                groupId,
                new ConsumerHeartbeat(
                        new MemberIdentity(name, null),
                        epoch,
                        name,
                        HOST,
                        null,
                        TIMEOUT,
                        topics,
                        null,
                        null,
                        owned,
                        topic -> true),
                answer -> {
                    if (answer.error() == ErrorCode.NONE) {
                        context.schedule(
                                BETWEEN_HEARTBEATS,
                                () -> heartbeat(
                                        answer.epoch(), answer.assignment() == null ? owned : answer.assignment()));
                    }
                });
    }

    private final class Classic {
        private final String protocol;
        private final Duration session;

        Classic(String protocol, Duration session) {
            this.protocol = protocol;
            this.session = session;
        }

        void join(String memberId) {
            shard.join(
                    groupId,
                    new JoinRequest(
                            new MemberIdentity(memberId, null),
                            name,
                            HOST,
                            session,
                            TIMEOUT,
                            ConsumerProtocol.CONSUMERS,
                            List.of(new MemberProtocol(protocol, ConsumerProtocol.subscription(List.copyOf(topics)))),
                            false,
                            false),
                    answer -> {
                        if (answer.error() == ErrorCode.NONE) {
                            context.schedule(Duration.ZERO, () -> sync(answer));
                        }
                    });
        }

        /** A visitor cannot assign, so it leaves if the others have left it in the lead. */
        private void sync(JoinAnswer joined) {
            MemberIdentity identity = new MemberIdentity(joined.memberId(), null);
            if (joined.leaderId().equals(joined.memberId())) {
                shard.removeVisitor(groupId, name);
            } else {
                shard.sync(
                        groupId,
                        new SyncRequest(identity, joined.generation(), null, null, Map.of()),
                        answer -> stay(identity, joined.generation()));
            }
        }

        private void stay(MemberIdentity identity, int generation) {
            context.schedule(BETWEEN_HEARTBEATS, () -> {
                ErrorCode error = shard.heartbeat(groupId, identity, generation);
                if (error == ErrorCode.NONE) {
                    stay(identity, generation);
                } else if (error == ErrorCode.REBALANCE_IN_PROGRESS) {
                    join(identity.memberId());
                }
            });
        }
    }
}
