package io.embeddedcluster.internal.explore.explain;

import io.embeddedcluster.internal.explore.judge.Difference;
import io.embeddedcluster.internal.explore.judge.Difference.Harm;
import io.embeddedcluster.internal.explore.judge.FailedTest;
import io.embeddedcluster.internal.explore.judge.FindKind;
import io.embeddedcluster.internal.explore.record.Step;
import io.embeddedcluster.internal.explore.record.StepLog;
import io.embeddedcluster.internal.moment.Hit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * All that an explanation reads of a failed run.
 *
 * @param differences as the user reads them
 * @param steps of all clients until the failure, oldest first
 * @param message that the harm is about
 * @param sightings what only the open world can say about the run
 */
record Course(
        FailedTest failed,
        FindKind kind,
        Headline harm,
        List<Difference> differences,
        List<Step> steps,
        Optional<FollowedMessage> message,
        Sightings sightings) {

    /**
     * Parts of sentences.
     *
     * @param deaths one for each dead thread of an instance
     * @param refusal of a write after a lost answer
     * @param facts that the servers know only in this run
     */
    record Sightings(List<String> deaths, Optional<String> refusal, List<String> facts) {}

    /** {@return the first fault} */
    Hit hit() {
        return failed.run().hits().get(0);
    }

    boolean hasHit(Predicate<Hit> isWanted) {
        return failed.times().hits().anyMatch(isWanted);
    }

    /** {@return a value that only this run has, such as the row of a job that still waits} */
    Optional<Difference> newValue() {
        return differences.stream()
                .filter(difference -> difference.harm() == Harm.WRONG)
                .findFirst();
    }

    /** {@return the story of the first new finding of the history that has one of these kinds} */
    Optional<String> finding(String... kinds) {
        return failed.findings().entrySet().stream()
                .filter(finding -> List.of(kinds).contains(finding.getKey().kind()))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    List<Step> stepsAfter(Hit hit) {
        return steps.stream().filter(step -> step.nanos() - hit.nanos() > 0).toList();
    }

    StepsAroundFault aroundFault() {
        String application = hit().call().application();
        return StepsAroundFault.of(
                application.isEmpty() ? "the clients" : application,
                steps.stream()
                        .filter(step ->
                                application.isEmpty() || step.application().equals(application))
                        .toList(),
                hit().nanos());
    }

    /** {@return the kinds of writes that have come more often than in both runs without faults, if these runs agree} */
    Stream<StepLog.Kind> surplusWrites() {
        return Objects.requireNonNull(failed.run().failure()).steps().kinds().stream()
                .filter(kind -> kind.role().isWrite() && !failed.run().usual().isBackground(kind.name()))
                .filter(kind -> failed.run().usual().countsOf(kind.name()).getMin() == usualCount(kind)
                        && kind.count() > usualCount(kind));
    }

    int usualCount(StepLog.Kind kind) {
        return failed.run().usual().countsOf(kind.name()).getMax();
    }

    String howOften(StepLog.Kind kind) {
        return kind.name() + " came " + Difference.times(kind.count()) + ", and " + Difference.times(usualCount(kind))
                + " without faults";
    }
}
