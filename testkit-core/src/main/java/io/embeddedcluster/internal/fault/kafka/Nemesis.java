package io.embeddedcluster.internal.fault.kafka;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.fault.Faults;
import io.embeddedcluster.fault.KafkaRequest;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.engine.kafka.ClusterMetadata;
import io.embeddedcluster.internal.engine.kafka.ClusterMetadata.Partition;
import io.embeddedcluster.internal.engine.kafka.ClusterMetadata.Topic;
import io.embeddedcluster.internal.engine.kafka.KafkaCapability;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.engine.kafka.ReplicaPosition;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Injects one fault after another. It ends each fault, and waits until the cluster has recovered, before it injects the next one.
 *
 * <p>Threading: one thread at a time.
 */
final class Nemesis {

    private static final int MIN_QUORUM_TO_KILL_LEADER = 3;

    /** The exclusive limit for a latency in milliseconds, a slowness factor, and the minutes that a clock is ahead. */
    private static final int MAX_AMOUNT = 40;

    private static final double SHARE_OF_ANSWERS = 0.3;

    /** The cluster that receives the faults. */
    record Target(KafkaNodes nodes, KafkaEngine engine, Faults faults) {}

    /** What the seed has selected for one fault, whether or not the fault needs a broker and an amount. */
    private record Choice(FaultKind kind, ClusterNode broker, int amount) {}

    private final KafkaNodes nodes;
    private final KafkaEngine engine;
    private final Faults faults;
    private final RandomGenerator random;
    private final Iterator<FaultKind> kinds;
    private final Optional<List<Integer>> kept;
    private final AtomicLong count = new AtomicLong();
    private @Nullable Choice next;
    private @Nullable Runnable undo;

    Nemesis(Target target, RandomGenerator random, Iterator<FaultKind> kinds, Optional<List<Integer>> kept) {
        this.nodes = target.nodes();
        this.engine = target.engine();
        this.faults = target.faults();
        this.random = random;
        this.kinds = kinds;
        this.kept = kept;
    }

    /** {@return whether an engine can inject all these kinds of faults, and end them} */
    static boolean supports(KafkaEngine engine, FaultKind... kinds) {
        return Stream.of(kinds).allMatch(kind -> engine.capabilities().containsAll(needs(kind)));
    }

    /** {@return the capabilities that an engine needs to inject this kind of fault, and to end it} */
    static List<Capability> needs(FaultKind kind) {
        return switch (kind) {
            case KILL_LEADER -> List.of(NodeCapability.KILL, NodeCapability.RESTART);
            case KILL_CONTROLLER -> List.of(NodeCapability.KILL, NodeCapability.RESTART, KafkaCapability.CONTROLLER);
            case KILL_QUORUM_LEADER ->
                List.of(NodeCapability.KILL, NodeCapability.RESTART, KafkaCapability.QUORUM_ROLES);
            case SHUTDOWN -> List.of(NodeCapability.SHUTDOWN, NodeCapability.RESTART);
            case POWER_LOSS -> List.of(NodeCapability.POWER_LOSS, NodeCapability.RESTART);
            case PAUSE -> List.of(NodeCapability.PAUSE);
            case SPLIT, LAG, RESET, REFUSE -> List.of(NodeCapability.LINK_FAULTS);
            case LOSE_ANSWERS -> List.of(NodeCapability.REQUEST_FAULTS);
            case CRASH_AT_WRITE -> List.of(NodeCapability.DISK_FAULTS, NodeCapability.RESTART);
            case SLOW_DOWN -> List.of(NodeCapability.SLOW_DOWN);
            case SLOW_DISK -> List.of(NodeCapability.DISK_FAULTS);
            case WRONG_CLOCK -> List.of(NodeCapability.CLOCK_FAULTS);
        };
    }

    /** {@return the number of faults so far, including those that were left out} */
    long count() {
        return count.get();
    }

    /**
     * Ends the last fault, or injects the next one if the cluster has recovered.
     *
     * @return false after the last fault
     */
    boolean turn() {
        if (undo != null) {
            undoLast();
        } else if (hasRecovered()) {
            if (next == null && !kinds.hasNext()) {
                return false;
            }
            if (next == null) {
                next = new Choice(kinds.next(), anyOf(nodes.brokers()), random.nextInt(2, MAX_AMOUNT));
            }
            if (inject(next)) {
                next = null;
            }
        }
        return true;
    }

    private void undoLast() {
        Runnable last = undo;
        undo = null;
        if (last != null) {
            last.run();
        }
    }

    /** Ends the last fault, and waits until the cluster has recovered. */
    void end() {
        undoLast();
        nodes.await("all nodes run, and all replicas are in sync", this::hasRecovered);
    }

    /**
     * A broker may need a write of the quorum to answer a client. If the nemesis killed each new leader of the ensemble before that write,
     * the client would wait forever. So all brokers must have their answers from the quorum first.
     */
    private boolean hasRecovered() {
        return nodes.all().stream().allMatch(node -> node.isRunning() && !node.isPaused())
                && nodes.brokers().stream().allMatch(broker -> engine.topics().isSettled(broker.id()))
                && engine.topics()
                        .metadata()
                        .filter(known -> known.topics().values().stream().allMatch(this::isWhole))
                        .isPresent();
    }

    /** {@return whether each partition has a leader that has taken up its role, and all replicas are in sync} */
    private boolean isWhole(Topic topic) {
        return topic.partitions().stream()
                .allMatch(partition ->
                        partition.isr().size() == partition.replicas().size()
                                && leads(partition.leader(), topic.name(), partition));
    }

    private boolean leads(OptionalInt broker, String topic, Partition partition) {
        return broker.isPresent()
                && Optional.ofNullable(engine.topics()
                                .replicas(broker.getAsInt(), topic)
                                .get(partition.number()))
                        .map(ReplicaPosition::leads)
                        .filter(epoch -> epoch.orElse(-1) >= partition.leaderEpoch())
                        .isPresent();
    }

    /** Returns false if no node has the role that this fault needs. It may have one at the next turn. */
    private boolean inject(Choice choice) {
        ClusterMetadata metadata = engine.topics().metadata().orElse(ClusterMetadata.EMPTY);
        List<Partition> partitions = metadata.topics().values().stream()
                .flatMap(topic -> topic.partitions().stream())
                .toList();
        if (!isPossible(choice.kind(), partitions)) {
            return true;
        }
        Optional<ClusterNode> node = target(choice, metadata, partitions);
        node.ifPresent(present -> {
            undo = isKept(choice.kind(), present) ? disturb(choice, present) : leaveOut(choice.kind());
            count.incrementAndGet();
        });
        return node.isPresent();
    }

    /** {@return whether the cluster has the nodes for a fault, and can survive it} */
    private boolean isPossible(FaultKind kind, List<Partition> partitions) {
        return switch (kind) {
            case KILL_QUORUM_LEADER -> nodes.quorum().size() >= MIN_QUORUM_TO_KILL_LEADER;
            case POWER_LOSS ->
                partitions.stream().allMatch(each -> each.replicas().size() > 1);
            case SLOW_DISK -> !nodes.quorum().isEmpty();
            default -> true;
        };
    }

    private Optional<ClusterNode> target(Choice choice, ClusterMetadata metadata, List<Partition> partitions) {
        return switch (choice.kind()) {
            case KILL_LEADER ->
                node(
                                nodes.brokers(),
                                partitions.isEmpty()
                                        ? OptionalInt.empty()
                                        : anyOf(partitions).leader())
                        .or(() -> Optional.of(choice.broker()));
            case KILL_CONTROLLER -> node(nodes.brokers(), metadata.controller());
            case KILL_QUORUM_LEADER -> node(nodes.quorum(), engine.ensemble().leader());
            case SLOW_DISK -> Optional.of(anyOf(nodes.quorum()));
            default -> Optional.of(choice.broker());
        };
    }

    private <T> T anyOf(List<T> list) {
        return list.get(random.nextInt(list.size()));
    }

    private static Optional<ClusterNode> node(List<? extends ClusterNode> nodes, OptionalInt id) {
        return nodes.stream()
                .filter(node -> id.equals(OptionalInt.of(node.id())))
                .<ClusterNode>map(node -> node)
                .findFirst();
    }

    /** If the schedule names its faults by number, the journal says which fault a number stands for. */
    private boolean isKept(FaultKind kind, ClusterNode node) {
        int number = Math.toIntExact(count.get() + 1);
        if (kept.isPresent() && kept.get().contains(number)) {
            engine.record("scheduled-fault", number + ": " + kind + " of " + node.name());
            return true;
        }
        return kept.isEmpty();
    }

    /** {@return a function that only takes the turn in which the fault would end; a reset has no such turn} */
    private static @Nullable Runnable leaveOut(FaultKind kind) {
        return kind == FaultKind.RESET ? null : () -> {};
    }

    /** Injects a fault, and returns the function that ends it; null if the fault is over already. */
    private @Nullable Runnable disturb(Choice choice, ClusterNode node) {
        int amount = choice.amount();
        return switch (choice.kind()) {
            case KILL_LEADER, KILL_CONTROLLER, KILL_QUORUM_LEADER -> {
                node.kill();
                yield () -> start(node);
            }
            case SHUTDOWN -> {
                node.shutdown();
                yield () -> start(node);
            }
            case POWER_LOSS -> {
                node.powerLoss();
                yield () -> start(node);
            }
            case PAUSE -> {
                node.pause();
                yield () -> resume(node);
            }
            case SPLIT -> faults.isolate(node)::close;
            case LAG -> faults.lag(node, Duration.ofMillis(amount))::close;
            case RESET -> {
                int unusedCount = faults.clients().to(node).reset();
                yield null;
            }
            case REFUSE -> faults.clients().refusedBy(node)::close;
            case LOSE_ANSWERS ->
                faults.on(node)
                        .request(KafkaRequest.PRODUCE)
                        .withProbability(SHARE_OF_ANSWERS)
                        .serveAndReset()::close;
            case CRASH_AT_WRITE -> {
                Fault crash = faults.disk(node).once().crashAtWrite();
                yield () -> {
                    crash.close();
                    start(node);
                };
            }
            case SLOW_DOWN -> faults.on(node).slowDown(amount)::close;
            case SLOW_DISK -> faults.disk(node).syncTakes(Duration.ofMillis(amount))::close;
            case WRONG_CLOCK -> faults.clock(node).ahead(Duration.ofMinutes(amount))::close;
        };
    }

    /** Starts a node, unless the test has started it already. */
    private static void start(ClusterNode node) {
        if (!node.isRunning()) {
            node.start();
        }
    }

    private static void resume(ClusterNode node) {
        if (node.isPaused()) {
            node.resume();
        }
    }
}
