package io.embeddedcluster.internal.junit;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.internal.text.Shown;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.opentest4j.AssertionFailedError;

/** Tells what the histories of a world show about a failed test. */
final class HistoryAtFailure {

    /** With the first line of the test's own message, these are three lines. */
    private static final int LEADING_FINDINGS = 2;

    private static final int REPORTED_FINDINGS = 5;

    private static final Pattern QUOTED = Pattern.compile("\"([^\"]+)\"");

    private final Throwable failure;
    private final boolean hasSeveralSystems;

    /** The first finding of each name, the most serious first. With several systems, the earliest finding of each system comes before them. */
    private final List<Finding> findings;

    /** @param sinceMicros when the test began; earlier findings belong to other tests of the cluster */
    HistoryAtFailure(JoinedWorld world, Throwable failure, long sinceMicros) {
        this.failure = failure;
        this.hasSeveralSystems = world.clusters().size() > 1;
        List<List<Finding>> bySystem = world.members().stream()
                .map(member -> world.timeline().findingsOf(member, true).stream()
                        .filter(finding -> finding.endMicros() >= sinceMicros)
                        .toList())
                .toList();
        Map<String, Finding> first = new LinkedHashMap<>();
        if (hasSeveralSystems) {
            bySystem.stream()
                    .flatMap(own -> earliest(own).stream())
                    .sorted(Comparator.comparingLong(Finding::endMicros))
                    .forEach(finding -> first.putIfAbsent(finding.name(), finding));
        }
        bySystem.forEach(own -> own.forEach(finding -> first.putIfAbsent(finding.name(), finding)));
        this.findings = List.copyOf(first.values());
    }

    /** If the failure quotes a name, such as that of an order, a finding with this name is the better cause. */
    private Optional<Finding> earliest(List<Finding> ofSystem) {
        Predicate<String> isNamed = QUOTED.matcher(message().lines().findFirst().orElse(""))
                .results()
                .findFirst()
                .map(name -> Pattern.compile(Pattern.quote(name.group(1)) + "(?!\\w)")
                        .asPredicate())
                .orElse(story -> false);
        return ofSystem.stream()
                .filter(this::canLead)
                .min(Comparator.comparing((Finding finding) -> !isNamed.test(finding.story()))
                        .thenComparingLong(Finding::endMicros));
    }

    /** A failed check tells its own findings. */
    private boolean canLead(Finding finding) {
        return finding.status() != Finding.Status.UNKNOWN
                && !(failure instanceof CheckFailedError check
                        && check.result().anomalies().stream()
                                .anyMatch(anomaly -> anomaly.story().startsWith(finding.story())));
    }

    private String message() {
        return String.valueOf(failure.getMessage()).strip();
    }

    /** {@return the findings for the report, with the causes of the first finding; empty if there are none} */
    String report() {
        if (findings.isEmpty()) {
            return "";
        }
        List<Object> lines = new ArrayList<>(findings.subList(0, Math.min(findings.size(), REPORTED_FINDINGS)));
        lines.addAll(1, findings.get(0).causes());
        return lines.stream().map(Object::toString).collect(Collectors.joining("\n", "\nThe history shows:\n", ""));
    }

    /** {@return the most serious finding, as one more line of a report; empty if there is no finding} */
    String firstFinding() {
        return findings.isEmpty() ? "" : "\nThe history shows: " + findings.get(0);
    }

    /** {@return a failure that begins with the findings, and has the test's own failure as its cause; the same failure if there are none} */
    Throwable leading() {
        String lead = findings.stream()
                .filter(this::canLead)
                .limit(LEADING_FINDINGS)
                .map(finding -> "The history shows: " + finding.story() + "\n")
                .collect(Collectors.joining());
        if (lead.isEmpty() || (failure instanceof CheckFailedError && !hasSeveralSystems)) {
            return failure;
        }
        Throwable led = with(lead + Shown.output(failure instanceof AssertionError ? message() : failure.toString()));
        led.setStackTrace(failure.getStackTrace());
        Stream.of(failure.getSuppressed()).forEach(led::addSuppressed);
        return led;
    }

    private Throwable with(String message) {
        if (failure instanceof CheckFailedError check) {
            return new CheckFailedError(check.result(), message);
        }
        // An IDE shows the difference between the two values.
        return failure instanceof AssertionFailedError own && own.isExpectedDefined() && own.isActualDefined()
                ? new AssertionFailedError(message, own.getExpected(), own.getActual(), failure)
                : new AssertionFailedError(message, failure);
    }
}
