package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.internal.report.Picture;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.io.Serializable;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.parallel.Execution;

/** A run without faults in which the testkit holds the test. A failure only shows that the test does not bear this hold. */
abstract class RehearsalRun extends Run {

    private static final long serialVersionUID = 1L;

    private transient @Nullable IllegalStateException refusal;

    RehearsalRun(String endOfName) {
        super(BaselineRun.NAME + endOfName);
    }

    @Override
    public final boolean hasFaults() {
        return false;
    }

    /** Runs a step before the test method. If the step is refused, the run ends as if its test had failed. */
    final void prepareOrDismiss(Runnable step) {
        try {
            step.run();
        } catch (IllegalStateException refused) {
            refusal = refused;
        }
    }

    /**
     * Returns the execution of this run.
     *
     * @param endOfHold runs as soon as the test method has ended
     * @param result of a run that has passed
     */
    final Execution holding(JoinedWorld world, Runnable endOfHold, Supplier<Serializable> result) {
        return new Execution() {
            @Override
            public JoinedWorld world() {
                return world;
            }

            @Override
            public void testHasEnded() {
                endOfHold.run();
            }

            @Override
            public void finish(Optional<Throwable> failure) throws Throwable {
                Optional<Throwable> first =
                        Optional.<Throwable>ofNullable(refusal).or(() -> failure);
                if (first.isPresent()) {
                    throw dismiss(first.get());
                }
                end(Outcome.passed(result.get(), Picture.NONE));
            }
        };
    }

    @Override
    public final Throwable afterFailedCleanup(Throwable failure) {
        Dismissal dismissal = dismiss(failure);
        end(outcome().withFailedCleanup());
        return dismissal;
    }

    private Dismissal dismiss(Throwable failure) {
        end(Outcome.withoutResult(FailureText.beginning(failure)));
        return new Dismissal(
                "the test fails if the testkit holds it: " + outcome().text());
    }
}
