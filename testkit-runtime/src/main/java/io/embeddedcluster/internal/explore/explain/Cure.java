package io.embeddedcluster.internal.explore.explain;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.explore.judge.FailedTest;
import io.embeddedcluster.internal.explore.judge.FindKind;
import io.embeddedcluster.internal.explore.record.Step;
import io.embeddedcluster.internal.moment.ContextDeployments;
import io.embeddedcluster.internal.moment.Hit;
import java.util.List;
import java.util.Optional;

/** The usual corrections. The harm and the fault choose a cure, so it is advice and no verdict. Each cure has a section in {@code docs/mistakes.md}. */
enum Cure {
    FENCE("refuse the writes of a replaced instance", "an-old-instance-keeps-working"),
    IGNORE_REPEATED_WRITE("make a repeated write, and a second delivery, change nothing", "a-write-is-done-twice"),
    IGNORE_SECOND_DELIVERY("make the second delivery change nothing", "a-record-appears-twice"),
    AWAIT_REPLICAS("count a write as done only when it is durable", "an-acknowledged-write-is-lost"),
    CONFIRM_LAST("confirm or mark a message only after all its work is stored", "work-is-lost-in-a-crash"),
    STOP_LISTENER_FIRST(
            "stop the listener first, and let each later bean finish its work", "work-is-lost-in-a-shutdown"),
    CLAIM("claim the work in one atomic step, before it begins", "two-replicas-do-the-same-work"),
    RETRY("try again until the work is done, and skip nothing", "work-is-dropped-after-an-error"),
    TIME_OUT("give each call a timeout, and then try again", "a-call-waits-for-ever"),
    SURVIVE("let the consumer go on after an error", "the-application-makes-no-progress"),
    PREPARE_AGAIN(
            "create a group, load a script, or reset an offset whenever the server lacks it",
            "a-server-comes-back-empty"),
    ONE_TRANSACTION(
            "store all work of the call in one transaction, and send its messages from an outbox",
            "a-call-is-half-done");

    private static final String NO_ANSWER = "no-answer";

    private final String advice;
    private final String section;

    Cure(String advice, String section) {
        this.advice = advice;
        this.section = section;
    }

    static Optional<Cure> of(FindKind kind, FailedTest failed, List<Step> steps) {
        return switch (kind) {
            case LOST -> ofLoss(failed);
            case HALF_DONE -> Optional.of(ONE_TRANSACTION);
            case STUCK -> Optional.of(ofStop(failed));
            case CRASHED -> Optional.empty();
            case DOUBLED, WRONG -> ofSurplus(kind, failed, steps);
        };
    }

    private static Cure ofStop(FailedTest failed) {
        if (has(failed, FaultType.Trait.LOSES_DATA)) {
            return PREPARE_AGAIN;
        }
        return has(failed, NO_ANSWER) ? TIME_OUT : SURVIVE;
    }

    private static Optional<Cure> ofLoss(FailedTest failed) {
        if (has(failed, NO_ANSWER)) {
            return Optional.of(TIME_OUT);
        }
        if (has(failed, FaultType.Trait.STALLS_THREAD)) {
            return Optional.of(FENCE);
        }
        if (failed.traces().hasLoss()) {
            return Optional.of(AWAIT_REPLICAS);
        }
        List<Hit> hits = failed.times().hits().toList();
        if (has(failed, ContextDeployments.RESTART)) {
            return Optional.of(STOP_LISTENER_FIRST);
        }
        if (hits.stream()
                .anyMatch(hit -> hit.strikesApplication() || hit.call().role().isReceipt())) {
            return Optional.of(CONFIRM_LAST);
        }
        boolean hasFailedCall =
                hits.stream().anyMatch(hit -> hit.failsCall() || hit.precedesWrite() || hit.lastsLong());
        return hasFailedCall ? Optional.of(RETRY) : Optional.empty();
    }

    private static Optional<Cure> ofSurplus(FindKind kind, FailedTest failed, List<Step> steps) {
        if (has(failed, ContextDeployments.RESTART) && kind == FindKind.WRONG && failed.hasWaited()) {
            return Optional.of(STOP_LISTENER_FIRST);
        }
        if (has(failed, ContextDeployments.SECOND_REPLICA)) {
            return Optional.of(CLAIM);
        }
        boolean isRedelivered = kind == FindKind.DOUBLED && steps.stream().anyMatch(Step::isReceipt);
        if (failed.times().zombieEffect().isPresent()
                || (has(failed, FaultType.Trait.STALLS_THREAD) && !isRedelivered)) {
            return Optional.of(FENCE);
        }
        if (failed.times().mayHaveRepeatedWrite()) {
            return Optional.of(IGNORE_REPEATED_WRITE);
        }
        return Optional.of(IGNORE_SECOND_DELIVERY).filter(any -> isRedelivered);
    }

    private static boolean has(FailedTest failed, FaultType.Trait trait) {
        return failed.times().hits().anyMatch(hit -> hit.has(trait));
    }

    private static boolean has(FailedTest failed, String fault) {
        return failed.times().hits().anyMatch(hit -> hit.fault().equals(fault));
    }

    @Override
    public String toString() {
        return advice + ": docs/mistakes.md#" + section;
    }
}
