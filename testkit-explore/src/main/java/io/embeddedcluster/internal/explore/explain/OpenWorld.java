package io.embeddedcluster.internal.explore.explain;

import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.explore.judge.Difference;
import io.embeddedcluster.internal.explore.judge.FailedTest;
import io.embeddedcluster.internal.explore.judge.FindKind;
import io.embeddedcluster.internal.explore.record.Step;
import io.embeddedcluster.internal.explore.run.FailureText;
import io.embeddedcluster.internal.explore.run.LiveFailure;
import io.embeddedcluster.internal.moment.Hit;
import io.embeddedcluster.internal.moment.Occurrence;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the {@link Course} of a failed run. The world of the run must still be open. */
record OpenWorld(LiveFailure run) {

    Course course(Headline harm, List<Difference> differences) {
        FailedTest failed = run.conclusions();
        FindKind kind = run.report().kind();
        List<Step> steps = Step.inOrder(
                        run.log().steps(), failed.times().hits().map(Hit::nanos).toList())
                .stream()
                .filter(step -> step.nanos() - failed.times().nanos() <= 0)
                .toList();
        return new Course(
                failed,
                kind,
                harm,
                differences,
                steps,
                FollowedMessage.of(
                        failed, run.baselines().second().traces().trails(), harm.shownValues(), kind.lacksWork()),
                new Course.Sightings(
                        run.deaths().stream().map(OpenWorld::firstSentence).toList(),
                        firstRefusal(),
                        Stream.concat(silentStart().stream(), newFacts()).toList()));
    }

    private static String firstSentence(String text) {
        return FailureText.shortened(text.split("\\.\\s|\\.$|\\R", 2)[0]);
    }

    private Optional<Hit> firstHit() {
        return run.conclusions().times().hits().findFirst();
    }

    /** {@return the first request that a server has refused after a lost answer about the same key or znode, unless it has refused such a request before} */
    private Optional<String> firstRefusal() {
        return firstHit()
                .filter(Hit::withholdsAnswerToWrite)
                .flatMap(hit -> run.trial().world().timeline().operations().stream()
                        .filter(operation -> operation.outcome() == Outcome.FAIL && hit.isAbout(operation.subject()))
                        .findFirst()
                        .filter(operation -> operation.beginMicros() > hit.micros())
                        .map(operation -> operation.node() + " refused \"" + operation.function() + " "
                                + operation.subject() + "\" (" + operation.detail() + ")"));
    }

    /** {@return that an instance has stayed away since a fault at its start} */
    private Optional<String> silentStart() {
        return firstHit()
                .filter(hit -> hit.isAtStart()
                        && !hit.call().instance().isEmpty()
                        && !run.log().hasSeenSince(hit.call().instance(), hit.nanos()))
                .map(hit -> "since the fault at its start, " + hit.call().instance()
                        + " has not come to any server to begin its work");
    }

    /** {@return what the servers know only in this run} */
    Stream<String> newFacts() {
        Set<String> usual = run.baselines()
                .both()
                .flatMap(quiet -> quiet.traces().facts().stream())
                .map(Occurrence::general)
                .collect(Collectors.toSet());
        return run.conclusions().traces().facts().stream().filter(fact -> !usual.contains(Occurrence.general(fact)));
    }
}
