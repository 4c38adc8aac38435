package io.embeddedcluster.internal.fault;

import io.embeddedcluster.fault.ClusterNode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Injects one fault after another. It ends each fault, and waits until all clusters have recovered, before it injects the next one. {@link
 * Choices} chooses a fault, its {@link ChaosTarget} aims it, and {@link Injection} injects it.
 *
 * <p>Threading: one thread at a time.
 */
final class Nemesis {

    private final Supplier<List<ChaosTarget>> targets;
    private final Choices choices;
    private final Optional<List<Integer>> kept;
    private final AtomicLong count = new AtomicLong();
    private Optional<Choices.Choice> next = Optional.empty();
    private @Nullable Runnable undo;

    Nemesis(Supplier<List<ChaosTarget>> targets, Choices choices, Optional<List<Integer>> kept) {
        this.targets = targets;
        this.choices = choices;
        this.kept = kept;
    }

    /** {@return the number of faults so far, including those that were left out} */
    long count() {
        return count.get();
    }

    /**
     * Ends the last fault, or injects the next one if the clusters have recovered.
     *
     * @return false after the last fault
     */
    boolean turn() {
        if (undo != null) {
            undoLast();
        } else if (targets.get().stream().allMatch(ChaosTarget::hasRecovered)) {
            next = next.or(choices::next);
            if (next.isEmpty()) {
                return false;
            }
            if (inject(next.get())) {
                next = Optional.empty();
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

    /** Ends the last fault, and waits until the clusters have recovered. */
    void end() {
        undoLast();
        targets.get().forEach(ChaosTarget::awaitRecovery);
    }

    /** Returns false if no node has the role that this fault needs. It may have one at the next turn. */
    private boolean inject(Choices.Choice choice) {
        if (!choice.target().isPossible(choice.kind())) {
            return true;
        }
        Optional<ClusterNode> node = choice.target().aim(choice.kind(), choice.node(), choice.random());
        node.ifPresent(present -> {
            undo = isKept(choice, present) ? Injection.begin(choice, present) : Injection.leaveOut(choice.kind());
            count.incrementAndGet();
        });
        return node.isPresent();
    }

    /** If the schedule names its faults by number, the journal says which fault a number stands for. */
    private boolean isKept(Choices.Choice choice, ClusterNode node) {
        int number = Math.toIntExact(count.get() + 1);
        if (kept.isPresent() && kept.get().contains(number)) {
            choice.target().engine.record("scheduled-fault", number + ": " + choice.kind() + " of " + node.name());
            return true;
        }
        return kept.isEmpty();
    }
}
