package io.embeddedcluster.internal.explore.run.kept;

import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.StepName;
import io.embeddedcluster.internal.catalog.WorkKind;
import io.embeddedcluster.internal.explore.judge.Difference;
import io.embeddedcluster.internal.explore.judge.Judge;
import io.embeddedcluster.internal.explore.judge.Judgment;
import io.embeddedcluster.internal.explore.judge.MissingWork;
import io.embeddedcluster.internal.explore.plan.Baselines;
import io.embeddedcluster.internal.explore.plan.Case;
import io.embeddedcluster.internal.explore.record.Usual;
import io.embeddedcluster.internal.explore.record.Work;
import io.embeddedcluster.internal.explore.run.Outcome;
import io.embeddedcluster.internal.explore.run.RunReport;
import io.embeddedcluster.internal.moment.MomentNames;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Decides whether a run in a kept context can stand for a run in a new context. */
public final class SameWork {

    /** A client takes many ids from a sequence at once, so only some runs ask for them. */
    private static final Pattern OF_SEQUENCE = Pattern.compile("(?i)nextval|next value");

    private SameWork() {}

    /** {@return how a run without faults in a kept context differs from the runs in new contexts, as a part of a sentence} */
    public static Optional<String> objection(Baselines fresh, Outcome outcome) {
        if (outcome.baseline().isEmpty()) {
            return Optional.of("the test fails in a used context");
        }
        Work kept = outcome.baseline().get().atRest();
        Usual usual = fresh.usual();
        Stream<WorkKind> missingKinds = fresh.second().atRest().counts().keySet().stream()
                .filter(kind -> usual.countsOf(kind).getMin() > 0 && kept.count(kind) == 0);
        return Stream.concat(MissingWork.of(usual, kept.counts(), LongUnaryOperator.identity()).stream(), missingKinds)
                .filter(kind -> !usual.isBackground(kind) && !asksSequence(kind))
                .findFirst()
                .map(kind -> "the application does less work in a used context (" + kind + ")");
    }

    private static boolean asksSequence(WorkKind kind) {
        return kind instanceof StepName step && step.targets().anyMatch(OF_SEQUENCE.asPredicate());
    }

    /** {@return whether the first fault of a case can come in a kept context} */
    public static boolean hasMoment(Baselines kept, Case planned) {
        return kept.moments().stream()
                .anyMatch(moment -> moment.role() != RequestRole.STARTS
                        && MomentNames.withoutMethod(moment.name())
                                .equals(MomentNames.withoutMethod(planned.moment())));
    }

    /** {@return whether a run has a failure that further runs can make a find} */
    static boolean isSuspicious(Outcome outcome) {
        return outcome.runReport()
                .map(RunReport::evidence)
                .filter(evidence -> Judge.of(evidence, true).isFind())
                .isPresent();
    }

    /** {@return whether a run with faults has passed, and has left nothing undone} Old state could make up for undone work. */
    public static boolean counts(Outcome outcome) {
        return outcome.hasPassed()
                && outcome.runReport()
                        .map(RunReport::evidence)
                        .filter(evidence ->
                                Judge.of(evidence, false) != Judgment.NOT_REACHED && !evidence.hasWorkLeft())
                        .filter(evidence -> evidence.differences().stream()
                                .allMatch(each -> each.harm() == Difference.Harm.DOUBLED))
                        .isPresent();
    }
}
