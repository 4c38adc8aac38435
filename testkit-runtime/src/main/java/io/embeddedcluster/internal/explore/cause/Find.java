package io.embeddedcluster.internal.explore.cause;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.internal.explore.judge.FindKind;
import io.embeddedcluster.internal.explore.judge.Result;
import io.embeddedcluster.internal.explore.judge.RunRecord;
import io.embeddedcluster.internal.explore.state.Difference;
import io.embeddedcluster.internal.explore.trial.Causes;
import io.embeddedcluster.internal.explore.trial.Coverage;
import io.embeddedcluster.internal.explore.trial.Dismissal;
import io.embeddedcluster.internal.explore.trial.FailedTest;
import io.embeddedcluster.internal.moment.Hit;
import io.embeddedcluster.internal.source.CallLine;
import io.embeddedcluster.internal.source.TestStack;
import io.embeddedcluster.world.ClusterStateException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the report of a failure that the judge has confirmed. The world of the run must still be open.
 *
 * @param differences of the data, without the input that the test has never sent
 * @param line of the application
 * @param deaths of the threads of instances
 * @param code that injects the faults in a plain test
 * @param wasHeld whether the testkit has held the test
 */
public record Find(
        FailedTest failed,
        List<Difference> differences,
        FindKind kind,
        Optional<CallLine> line,
        List<String> deaths,
        String code,
        boolean wasHeld) {

    private static final int MOST_CHARS = 300;
    private static final int MOST_DIFFERENCES = 2;
    private static final String TEST = "  Test   ";

    /**
     * Returns the failure of the test: the harm in one line, and one labelled line for each further fact.
     *
     * @param when the run that has raised the suspicion, and the time until the confirmation
     */
    public AssertionError report(Result result, String when) {
        ToldFailure told = anomaly()
                .map(ToldFailure::of)
                .orElseGet(() -> ToldFailure.withoutReason(consequence(failed.exception())));
        String times = result == Result.DEADLINE
                ? "The test failed " + failed.times().sinceFault().toSeconds() + " s after the fault, and "
                        + failed.times().sinceRecovery().toSeconds() + " s after the servers had recovered. "
                : "";
        Optional<Difference> harm = differences.stream()
                .filter(each -> told.reason().isEmpty() && each.harm().name().equals(kind.name()))
                .findFirst();
        CauseLine cause = new CauseLine(
                failed,
                differences.stream()
                        .limit(MOST_DIFFERENCES)
                        .filter(each -> !harm.equals(Optional.of(each)))
                        .toList(),
                told.reason(),
                deaths.stream().map(Find::firstSentence).toList(),
                words(failed.exception()));
        String ofTest = failed.exception() instanceof CheckFailedError || kind == FindKind.CRASHED
                ? told.consequence()
                : ToldFailure.withoutReason(consequence(failed.exception())).consequence();
        List<String> facts = new ArrayList<>();
        facts.add(kind + "  " + harm.map(Difference::words).orElse(told.consequence()) + ".");
        facts.add("  Fault  " + failed.times().hits().map(Hit::story).collect(Collectors.joining(". Then ")) + ".");
        line.ifPresent(known -> facts.add("  Line   " + known.sentence() + "."));
        facts.add("  Then   " + cause.text() + ".");
        facts.add(TEST + place() + ofTest + ". " + times + "Found in " + when + ".");
        Cure.of(kind, failed).ifPresent(cure -> facts.add("  Cure   " + cure));
        AssertionError report = new FindError(
                failed.times().log().withClientNames(String.join("\n", facts))
                        + "\n  Again  " + repetition().strip().replaceAll("\n+", "\n         ")
                        + failed.trial()
                                .page()
                                .map(page -> "\n  Page   " + page)
                                .orElse(""),
                failed.exception());
        Causes.of(failed.exception()).forEach(Find::cutBelowTest);
        report.setStackTrace(stack());
        return report;
    }

    /** {@return one line with the harm and the failure of a report, and then the lines with which the pages explain it} */
    public static String brief(String report) {
        return Stream.concat(
                        Stream.of(inOneLine(report)),
                        report.lines().filter(each -> each.matches(" {2}(Fault|Line|Then|Cure) .*")))
                .collect(Collectors.joining("\n"));
    }

    /** {@return a whole report, or the first line of a {@link #brief}, whose report the failure of the test has} */
    public static String inSummary(String text) {
        return text.contains("\n" + TEST) || !text.contains("\n  Fault  ")
                ? text
                : text.substring(0, text.indexOf('\n'));
    }

    private static String inOneLine(String report) {
        return Stream.concat(
                        report.lines().limit(1),
                        report.lines().filter(each -> each.startsWith(TEST)).map(each -> each.substring(TEST.length())))
                .collect(Collectors.joining(" | "));
    }

    private String repetition() {
        String held = wasHeld ? "\nBefore the test waits for its result, add world.await().isAtRest();\n" : "";
        return failed.times().hits().anyMatch(Hit::lastsLong)
                ? code + held
                        + "\nThe exploration has stopped the waits of the test during this fault. A plain test must wait for the time of the fault too.\n"
                : code + held;
    }

    /** The frames inside a wait that has run out say nothing about the application. */
    private StackTraceElement[] stack() {
        StackTraceElement[] all = failed.exception().getStackTrace();
        StackTraceElement[] fromTest = Stream.of(all)
                .dropWhile(frame -> !failed.trial().isClassOfTest(frame.getClassName()))
                .toArray(StackTraceElement[]::new);
        return wasHeld && failed.ending() == RunRecord.Ending.WAIT_RAN_OUT && fromTest.length > 0 ? fromTest : all;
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
        return Causes.of(failed.exception())
                .flatMap(cause -> Stream.of(cause.getStackTrace()))
                .filter(frame -> failed.trial().isClassOfTest(frame.getClassName()))
                .findFirst()
                .map(frame -> frame.getFileName() + ":" + frame.getLineNumber() + " ")
                .orElse("");
    }

    /** If the test has waited in vain, the effects that the application had without faults show which message is missing. */
    private Optional<String> anomaly() {
        if (failed.exception() instanceof CheckFailedError check) {
            return story(check);
        }
        if (failed.ending() == RunRecord.Ending.CRASHED) {
            return String.valueOf(failed.exception().getMessage()).lines().findFirst();
        }
        return failed.times().baselines().first().sources().entrySet().stream()
                .filter(any -> failed.hasWaited())
                .flatMap(
                        source -> Coverage.of(failed.trial().world(), source.getKey(), source.getValue())
                                .failure()
                                .flatMap(Find::story)
                                .stream())
                .findFirst();
    }

    private static Optional<String> story(CheckFailedError check) {
        return check.result().anomalies().stream()
                .findFirst()
                .flatMap(anomaly -> anomaly.story().lines().findFirst());
    }

    /** {@return the message of a failed assertion or wait; for another exception, also its type} */
    static String words(Throwable failure) {
        boolean speaksForItself = failure instanceof AssertionError
                || failure instanceof ClusterStateException
                || failure instanceof Dismissal;
        return (speaksForItself ? String.valueOf(failure.getMessage()) : failure.toString()).strip();
    }

    /** {@return a failure in one line} A library for waits wraps the last failed assertion in a text that begins with the name of a lambda. */
    public static String consequence(Throwable exception) {
        Throwable told = !(exception instanceof AssertionError) && exception.getCause() instanceof AssertionError wrong
                ? wrong
                : exception;
        String line = (told instanceof AssertionError
                        ? words(told)
                        : words(told).lines().findFirst().orElse(""))
                .replaceAll("\\s+", " ");
        return shortened(line);
    }

    private static String firstSentence(String text) {
        return shortened(text.split("\\.\\s|\\.$|\\R", 2)[0]);
    }

    /** An assertion about a long list names the missing elements at its end. */
    private static String shortened(String line) {
        return line.length() > MOST_CHARS
                ? line.substring(0, MOST_CHARS / 2) + " … " + line.substring(line.length() - MOST_CHARS / 2)
                : line;
    }
}
