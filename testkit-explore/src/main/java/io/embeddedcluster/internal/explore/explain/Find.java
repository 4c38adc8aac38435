package io.embeddedcluster.internal.explore.explain;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.internal.application.InstanceFailure;
import io.embeddedcluster.internal.effect.EffectStory;
import io.embeddedcluster.internal.engine.Causes;
import io.embeddedcluster.internal.explore.explain.FindText.Label;
import io.embeddedcluster.internal.explore.judge.Difference;
import io.embeddedcluster.internal.explore.judge.Evidence;
import io.embeddedcluster.internal.explore.judge.FailedTest;
import io.embeddedcluster.internal.explore.judge.FindKind;
import io.embeddedcluster.internal.explore.judge.HarmOfSteps;
import io.embeddedcluster.internal.explore.judge.Judgment;
import io.embeddedcluster.internal.explore.judge.Result;
import io.embeddedcluster.internal.explore.judge.Words;
import io.embeddedcluster.internal.explore.run.Coverage;
import io.embeddedcluster.internal.explore.run.FailureText;
import io.embeddedcluster.internal.explore.run.LiveFailure;
import io.embeddedcluster.internal.moment.Hit;
import io.embeddedcluster.internal.source.CallLine;
import io.embeddedcluster.internal.source.ReportFolder;
import io.embeddedcluster.internal.source.TestStack;
import io.embeddedcluster.internal.text.Shown;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the report of a failure that the judge has confirmed.
 *
 * @param line of the application
 * @param warning of the application after the fault
 */
public record Find(LiveFailure run, Optional<CallLine> line, Optional<String> warning) {

    /**
     * Returns the failure of the test: the harm in one line, and one labelled line for each further fact.
     *
     * @param when the run that has raised the suspicion, and the time until the confirmation
     */
    public AssertionError report(Result result, String when) {
        FailedTest failed = run.conclusions();

        List<Difference> differences = failed.withoutUnaskedWork().differences();
        Headline harm = headline(differences);
        Mechanism mechanism = Mechanism.of(new OpenWorld(run).course(harm, differences));

        Sentences spelling = Sentences.of(failed);
        List<String> facts = new ArrayList<>();
        facts.add(FindText.head(run.report().kind(), spelling.begin(FindText.withoutFullStop(harm.words()))));
        facts.add(Label.FAULT.before(
                Words.capitalized(failed.times().hits().map(Hit::story).collect(Collectors.joining(". Then "))) + "."
                        + lateInput()));
        line.ifPresent(known -> facts.add(Label.LINE.before(known.sentence() + ".")));
        mechanism.text(spelling).map(Label.THEN::before).ifPresent(facts::add);
        warning.map(Label.LOG::before).ifPresent(facts::add);
        facts.add(Label.TEST.before(place() + failureOfTest(result)));
        mechanism
                .cure()
                .ifPresent(cure -> facts.add(Label.CURE.before(cure.text(CurePage.copyInto(ReportFolder.ofTests())))));

        AssertionError report = new FindError(
                run.log().withClientNames(facts.stream().map(Shown::line).collect(Collectors.joining("\n")))
                        + "\n" + Label.AGAIN.before(repetition().strip().replaceAll("\n+", "\n"))
                        + run.trial()
                                .page()
                                .map(page -> "\n" + Label.PAGE.before(page))
                                .orElse("")
                        + "\n" + Label.FOUND.before("in " + when + "."),
                run.exception());
        Causes.of(report).skip(1).forEach(Find::cutBelowTest);
        report.setStackTrace(stack());
        return report;
    }

    private String lateInput() {
        return run.report().delayOfInput().isZero() ? "" : " The last message of the test had waited for this fault.";
    }

    /** The first line has the words of a check or of a crash already. */
    private String failureOfTest(Result result) {
        if (run.exception() instanceof CheckFailedError) {
            return "failed in a check of the testkit.";
        }
        if (run.report().kind() == FindKind.CRASHED) {
            return "failed, because a process of the application has ended.";
        }
        return FindText.withoutFullStop(FailureText.consequence(run.exception())) + "."
                + (result == Judgment.DEADLINE
                        ? " The fault had ended "
                                + run.conclusions().times().sinceRecovery().toSeconds() + " s earlier."
                        : "");
    }

    private String repetition() {
        if (run.report().evidence().hasHalfOfCall()) {
            return run.code()
                    + "\nThe call may fail under this fault. So catch its error, add world.await().isAtRest(); and assert that all of its work exists, or no part of it.\n";
        }
        String held =
                run.report().wasHeld() ? "\nBefore the test waits for its result, add world.await().isAtRest();\n" : "";
        return run.conclusions().times().hits().anyMatch(Hit::lastsLong)
                ? run.code() + held
                        + "\nThe exploration has stopped the waits of the test during this fault. A plain test must wait for the time of the fault too.\n"
                : run.code() + held;
    }

    /** The frames inside a wait that has run out say nothing about the application. */
    private StackTraceElement[] stack() {
        StackTraceElement[] all = run.exception().getStackTrace();
        StackTraceElement[] fromTest = Stream.of(all)
                .dropWhile(frame -> !run.trial().isClassOfTest(frame.getClassName()))
                .toArray(StackTraceElement[]::new);
        return run.report().wasHeld()
                        && run.conclusions().ending() == Evidence.Ending.WAIT_RAN_OUT
                        && fromTest.length > 0
                ? fromTest
                : all;
    }

    /** The frames of two JUnits and of the exploration would fill the console. */
    private static void cutBelowTest(Throwable failure) {
        StackTraceElement[] stack = failure.getStackTrace();
        TestStack.testMethod(stack)
                .ifPresent(method -> failure.setStackTrace(
                        Arrays.copyOf(stack, List.of(stack).indexOf(method) + 1)));
    }

    /** A summary has no stack trace. */
    private String place() {
        return Causes.of(run.exception())
                .flatMap(cause -> Stream.of(cause.getStackTrace()))
                .filter(frame -> run.trial().isClassOfTest(frame.getClassName()))
                .findFirst()
                .map(frame -> frame.getFileName() + ":" + frame.getLineNumber() + " ")
                .orElse("");
    }

    // Reference reports#the-difference-of-the-data: Some values, such as generated ids, differ even between two runs
    // without faults. The comparison ignores these values. A bug report still prints them as they were in the failed
    // run.
    // Reference reports#the-difference-of-the-data: If a row with a generated id is lost, the testkit cannot know which
    // id it would have had. So the report names the message that should have created the row: `table shipments has
    // nothing for "order-7f3a" of topic orders`.
    /** A check that knows a reason, or a crash, says more than a difference of the data. */
    private Headline headline(List<Difference> differences) {
        FailedTest failed = run.conclusions();
        FindKind kind = run.report().kind();
        Headline ofData = withBehavior(
                Headline.of(kind, differences, FailureText.words(run.exception()), failed.askedWorkLeft()),
                differences);
        if (run.exception() instanceof InstanceFailure crash && kind == FindKind.CRASHED) {
            return ofData.toldAs(crash.consequence(), crash.reason());
        }
        if (kind == FindKind.REORDERED && failed.reordering().isPresent()) {
            return ofData;
        }
        return failedCheck()
                .flatMap(check -> harmOf(check)
                        .map(story -> story.reason().isEmpty() && !differences.isEmpty() ? ofData : Headline.of(story))
                        .or(() -> firstStory(check).map(story -> ofData.toldAs(story, ""))))
                .orElse(ofData);
    }

    /** If the data does not show the harm, the steps or the servers can show it. */
    private Headline withBehavior(Headline ofData, List<Difference> differences) {
        FailedTest failed = run.conclusions();
        boolean lacksData = run.report().kind() == FindKind.WRONG && differences.isEmpty() && failed.hasWaited();
        return failed.harmOfSteps(run.report().kindOfData())
                .map(HarmOfSteps::words)
                .or(() -> lacksData ? new OpenWorld(run).newFacts().findFirst() : Optional.empty())
                .map(words -> ofData.toldAs(words, ""))
                .orElse(ofData);
    }

    /** If the test has waited in vain, the effects that the application had without faults show which message is missing. */
    private Optional<CheckFailedError> failedCheck() {
        if (run.exception() instanceof CheckFailedError check) {
            return Optional.of(check);
        }
        return run.baselines().first().sources().entrySet().stream()
                .filter(any -> run.conclusions().hasWaited())
                .flatMap(source ->
                        Coverage.of(run.trial().world(), source.getKey(), source.getValue()).failure().stream())
                .findFirst();
    }

    private Optional<EffectStory> harmOf(CheckFailedError check) {
        return run.trial().world().members().get(0).engine().effects().harmOf(check.result());
    }

    private static Optional<String> firstStory(CheckFailedError check) {
        return check.result().anomalies().stream()
                .findFirst()
                .flatMap(anomaly -> anomaly.story().lines().findFirst());
    }
}
