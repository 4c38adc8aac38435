package io.embeddedcluster.internal.explore;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.application.InstanceFailure;
import io.embeddedcluster.internal.effect.CauseCheck;
import io.embeddedcluster.internal.engine.Note;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.moment.Trail;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A failure that has come twice, in a world that still runs.
 *
 * @param fired the faults whose moments have come
 */
record Find(Trial trial, Case planned, List<ArmedFault> fired, Trail trail, Throwable failure) {

    private static final int MOST_CHARS = 300;

    /**
     * Returns the failure of the test: the consequence, the fault and the cause in three lines, and code that repeats it.
     *
     * @param baselines of the two runs without faults
     */
    Throwable report(String when, Baselines baselines) {
        if (fired.isEmpty()) {
            failure.addSuppressed(new Note(QuietRun.FLAKY));
            return failure;
        }
        String[] parts = anomaly(baselines.first().sources())
                .map(story -> story.split(": ", 2))
                .orElse(new String[] {consequence()});
        String cause = (parts.length > 1 ? Optional.of(parts[1]) : causeInHistory())
                .map(this::withSteps)
                .orElseGet(() -> causeInSteps(baselines));
        String faults = fired.stream().flatMap(fault -> fault.story().stream()).collect(Collectors.joining(". Then "));
        AssertionError report = new AssertionError(
                parts[0] + ". Found in " + when + ".\nFault: " + faults + ".\nCause: " + cause + ".\n\n"
                        + trial.repetition(planned.aims(), needsCheck()),
                failure);
        report.setStackTrace(failure.getStackTrace());
        return report;
    }

    /** The history knows what became of a message. The steps around the fault show what else the application did. */
    private String withSteps(String cause) {
        String anomaly = Trial.anomalyOf(failure).orElse("");
        List<String> facts = new ArrayList<>(List.of(cause.replaceFirst("\\.$", "")));
        if (Judge.isStall(failure) || anomaly.equals(CauseCheck.MISSING)) {
            factsOfServers().filter(fact -> !cause.contains(fact)).forEach(facts::add);
            facts.addAll(trail.factsOfUndoneWork());
        } else if (anomaly.equals(CauseCheck.DOUBLED)) {
            trail.factOfDoubledWork().ifPresent(facts::add);
        }
        return String.join("; ", facts);
    }

    private Stream<String> factsOfServers() {
        return world().members().stream().flatMap(member -> member.adapter().factsOfUndoneWork().stream());
    }

    private JoinedWorld world() {
        return trial.world();
    }

    private boolean needsCheck() {
        return failure instanceof CheckFailedError check
                && check.result().anomalies().stream()
                        .noneMatch(anomaly -> anomaly.name().endsWith("-effect"));
    }

    /** If the application has stopped, the effects that it had without faults show what is missing. */
    private Optional<String> anomaly(Map<String, String> sources) {
        if (failure instanceof CheckFailedError check) {
            return story(check);
        }
        if (failure instanceof InstanceFailure) {
            return String.valueOf(failure.getMessage()).lines().findFirst();
        }
        return !Judge.isStall(failure)
                ? Optional.empty()
                : sources.entrySet().stream()
                        .flatMap(
                                source -> Coverage.of(world(), source.getKey(), source.getValue())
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

    /** {@return the message of a failed check or wait; for another exception, also its type} */
    static String words(Throwable failure) {
        return (failure instanceof AssertionError || failure instanceof IllegalStateException || Judge.isWait(failure)
                        ? String.valueOf(failure.getMessage())
                        : failure.toString())
                .strip();
    }

    private String consequence() {
        // Awaitility's own text begins with the name of a lambda.
        Throwable told = Judge.isWait(failure) && failure.getCause() instanceof AssertionError wrong ? wrong : failure;
        String text = words(told);
        String line = (Judge.isWait(told) ? text.lines().findFirst().orElse("") : text).replaceAll("\\s+", " ");
        return line.length() > MOST_CHARS ? line.substring(0, MOST_CHARS) + "…" : line;
    }

    private Optional<String> causeInHistory() {
        return world().members().stream()
                .flatMap(member -> world().timeline().findingsOf(member, true).stream())
                .filter(finding -> finding.status() != Finding.Status.UNKNOWN)
                .min(Comparator.comparingLong(Finding::endMicros))
                .map(finding -> "the history shows that " + finding.story());
    }

    private String causeInSteps(Baselines baselines) {
        OptionalInt usualCount = baselines.answerCount(planned.moment());
        List<String> facts =
                new ArrayList<>(Judge.isStall(failure) ? factsOfServers().toList() : List.of());
        facts.addAll(trail.facts(usualCount, Judge.isStall(failure)));
        firstRefusal().ifPresent(facts::add);
        return String.join("; ", facts);
    }

    /** {@return the first request after the fault about the same key or znode that a server has answered with an error} */
    private Optional<String> firstRefusal() {
        long faultMicros = fired.get(0).firedMicros();
        return world().timeline().operations().stream()
                .filter(operation -> operation.beginMicros() > faultMicros
                        && operation.outcome() == Outcome.FAIL
                        && !operation.subject().isEmpty()
                        && fired.get(0).isAbout(operation.subject()))
                .findFirst()
                .map(operation -> operation.node() + " refused " + operation.function() + " of " + operation.subject()
                        + " (" + operation.detail() + ")");
    }
}
