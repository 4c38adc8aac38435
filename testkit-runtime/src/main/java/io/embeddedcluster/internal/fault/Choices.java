package io.embeddedcluster.internal.fault;

import io.embeddedcluster.fault.ClusterNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Chooses the cluster, the kind, a node and an amount for each fault of a schedule. Each cluster has its own random numbers, so a seed gives a
 * single cluster the same faults in every release. A fault draws its numbers even if a rerun leaves it out, so the other faults keep their targets.
 *
 * <p>Threading: one thread at a time.
 */
final class Choices {

    /** The exclusive limit for a latency in milliseconds, a slowness factor, and the minutes that a clock is ahead. */
    private static final int MAX_AMOUNT = 40;

    /**
     * The choices for one fault, whether or not the fault needs a node and an amount.
     *
     * @param random for the further choices of the target
     * @param stream names the random numbers that the fault draws while it lasts; each fault of each seed has its own name
     */
    record Choice(
            ChaosTarget target,
            ScheduledKind kind,
            ClusterNode node,
            int amount,
            RandomGenerator random,
            String stream) {}

    private final Supplier<List<ChaosTarget>> targets;
    private final long seed;
    private final List<ScheduledKind> kinds;
    private final boolean isInOrder;
    private final RandomGenerator ofTargets;
    private final Map<Integer, RandomGenerator> byTarget = new TreeMap<>();
    private int chosenCount;

    /**
     * @param targets can grow at its end
     * @param kinds some target must support each of them if they come in order, else at least one of them
     */
    Choices(Supplier<List<ChaosTarget>> targets, long seed, List<ScheduledKind> kinds, boolean isInOrder) {
        this.targets = targets;
        this.seed = seed;
        this.kinds = kinds;
        this.isInOrder = isInOrder;
        this.ofTargets = targets.get().get(0).engine.random(seed, "targets");
    }

    /** {@return the next choice; empty after the last fault of a schedule in order} */
    Optional<Choice> next() {
        if (isInOrder && chosenCount == kinds.size()) {
            return Optional.empty();
        }
        List<ScheduledKind> wanted = isInOrder ? List.of(kinds.get(chosenCount)) : kinds;
        chosenCount++;
        List<ChaosTarget> all = targets.get();
        ChaosTarget target = ChaosTarget.anyOf(
                all.stream()
                        .filter(each -> wanted.stream().anyMatch(kind -> kind.isSupportedBy(each)))
                        .toList(),
                ofTargets);
        RandomGenerator random = byTarget.computeIfAbsent(
                all.indexOf(target),
                index -> target.engine.random(seed, index == 0 ? "schedule" : "schedule/" + index));
        ScheduledKind kind = isInOrder
                ? wanted.get(0)
                : ChaosTarget.anyOf(
                        wanted.stream()
                                .filter(each -> each.isSupportedBy(target))
                                .toList(),
                        random);
        return Optional.of(new Choice(
                target,
                kind,
                ChaosTarget.anyOf(target.candidates(), random),
                random.nextInt(2, MAX_AMOUNT),
                random,
                " fault " + chosenCount + " of schedule " + seed));
    }
}
