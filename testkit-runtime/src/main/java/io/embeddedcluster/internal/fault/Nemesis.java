package io.embeddedcluster.internal.fault;

import io.embeddedcluster.fault.ApplicationFault;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.internal.catalog.Begun;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.engine.DurationText;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.world.ClusterStateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Injects one fault after another. It ends each fault, and waits until all clusters have recovered, before it injects the next one. {@link
 * Choices} chooses a fault, its {@link ChaosTarget} aims it, and {@link FaultKindActions} injects it. A {@link FaultType} aims and injects
 * a fault for the application.
 *
 * <p>Threading: one thread at a time takes turns. Any thread can ask, and can call {@link #stopWaiting}.
 */
final class Nemesis {

    /** Longer than the timeouts and the retries that applications usually set for one call. */
    private static final Duration NOTICE_LIMIT = Duration.ofSeconds(5);

    private final Supplier<List<ChaosTarget>> targets;
    private final Choices choices;
    private final Optional<List<Integer>> kept;
    private final Duration patience;
    private final AtomicLong count = new AtomicLong();
    private Optional<Choices.Choice> next = Optional.empty();
    private @Nullable Runnable undo;
    private volatile boolean isEnding;
    private volatile boolean mustLast;
    private volatile @Nullable RuntimeException refusal;

    /** @param patience how long a fault for the application waits for its subject */
    Nemesis(Supplier<List<ChaosTarget>> targets, Choices choices, Optional<List<Integer>> kept, Duration patience) {
        this.patience = patience;
        this.targets = targets;
        this.choices = choices;
        this.kept = kept;
    }

    /** {@return the number of faults so far, including those that were left out} */
    long count() {
        return count.get();
    }

    /** {@return whether the present fault must go on, so that the application notices it} */
    boolean mustLast() {
        return mustLast;
    }

    /** {@return whether a fault could not act; no more faults come then, and {@link #end} fails} */
    boolean hasGivenUp() {
        return refusal != null;
    }

    /**
     * Ends the last fault, or injects the next one if the clusters have recovered.
     *
     * @return false after the last fault
     */
    boolean turn() {
        if (undo != null) {
            undoLast();
        } else if (!hasGivenUp() && targets.get().stream().allMatch(ChaosTarget::hasRecovered)) {
            next = next.or(choices::next);
            if (next.isEmpty()) {
                return false;
            }
            if (next.get().kind().injectWith(this, next.get())) {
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

    /** Ends the waits of the present turn. */
    void stopWaiting() {
        isEnding = true;
    }

    /**
     * Ends the last fault, and waits until the clusters have recovered.
     *
     * @throws ClusterStateException if a fault could not act
     */
    void end() {
        undoLast();
        targets.get().forEach(ChaosTarget::awaitRecovery);
        RuntimeException reason = refusal;
        if (reason != null) {
            throw new ClusterStateException("the schedule of faults has ended early: " + reason.getMessage(), reason);
        }
    }

    /** Returns false if no node has the role that this fault needs. It may have one at the next turn. */
    boolean inject(FaultKind kind, Choices.Choice choice) {
        if (!choice.target().isPossible(kind)) {
            return true;
        }
        Optional<ClusterNode> node = choice.target().aim(kind, choice.node(), choice.random());
        node.ifPresent(present -> {
            if (isKept()) {
                name(
                        choice,
                        kind + " of "
                                + FaultKindActions.subject(kind, choice.target(), present)
                                        .name());
                undo = FaultKindActions.begin(kind, choice, present);
            } else {
                undo = FaultKindActions.leaveOut(kind);
            }
            count.incrementAndGet();
        });
        return node.isPresent();
    }

    /** Draws one random number whatever the application does, so that the later faults of the seed stay the same. */
    void injectForApplication(ApplicationFault kind, Choices.Choice choice) {
        long seed = choice.random().nextLong();
        if (!isKept()) {
            undo = () -> {};
            count.incrementAndGet();
            return;
        }
        try {
            awaitSubject(kind, choice, seed).ifPresent(begun -> {
                undo = begun.end();
                mustLast = true;
                count.incrementAndGet();
                Polling.await(
                        "the application has noticed " + kind,
                        NOTICE_LIMIT,
                        () -> isOver(choice) || begun.mayEnd().getAsBoolean());
            });
        } catch (RuntimeException failure) {
            refusal = failure;
        } finally {
            mustLast = false;
        }
    }

    /** Injects the fault as soon as it has a subject. Returns empty if the schedule ends first. */
    private Optional<Begun> awaitSubject(ApplicationFault kind, Choices.Choice choice, long seed) {
        Optional<Begun> begun = Polling.ask(
                kind + " has a subject",
                patience,
                () -> isOver(choice)
                        ? Optional.empty()
                        : attempt(kind, choice, choice.target().engine.random(seed, "subject")),
                result -> result.isPresent() || isOver(choice));
        if (begun.isEmpty() && !isOver(choice)) {
            throw new ClusterStateException(
                    kind + " has found no subject within " + DurationText.of(patience) + " (expected: "
                            + choice.target().supported(kind).get(0).subject()
                            + ", from an application that still works)");
        }
        return begun;
    }

    private Optional<Begun> attempt(ApplicationFault kind, Choices.Choice choice, RandomGenerator random) {
        List<FaultType.Draw> untried = new ArrayList<>(choice.target().supported(kind));
        while (!untried.isEmpty()) {
            FaultType.Draw drawn = untried.remove(random.nextInt(untried.size()));
            Optional<Begun> begun = drawn.attempt().apply(random);
            if (begun.isPresent()) {
                name(choice, drawn.kind() + " of " + begun.get().subject());
                return begun;
            }
        }
        return Optional.empty();
    }

    private boolean isOver(Choices.Choice choice) {
        return isEnding || choice.target().engine.isClosed();
    }

    private boolean isKept() {
        return kept.isEmpty() || kept.get().contains(Math.toIntExact(count.get() + 1));
    }

    /** If the schedule names its faults by number, the journal says which fault a number stands for. */
    private void name(Choices.Choice choice, String fault) {
        if (kept.isPresent()) {
            choice.target().engine.record("scheduled-fault", (count.get() + 1) + ": " + fault);
        }
    }
}
