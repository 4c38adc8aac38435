package io.embeddedcluster.rabbitmq.internal.engine;

import io.embeddedcluster.internal.engine.CatchUp;
import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.rabbitmq.internal.node.RabbitNode;
import io.embeddedcluster.rabbitmq.internal.queue.QueueState;
import io.embeddedcluster.rabbitmq.internal.replica.HostedQueue;
import io.embeddedcluster.rabbitmq.internal.topology.QueueDefinition;
import io.embeddedcluster.rabbitmq.internal.topology.Resource;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Asks the nodes about their queues. Paused nodes and nodes that are down do not answer. */
public record QueueReader(List<NodeSlot<RabbitNode>> slots) {

    /** What the leader of a queue has said. */
    public record Led<T>(int leader, T answer) {}

    private record Vote<T>(int node, long term, Optional<T> asLeader) {}

    private record Progress(long term, boolean leadsAll, long appliedIndex) {}

    /** {@return the answers of the nodes that serve clients} */
    public <T> List<T> askAll(Function<RabbitNode, T> question) {
        return slots.stream()
                .flatMap(slot -> slot
                        .ask(
                                "answer the test",
                                node -> Optional.of(node)
                                        .filter(RabbitNode::isServing)
                                        .map(question))
                        .flatMap(answer -> answer)
                        .stream())
                .toList();
    }

    /** {@return the queues that any node knows} */
    public List<QueueDefinition> queues() {
        return askAll(node -> node.topology().queues()).stream()
                .flatMap(List::stream)
                .collect(Collectors.toMap(
                        QueueDefinition::id,
                        queue -> queue,
                        BinaryOperator.maxBy(Comparator.comparingLong(QueueDefinition::moveCount)),
                        LinkedHashMap::new))
                .values()
                .stream()
                .toList();
    }

    /** {@return the newest queue with this name that any node knows} */
    public Optional<QueueDefinition> find(Resource name) {
        return askAll(node -> node.topology().queue(name)).stream()
                .flatMap(Optional::stream)
                .max(Comparator.comparingLong(QueueDefinition::id).thenComparingLong(QueueDefinition::moveCount));
    }

    /** {@return the answer of the leader; empty unless a majority of the members answers, and no member knows a later term} */
    public <T> Optional<Led<T>> askLeader(QueueDefinition queue, Function<QueueState, T> question) {
        List<Vote<T>> votes = askAll(node -> node.queues()
                        .get(queue.id())
                        .map(member -> new Vote<>(
                                node.broker().node().self(),
                                member.term(),
                                Optional.of(member)
                                        .filter(HostedQueue::leads)
                                        .map(HostedQueue::state)
                                        .map(question))))
                .stream()
                .flatMap(Optional::stream)
                .toList();
        long term = votes.stream().mapToLong(Vote::term).max().orElse(0);
        return votes.stream()
                .filter(vote -> vote.term() == term
                        && 2 * votes.size() > queue.members().size())
                .flatMap(vote -> vote.asLeader().map(answer -> new Led<>(vote.node(), answer)).stream())
                .findFirst();
    }

    /** {@return how much of the log of a quorum queue each member has applied; empty unless all members follow one leader} */
    Optional<CatchUp.Positions> positions(QueueDefinition queue) {
        List<Progress> members = askAll(node -> node.queues()
                        .get(queue.id())
                        .map(member -> new Progress(member.term(), member.isReplicated(), member.appliedIndex())))
                .stream()
                .flatMap(Optional::stream)
                .toList();
        List<Long> indexes = members.stream().map(Progress::appliedIndex).toList();
        return members.stream()
                .filter(leader -> leader.leadsAll()
                        && members.size() == queue.members().size()
                        && members.stream().allMatch(member -> member.term() == leader.term()))
                .map(leader -> new CatchUp.Positions(leader.appliedIndex(), indexes))
                .findFirst();
    }
}
