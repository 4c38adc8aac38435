package io.embeddedcluster.internal.fault.kafka;

import io.embeddedcluster.internal.catalog.FaultContext;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.HeldRequests;
import io.embeddedcluster.internal.edge.RequestRule;
import io.embeddedcluster.internal.edge.RequestVerdict;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.engine.kafka.GroupState;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * A member learns of a rebalance only with its next heartbeat, when the work of the moment is long over. So the moment waits for this heartbeat, as a slow
 * fetch or a slow listener does in production.
 *
 * <p>Threading: the thread of a fault.
 */
record Heartbeats(KafkaEngine engine) {

    /** Longer than the default intervals: 3 s in a classic group, and 5 s in the other groups. */
    private static final Duration INTERVAL_LIMIT = Duration.ofSeconds(6);

    /** The first request of a new consumer comes within this time. */
    private static final Duration JOIN_LIMIT = Duration.ofSeconds(10);

    /** A consumer in its poll has read a response after this time. */
    private static final Duration POLL_READS = Duration.ofMillis(20);

    /** Outside of a poll, the heartbeat thread of a classic consumer looks for its response every 100 ms. */
    private static final Duration BACKGROUND_READS = Duration.ofMillis(150);

    /** Notes and holds the heartbeats of some members. Threading: event loops. */
    private record Awaited(Set<String> memberIds, HeldRequests held) implements RequestRule {
        @Override
        public RequestVerdict onRequest(EdgeRequest request) {
            return request.api().endsWith("HEARTBEAT") && memberIds.remove(request.member())
                    ? new Verdict.Hold(held)
                    : RequestVerdict.PASS;
        }
    }

    /** Changes the group when the consumer of a held fetch sends its heartbeat. The consumer gets its records, and learns of the change just after them. */
    void changeAtFetch(FaultContext context, List<GroupState.Member> members, Runnable change) {
        HeldRequests heartbeats = new HeldRequests();
        try {
            await(
                    context,
                    members.stream()
                            .filter(member ->
                                    member.clientId().equals(context.request().clientId()))
                            .toList(),
                    heartbeats);
            change.run();
            context.release();
            context.sleep(POLL_READS);
        } finally {
            heartbeats.release();
        }
    }

    /** Waits until these members have learned of the changes of their groups so far. */
    void awaitNews(FaultContext context, List<GroupState.Member> members) {
        HeldRequests none = new HeldRequests();
        none.release();
        await(context, members, none);
        context.sleep(BACKGROUND_READS);
    }

    /** {@return a wait until one more consumer has joined a group, and these members have learned of it} */
    Consumer<FaultContext> waitForNewcomer(List<GroupState.Member> members) {
        return context -> {
            context.await(JOIN_LIMIT, () -> membersOf(engine.groups().groups()).size() > members.size());
            awaitNews(context, members);
        };
    }

    static List<GroupState.Member> membersOf(List<GroupState> groups) {
        return groups.stream().flatMap(group -> group.members().stream()).toList();
    }

    private void await(FaultContext context, List<GroupState.Member> members, HeldRequests held) {
        Set<String> silent = ConcurrentHashMap.newKeySet();
        members.forEach(member -> silent.add(member.memberId()));
        Runnable removal = engine.edges().install("the next heartbeats", node -> new Awaited(silent, held));
        try {
            context.await(INTERVAL_LIMIT, silent::isEmpty);
        } finally {
            removal.run();
        }
    }
}
