package io.embeddedcluster.internal.explore.explain;

import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.explore.judge.Difference;
import io.embeddedcluster.internal.explore.judge.FailedTest;
import io.embeddedcluster.internal.explore.judge.FailureTimes;
import io.embeddedcluster.internal.explore.judge.FindKind;
import io.embeddedcluster.internal.explore.record.Step;
import io.embeddedcluster.internal.explore.run.FailedRun;
import io.embeddedcluster.internal.moment.Hit;
import io.embeddedcluster.internal.moment.Occurrence;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the line "Then" of a {@link Find}. A check follows one message, and knows its reason. Without a check, the line lists differences from the runs
 * without faults. The world of the run must still be open.
 */
final class ThenLine {

    private static final int MOST_DIFFERENCES = 4;
    private static final int MOST_FINDINGS = 2;

    private final FailedRun run;
    private final FailedTest failed;
    private final List<Difference> ofData;
    private final Optional<String> reason;
    private final List<String> deaths;
    private final String failure;

    /** The steps of all clients until the failure, oldest first. */
    private final List<Step> steps;

    /**
     * @param ofData the differences of the data that the first line of the find lacks
     * @param reason what a check says about its message
     * @param deaths one sentence for each dead thread of an instance
     * @param failure the text with which the test has failed
     */
    ThenLine(FailedRun run, List<Difference> ofData, Optional<String> reason, List<String> deaths, String failure) {
        this.run = run;
        this.failed = run.conclusions();
        this.ofData = ofData;
        this.reason = reason;
        this.deaths = deaths;
        this.failure = failure;
        FailureTimes times = failed.times();
        steps = Step.inOrder(run.log().steps(), times.hits().map(Hit::nanos).toList()).stream()
                .filter(step -> step.nanos() - times.nanos() <= 0)
                .toList();
    }

    /** {@return the sentences, without the last full stop} */
    String text() {
        if (run.report().kind() == FindKind.HALF_DONE) {
            StepsAroundFault around = ofApplication(firstHit().orElseThrow());
            return Stream.of(
                            around.stepInOpenTransaction(),
                            around.story(),
                            Optional.of("At rest, the application had not done or undone the work"))
                    .flatMap(Optional::stream)
                    .collect(Collectors.joining(". "));
        }
        Optional<String> nearSteps = firstHit()
                .filter(any -> reason.isEmpty() && failed.hasWaited())
                .flatMap(hit -> ofApplication(hit).story());
        return Stream.of(Optional.of(reasonAndDifferences()), firstHit().flatMap(this::order), nearSteps)
                .flatMap(Optional::stream)
                .collect(Collectors.joining(". "));
    }

    private String reasonAndDifferences() {
        List<String> differences = new ArrayList<>();
        for (String next : differences().toList()) {
            if (differences.size() < MOST_DIFFERENCES
                    && Stream.concat(reason.stream(), differences.stream()).noneMatch(told -> told.contains(next))) {
                differences.add(next);
            }
        }
        if (differences.isEmpty()) {
            return reason.orElse(
                    failed.times().mayHaveRepeatedWrite()
                            ? "the server has handled the write whose answer was lost, and then a further write of this kind"
                            : "the testkit has found no further difference from the runs without faults");
        }
        return reason.map(known -> known + ". This run also differs").orElse("this run differs")
                + " from the runs without faults: " + String.join("; ", differences);
    }

    /** The state says what is wrong, and the rest says why. */
    private Stream<String> differences() {
        Optional<String> endOfWrites = firstHit().flatMap(this::ofInstance).flatMap(StepsAroundFault::endOfWrites);
        return Stream.of(
                        only(reason.isEmpty(), ofData.stream().map(Difference::toString)),
                        deaths.stream().limit(1),
                        only(reason.isEmpty(), findings()),
                        firstRefusal().stream(),
                        silentStart().stream(),
                        only(failed.hasWaited() || failed.differences().isEmpty(), newFacts()),
                        only(reason.isEmpty() && failed.hasWaited(), endOfWrites.stream()))
                .flatMap(some -> some);
    }

    /** {@return what the servers know only in this run} */
    private Stream<String> newFacts() {
        Set<String> usual = run.baselines()
                .both()
                .flatMap(quiet -> quiet.traces().facts().stream())
                .map(Occurrence::general)
                .collect(Collectors.toSet());
        return failed.traces().facts().stream().filter(fact -> !usual.contains(Occurrence.general(fact)));
    }

    private static Stream<String> only(boolean isWanted, Stream<String> differences) {
        return isWanted ? differences : Stream.empty();
    }

    /** {@return an order of steps that has let the fault do harm} */
    private Optional<String> order(Hit hit) {
        String kind = hit.call().steps().get(0);
        List<Step> later = steps(step -> step.nanos() - hit.nanos() > 0);
        String instance = hit.call().instance();
        if (hit.isOnlyOvertaken()
                || (!failed.hasWaited() && failed.times().zombieEffect().isPresent())) {
            return Overtaking.story(later, kind, instance);
        }
        Optional<StepsAroundFault> ofInstance = ofInstance(hit);
        StepsAroundFault around = ofInstance.orElseGet(() -> ofApplication(hit));
        Optional<StepsAroundFault> ofUndoneWork = Optional.of(around).filter(any -> failed.hasWaited());
        return around.stepInOpenTransaction()
                .or(() -> ofInstance
                        .flatMap(StepsAroundFault::lateCommit)
                        .flatMap(commit -> Overtaking.story(later, commit.kind(), instance)))
                .or(() -> ofUndoneWork.filter(any -> hit.precedesWrite()).flatMap(own -> own.confirmationBefore(kind)))
                .or(() -> ofUndoneWork.flatMap(
                        own -> own.markBeforeWork(write -> failed.times().hasNewEmptyAnswer(write, hit))));
    }

    /** {@return that an instance has stayed away since a fault at its start} */
    private Optional<String> silentStart() {
        return firstHit()
                .filter(Hit::isAtStart)
                .flatMap(hit -> instanceOf(hit).filter(name -> !run.log().hasSeenSince(name, hit.nanos())))
                .map(name -> "since the fault at its start, " + name + " has not come to any server to begin its work");
    }

    private static Optional<String> instanceOf(Hit hit) {
        return Optional.of(hit.call().instance()).filter(name -> !name.isEmpty());
    }

    private Optional<Hit> firstHit() {
        return failed.times().hits().findFirst();
    }

    private StepsAroundFault ofApplication(Hit hit) {
        Optional<String> application = Optional.of(hit.call().application()).filter(name -> !name.isEmpty());
        return StepsAroundFault.of(
                application.orElse("the clients"),
                steps(step -> application.stream().allMatch(step.application()::equals)),
                hit.nanos());
    }

    private Optional<StepsAroundFault> ofInstance(Hit hit) {
        return instanceOf(hit)
                .map(name ->
                        StepsAroundFault.of(name, steps(step -> step.instance().equals(name)), hit.nanos()));
    }

    private List<Step> steps(Predicate<Step> isWanted) {
        return steps.stream().filter(isWanted).toList();
    }

    /** The findings about a message that the failure names come first. */
    private Stream<String> findings() {
        return failed.findings().values().stream()
                .sorted(Comparator.comparing((String story) -> Pattern.compile("\"([^\"]+)\"")
                        .matcher(story)
                        .results()
                        .noneMatch(name -> failure.contains(name.group(1)))))
                .limit(MOST_FINDINGS);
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
}
