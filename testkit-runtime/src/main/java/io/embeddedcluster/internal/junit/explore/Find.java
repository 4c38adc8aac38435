package io.embeddedcluster.internal.junit.explore;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.internal.application.InstanceFailure;
import io.embeddedcluster.internal.junit.Note;
import io.embeddedcluster.internal.moment.Ambush;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.opentest4j.AssertionFailedError;

/**
 * A failure that has come twice, in a world that still runs.
 *
 * @param fired the faults whose moments have come
 */
record Find(JoinedWorld world, Case planned, List<Ambush> fired, Throwable failure) {

    private static final int MOST_CHARS = 300;

    /**
     * Returns the failure of the test: the consequence, the fault and the cause in three lines, and code that repeats it.
     *
     * @param sources as in {@link QuietRun.Lesson}
     */
    Throwable report(String when, Map<String, String> sources) {
        if (fired.isEmpty()) {
            failure.addSuppressed(new Note(Exploration.FLAKY));
            return failure;
        }
        String[] parts = anomaly(sources).map(story -> story.split(": ", 2)).orElse(new String[] {consequence()});
        String cause = parts.length > 1 ? parts[1] : causeInHistory();
        AssertionFailedError report = new AssertionFailedError(
                parts[0] + ". Found in " + when + ".\nFault: "
                        + fired.stream()
                                .flatMap(fault -> fault.story().stream())
                                .collect(Collectors.joining(". Then ")) + ".\nCause: " + cause
                        + ".\n\n"
                        + "To repeat it, use @Test, add a parameter World world, and begin the test with:\n\n"
                        + planned.aims().stream().map(aim -> aim.code() + ";\n").collect(Collectors.joining())
                        + (failure instanceof CheckFailedError check
                                        && check.result().anomalies().stream()
                                                .noneMatch(anomaly ->
                                                        anomaly.name().endsWith("-effect"))
                                ? "\nEnd the test with world.check();\n"
                                : ""),
                failure);
        report.setStackTrace(failure.getStackTrace());
        return report;
    }

    /** If the application has stopped, the effects that it had without faults show what is missing. */
    private Optional<String> anomaly(Map<String, String> sources) {
        if (failure instanceof CheckFailedError check) {
            return story(check);
        }
        if (failure instanceof InstanceFailure) {
            return String.valueOf(failure.getMessage()).lines().findFirst();
        }
        return !(failure instanceof NoProgressError || Judge.isWait(failure))
                ? Optional.empty()
                : sources.entrySet().stream()
                        .flatMap(source -> missing(source.getKey(), source.getValue()).stream())
                        .findFirst();
    }

    private Optional<String> missing(String list, String source) {
        try {
            world.effects(list).check().atLeastOnce(source);
            return Optional.empty();
        } catch (CheckFailedError check) {
            return story(check);
        } catch (IllegalArgumentException | IllegalStateException unknown) {
            return Optional.empty();
        }
    }

    private static Optional<String> story(CheckFailedError check) {
        return check.result().anomalies().stream()
                .findFirst()
                .flatMap(anomaly -> anomaly.story().lines().findFirst());
    }

    private String consequence() {
        String text = (failure instanceof AssertionError || failure instanceof IllegalStateException
                        ? String.valueOf(failure.getMessage())
                        : failure.toString())
                .strip();
        String line = (Judge.isWait(failure) ? text.lines().findFirst().orElse("") : text).replaceAll("\\s+", " ");
        return line.length() > MOST_CHARS ? line.substring(0, MOST_CHARS) + "…" : line;
    }

    private String causeInHistory() {
        return world.members().stream()
                .flatMap(member -> world.timeline().findingsOf(member, true).stream())
                .filter(finding -> finding.status() != Finding.Status.UNKNOWN)
                .min(Comparator.comparingLong(Finding::endMicros))
                .map(finding -> "the history shows that " + finding.story())
                .orElse(
                        fired.stream().anyMatch(Ambush::isAnswerWithheld)
                                ? "the server had served the request, but the client got no answer in time; look at what the client or the application does next"
                                : "unknown, because the history has no finding");
    }
}
