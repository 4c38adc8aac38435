package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.internal.bridge.Trial;
import io.embeddedcluster.internal.engine.Causes;
import io.embeddedcluster.internal.engine.DeadlineException;
import io.embeddedcluster.internal.engine.DefectException;
import io.embeddedcluster.internal.explore.record.FailureRecord;
import io.embeddedcluster.internal.explore.record.FailureRecord.Origin;
import io.embeddedcluster.internal.source.CallOfTest;
import io.embeddedcluster.internal.source.TestCode;
import io.embeddedcluster.internal.source.TestStack;
import io.embeddedcluster.world.ClusterStateException;
import java.util.List;
import java.util.Optional;

/**
 * The exception with which a run has failed.
 *
 * @param origin empty if the failure says nothing about the application
 * @param nanos when the run has failed, as {@link System#nanoTime} has it
 * @param isOfFinalCheck whether the test has passed, and only the testkit's check of the world has failed
 */
record Thrown(Optional<Origin> origin, Throwable exception, long nanos, boolean isOfFinalCheck) {

    static Thrown byTest(long nanos, Throwable exception) {
        boolean isOfTestkit =
                (exception instanceof ClusterStateException && !(exception.getCause() instanceof DeadlineException))
                        || exception instanceof Dismissal
                        || Causes.anomaliesOf(exception).contains(DefectException.ANOMALY);
        return isOfTestkit ? withoutResult(exception) : new Thrown(Optional.of(Origin.TEST), exception, nanos, false);
    }

    static Thrown byFinalCheck(CheckFailedError failure) {
        Thrown thrown = byTest(System.nanoTime(), failure);
        return new Thrown(thrown.origin, failure, thrown.nanos, true);
    }

    static Thrown now(Origin origin, Throwable exception) {
        return new Thrown(Optional.of(origin), exception, System.nanoTime(), false);
    }

    static Thrown withoutResult(Throwable exception) {
        return new Thrown(Optional.empty(), exception, System.nanoTime(), false);
    }

    /** {@return what the exception and its stack show} The failure must have an origin. */
    FailureRecord.Failure record(Trial trial, Optional<TestCode> code) {
        List<String> clients = trial.world().moments().libraryPackages();
        List<List<StackTraceElement>> stacks = Causes.of(exception)
                .map(cause -> List.of(cause.getStackTrace()))
                .toList();
        return new FailureRecord.Failure(
                origin.orElseThrow(),
                trial.symptom(exception),
                Causes.anomaliesOf(exception),
                TestStack.testMethod(exception.getStackTrace())
                        .map(StackTraceElement::getLineNumber)
                        .orElse(Integer.MAX_VALUE),
                nanos,
                stacks.stream()
                        .flatMap(List::stream)
                        .anyMatch(frame -> clients.stream().anyMatch(frame.getClassName()::startsWith)),
                code.filter(known -> stacks.stream()
                                .anyMatch(stack -> known.isOwnCall(stack, frame -> TestStack.isIn(clients, frame))))
                        .isPresent(),
                code.filter(known -> stacks.stream().anyMatch(stack -> CallOfTest.hasApplication(stack, known)))
                        .isPresent());
    }
}
