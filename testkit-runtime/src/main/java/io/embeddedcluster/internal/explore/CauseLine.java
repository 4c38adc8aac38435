package io.embeddedcluster.internal.explore;

import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.explore.cause.Overtaking;
import io.embeddedcluster.internal.explore.cause.StepsAroundFault;
import io.embeddedcluster.internal.explore.cause.UsualSteps;
import io.embeddedcluster.internal.moment.Hit;
import io.embeddedcluster.internal.moment.Step;
import io.embeddedcluster.internal.moment.StepLog;
import io.embeddedcluster.world.Instance;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the third line of a {@link Find}. A check follows one message, and knows its reason. Without a check, the line lists differences from the runs
 * without faults. The world of the run must still be open.
 */
final class CauseLine {

    private static final int MOST_DIFFERENCES = 4;
    private static final int MOST_FINDINGS = 2;

    private final FailedTest failed;
    private final Optional<String> reason;
    private final List<String> deaths;
    private final String failure;

    /** The steps of all clients until the failure, oldest first. */
    private final List<Step> steps;

    /**
     * @param reason what a check says about its message
     * @param deaths one sentence for each dead thread of an instance
     * @param failure the text with which the test has failed
     */
    CauseLine(FailedTest failed, Optional<String> reason, List<String> deaths, String failure) {
        this.failed = failed;
        this.reason = reason;
        this.deaths = deaths;
        this.failure = failure;
        FailureTimes times = failed.times();
        steps = Step.inOrder(times.log().steps(), times.hits().map(Hit::nanos).toList()).stream()
                .filter(step -> step.nanos() - times.nanos() <= 0)
                .toList();
    }

    /** {@return the sentences, without the last full stop} */
    String text() {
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
                            : "the testkit has found no difference from the runs without faults, other than the fault");
        }
        return reason.map(known -> known + ". This run also differs").orElse("this run differs")
                + " from the runs without faults: " + String.join("; ", differences);
    }

    /** The most telling differences come first. */
    private Stream<String> differences() {
        Differences all = failed.differences();
        UsualSteps usual = all.baselines().usualSteps();
        boolean lacksReason = reason.isEmpty();
        boolean lacksStory = lacksReason && all.newFindings().isEmpty();
        boolean hasWaited = failed.hasWaited();
        Optional<StepsAroundFault> ofInstance = firstHit().flatMap(this::ofInstance);
        Optional<String> secondWriter = usual.secondWriter(steps).filter(any -> !hasWaited);
        return Stream.of(
                        deaths.stream().limit(1),
                        only(lacksReason, findings()),
                        firstRefusal().stream(),
                        silentStart().stream(),
                        only(hasWaited || secondWriter.isPresent(), all.newFacts().stream()),
                        only(lacksStory && hasWaited, ofInstance.flatMap(StepsAroundFault::endOfWrites).stream()),
                        secondWriter.stream(),
                        all.newSteps().stream().limit(MOST_FINDINGS),
                        all.newDestinations().stream(),
                        only(lacksReason, all.wrongEffects().stream()),
                        only(!hasWaited, failed.times().zombieEffect().stream()),
                        lacksReason ? oddMessage().stream() : Stream.<String>empty(),
                        only(
                                lacksStory
                                        && hasWaited
                                        && firstHit()
                                                .filter(Hit::withholdsAnswerToWrite)
                                                .isPresent(),
                                ofInstance.flatMap(usual::otherSuccessor).stream()),
                        only(hasWaited, all.backlogs().stream()),
                        only(lacksReason, all.otherNumbers(kindsOfHits()).stream()))
                .flatMap(some -> some);
    }

    private static Stream<String> only(boolean isWanted, Stream<String> differences) {
        return isWanted ? differences : Stream.empty();
    }

    /** {@return an order of steps that has let the fault do harm} */
    private Optional<String> order(Hit hit) {
        String kind = hit.steps().get(0);
        List<Step> later = steps(step -> step.nanos() - hit.nanos() > 0);
        String instance = hit.occurrence().instance().map(Instance::name).orElse("");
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
                .or(() -> ofUndoneWork.flatMap(own -> own.markBeforeWork(write -> hasNewEmptyAnswer(write, hit))));
    }

    private boolean hasNewEmptyAnswer(String write, Hit hit) {
        String kind = StepLog.Form.EMPTY_ANSWER.kindOf(write);
        return failed.differences().baselines().most(run -> run.atRest().count(kind)) == 0
                && failed.times().log().kinds().stream()
                        .anyMatch(known -> known.name().equals(kind) && known.cameAfter(hit.nanos()));
    }

    /** {@return that an instance has stayed away since a fault at its start} */
    private Optional<String> silentStart() {
        return firstHit()
                .filter(Hit::isAtStart)
                .flatMap(hit -> hit.occurrence()
                        .instance()
                        .map(Instance::name)
                        .filter(name -> !failed.times().log().hasSeenSince(name, hit.nanos())))
                .map(name -> "since the fault at its start, " + name + " has not come to any server to begin its work");
    }

    private Optional<Hit> firstHit() {
        return failed.times().hits().findFirst();
    }

    private List<String> kindsOfHits() {
        return failed.times().hits().flatMap(hit -> hit.steps().stream()).toList();
    }

    private StepsAroundFault ofApplication(Hit hit) {
        Optional<String> application = hit.occurrence().application();
        return StepsAroundFault.of(
                application.orElse("the clients"),
                steps(step -> application.stream().allMatch(step.application()::equals)),
                hit.nanos());
    }

    private Optional<StepsAroundFault> ofInstance(Hit hit) {
        return hit.occurrence()
                .instance()
                .map(Instance::name)
                .map(name ->
                        StepsAroundFault.of(name, steps(step -> step.instance().equals(name)), hit.nanos()));
    }

    private List<Step> steps(Predicate<Step> isWanted) {
        return steps.stream().filter(isWanted).toList();
    }

    /** This question reads all logs and the whole history. If the test has waited for a lost message, a doubled message would lead away from the loss. */
    private Optional<String> oddMessage() {
        Differences all = failed.differences();
        return all.baselines()
                .usualWays()
                .oddMessage(
                        Traces.stories(failed.trial().world()),
                        failed.hasWaited() && all.traces().hasLoss() ? List.of() : all.steadyPlaces(),
                        all.emptierPlaces(),
                        all.newFindings());
    }

    /** The findings about a message that the failure names come first. */
    private Stream<String> findings() {
        return failed.differences().newFindings().stream()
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
                .flatMap(hit -> failed.trial().world().timeline().operations().stream()
                        .filter(operation -> operation.outcome() == Outcome.FAIL && hit.isAbout(operation.subject()))
                        .findFirst()
                        .filter(operation -> operation.beginMicros() > hit.micros())
                        .map(operation -> operation.node() + " refused \"" + operation.function() + " "
                                + operation.subject() + "\" (" + operation.detail() + ")"));
    }
}
