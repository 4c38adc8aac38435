package io.embeddedcluster.internal.explore.trial;

import io.embeddedcluster.check.Anomaly;
import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.internal.effect.CauseCheck;
import io.embeddedcluster.internal.engine.DeadlineException;
import io.embeddedcluster.internal.engine.DefectException;
import io.embeddedcluster.internal.explore.judge.RunRecord.Ending;
import io.embeddedcluster.internal.source.TestStack;
import io.embeddedcluster.world.ClusterStateException;
import java.util.List;
import java.util.Optional;

/**
 * The exception with which a run has failed.
 *
 * @param ending empty if the run has no result; {@link Ending#FAILED} for each exception that is not the testkit's own
 * @param nanos when the run has failed, as {@link System#nanoTime} has it
 * @param isOfFinalCheck whether the test has passed, and only the testkit's check of the world has failed
 */
public record Thrown(Optional<Ending> ending, Throwable exception, long nanos, boolean isOfFinalCheck) {

    private Thrown(Optional<Ending> ending, Throwable exception, long nanos) {
        this(ending, exception, nanos, false);
    }

    /** {@return the failure of the check that follows a test} */
    public static Thrown byFinalCheck(CheckFailedError failure) {
        Thrown thrown = at(System.nanoTime(), failure);
        return new Thrown(thrown.ending, failure, thrown.nanos, true);
    }

    /** {@return a failure that comes at present} */
    public static Thrown now(Ending ending, Throwable exception) {
        return new Thrown(Optional.of(ending), exception, System.nanoTime());
    }

    /** {@return a failure that says nothing about the application} */
    public static Thrown withoutResult(Throwable exception) {
        return new Thrown(Optional.empty(), exception, System.nanoTime());
    }

    /** {@return the failure of a test or a check} */
    public static Thrown at(long nanos, Throwable exception) {
        List<String> anomalies = anomalies(exception);
        boolean isOfTestkit =
                exception instanceof ClusterStateException && !(exception.getCause() instanceof DeadlineException);
        if (isOfTestkit || exception instanceof Dismissal || anomalies.contains(DefectException.ANOMALY)) {
            return withoutResult(exception);
        }
        Ending ofCheck =
                anomalies.stream().allMatch(CauseCheck.MISSING::equals) ? Ending.WAIT_RAN_OUT : Ending.CHECK_FAILED;
        return new Thrown(Optional.of(anomalies.isEmpty() ? Ending.FAILED : ofCheck), exception, nanos);
    }

    /** {@return the line of the test method; the highest number if the failure has come elsewhere} */
    public int line() {
        return TestStack.testMethod(exception.getStackTrace())
                .map(StackTraceElement::getLineNumber)
                .orElse(Integer.MAX_VALUE);
    }

    /** {@return the names of the anomalies, if a check has failed} */
    static List<String> anomalies(Throwable exception) {
        return exception instanceof CheckFailedError check
                ? check.result().anomalies().stream().map(Anomaly::name).toList()
                : List.of();
    }
}
