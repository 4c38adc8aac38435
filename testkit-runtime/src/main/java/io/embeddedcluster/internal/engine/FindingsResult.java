package io.embeddedcluster.internal.engine;

import io.embeddedcluster.check.Anomaly;
import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.history.Finding;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the findings of a history into the result of a check. */
public final class FindingsResult {

    private static final int SHOWN_ANOMALIES = 10;

    private FindingsResult() {}

    /**
     * Adds the broken promises among the findings to a result, unless the result has an anomaly of the same name. The first of them comes with
     * its causes. The summary counts the findings that are allowed.
     *
     * @param system the name of the system that allows some findings
     * @throws EngineException if no promise is known to be broken, but the findings say that the result is unknown
     */
    public static CheckResult add(CheckResult result, List<Finding> findings, String system) {
        Set<String> known = result.anomalies().stream().map(Anomaly::name).collect(Collectors.toSet());
        List<Anomaly> anomalies = new ArrayList<>(result.anomalies());
        for (Finding finding : with(Finding.Status.BROKEN, findings).toList()) {
            if (!known.contains(finding.name()) && anomalies.size() < CheckResult.MAX_ANOMALIES) {
                boolean isFirst = anomalies.size() == result.anomalies().size();
                anomalies.add(
                        new Anomaly(finding.name(), isFirst ? finding.story() + causes(finding) : finding.story()));
            }
        }
        Optional<Finding> unknown = with(Finding.Status.UNKNOWN, findings).findFirst();
        if (anomalies.isEmpty() && unknown.isPresent()) {
            throw new EngineException(
                    "the result of the check is unknown: " + unknown.get().story());
        }
        Set<String> allowed = with(Finding.Status.ALLOWED, findings)
                .map(Finding::name)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        return new CheckResult(
                anomalies,
                result.summary()
                        + (allowed.isEmpty()
                                ? ""
                                : "; the history shows what " + system + " allows: " + String.join(", ", allowed)));
    }

    /**
     * Returns the result of a check of effects.
     *
     * @throws CheckFailedError if a finding is a broken promise
     * @throws EngineException if the result is unknown
     */
    public static CheckResult ofEffects(String summary, List<Finding> findings) {
        CheckResult result = add(new CheckResult(List.of(), summary), findings, "the application");
        if (!result.isValid()) {
            String anomalies = result.anomalies().stream()
                    .limit(SHOWN_ANOMALIES)
                    .map(anomaly -> anomaly + "\n")
                    .collect(Collectors.joining());
            throw new CheckFailedError(
                    result,
                    anomalies + (result.anomalies().size() > SHOWN_ANOMALIES ? "… and more\n" : "") + "checked: "
                            + result.summary());
        }
        return result;
    }

    private static Stream<Finding> with(Finding.Status status, List<Finding> findings) {
        return findings.stream().filter(finding -> finding.status() == status);
    }

    private static String causes(Finding finding) {
        return finding.causes().stream().map(entry -> "\n" + entry).collect(Collectors.joining());
    }
}
