package io.embeddedcluster.internal.explore.run.kept;

import io.embeddedcluster.internal.explore.plan.Baselines;
import io.embeddedcluster.internal.explore.run.BaselineRun;
import io.embeddedcluster.internal.explore.run.FaultRun;
import io.embeddedcluster.internal.explore.run.Outcome;
import io.embeddedcluster.internal.explore.run.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Executes the runs of one test in a worker, as far as possible in one {@link KeptContext}. A case that does not pass there runs again in a new context.
 * If the second run passes, a suspicious first run still counts, because a race need not come twice. The confirmation then decides, in new contexts.
 */
public final class KeptContextRunner {

    /** The threads and the heap that the faults leave in an application end with its context. */
    private static final int MOST_RUNS = 100;

    /** One objection can come from the last fault, and not from the test. */
    private static final int MOST_OBJECTIONS = 2;

    /** The worker. */
    public interface Orders {

        /** {@return the run that has no answer yet, if it may share its context} */
        Optional<FaultRun> next();

        /** Executes the test once. */
        Outcome execute(Run run);

        /** Answers the present order, and waits for the next order. */
        void answer(Outcome outcome);
    }

    private Optional<Baselines> baselines = Optional.empty();
    private final List<String> objections = new ArrayList<>();

    /** Of the case that runs next, in a new context. */
    private Optional<Outcome> keptFailure = Optional.empty();

    /** Begins without knowledge of the test. */
    public KeptContextRunner() {}

    /** {@return why each run of the test needs a new context, as a part of a sentence} */
    public Optional<String> obstacle() {
        return objections.stream().skip(MOST_OBJECTIONS - 1).findFirst();
    }

    /** Executes the next run in a new context, and then further runs. Returns an outcome that the caller must still answer with. */
    public Optional<Outcome> serve(Orders orders, KeptContext context) {
        Outcome outcome = executeInNewContext(orders);
        for (int count = 1;
                count < MOST_RUNS && outcome.hasPassed() && context.hasApplication() && isFreeOf(context.restore());
                count++) {
            orders.answer(outcome);
            Optional<Outcome> next = orders.next().flatMap(run -> execute(run, context, orders));
            if (next.isEmpty()) {
                return next;
            }
            outcome = next.get();
            objections.clear();
        }
        return Optional.of(outcome);
    }

    private Outcome executeInNewContext(Orders orders) {
        Optional<Outcome> earlier = keptFailure;
        keptFailure = Optional.empty();
        Outcome outcome = orders.execute(orders.next().orElseThrow());
        return earlier.filter(any -> outcome.hasPassed()).orElse(outcome);
    }

    private Optional<Outcome> execute(FaultRun run, KeptContext context, Orders orders) {
        baselines = baselines.or(() -> probe(run.baselines(), context, orders));
        Optional<Outcome> outcome = baselines
                .filter(kept -> SameWork.hasMoment(kept, run.planned()))
                .map(kept -> orders.execute(run.inKeptContext(kept)));
        if (outcome.flatMap(Outcome::report).isPresent()) {
            return outcome; // the defect of a node need not come again
        }
        Optional<Outcome> withSameState = outcome.filter(any -> isFreeOf(context.difference()));
        keptFailure = withSameState.filter(SameWork::isSuspicious);
        return withSameState.filter(SameWork::counts);
    }

    private Optional<Baselines> probe(Baselines fresh, KeptContext context, Orders orders) {
        if (!isFreeOf(fresh.second().counts().lists().stream()
                .findFirst()
                .map(list -> "the test has the list of effects " + list))) {
            return Optional.empty();
        }
        Outcome outcome = orders.execute(BaselineRun.probe(""));
        return isFreeOf(context.difference()
                        .or(() -> SameWork.objection(fresh, outcome))
                        .or(context::restore))
                ? outcome.baseline().map(kept -> new Baselines(fresh.second(), kept, fresh.hold()))
                : Optional.empty();
    }

    private boolean isFreeOf(Optional<String> objection) {
        objection.ifPresent(objections::add);
        return objection.isEmpty();
    }
}
