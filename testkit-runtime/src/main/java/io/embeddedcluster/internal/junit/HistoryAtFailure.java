package io.embeddedcluster.internal.junit;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.History;
import io.embeddedcluster.internal.engine.ClusterHandle;
import io.embeddedcluster.internal.history.Hints;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.opentest4j.AssertionFailedError;

/** Tells what the history of a cluster shows about a failed test. */
final class HistoryAtFailure {

    /** With the first line of the test's own message, these are three lines. */
    private static final int LEADING_FINDINGS = 2;

    private static final int REPORTED_FINDINGS = 5;

    /** The first finding of each name, the most serious first. */
    private final List<Finding> findings;

    private HistoryAtFailure(List<Finding> findings) {
        this.findings = findings;
    }

    /** @param sinceMicros when the test began; earlier findings belong to other tests of the cluster */
    static HistoryAtFailure of(ClusterHandle cluster, long sinceMicros) {
        Map<String, Finding> first = new LinkedHashMap<>();
        cluster.recordedHistory().stream()
                .flatMap(HistoryAtFailure::findingsAndHints)
                .filter(finding -> finding.endMicros() >= sinceMicros)
                .forEach(finding -> first.putIfAbsent(finding.name(), finding));
        return new HistoryAtFailure(List.copyOf(first.values()));
    }

    private static Stream<Finding> findingsAndHints(History history) {
        return Stream.concat(
                history.findings().stream(), history instanceof Hints more ? more.hints().stream() : Stream.empty());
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

    /** {@return a failure that begins with the findings, and has the test's own failure as its cause; the same failure if there are none} */
    Throwable leading(Throwable failure) {
        String lead = findings.stream()
                .filter(finding -> finding.status() != Finding.Status.UNKNOWN)
                .limit(LEADING_FINDINGS)
                .map(finding -> "The history shows: " + finding.story() + "\n")
                .collect(Collectors.joining());
        if (lead.isEmpty() || failure instanceof CheckFailedError) {
            return failure;
        }
        String message = lead
                + (failure instanceof AssertionError
                        ? String.valueOf(failure.getMessage()).strip()
                        : failure.toString());
        // An IDE shows the difference between the two values.
        AssertionFailedError led =
                failure instanceof AssertionFailedError own && own.isExpectedDefined() && own.isActualDefined()
                        ? new AssertionFailedError(message, own.getExpected(), own.getActual(), failure)
                        : new AssertionFailedError(message, failure);
        led.setStackTrace(failure.getStackTrace());
        return led;
    }
}
