package io.embeddedcluster.corpus;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.embeddedcluster.internal.explore.setting.ExplorationSpec;
import io.embeddedcluster.support.ExplorationFiles;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.springframework.boot.test.context.SpringBootTest;

/** How one execution of an entry has ended. */
record Outcome(EngineExecutionResults results) {

    /** @param parameters of a {@link PlainRun} or a {@link DefaultChaos}, which replace the first run in this JVM; empty for an exploration */
    static Outcome of(Class<?> entry, Variant variant, Map<String, String> parameters) {
        Map<String, String> all = new HashMap<>(parameters);
        if (!parameters.isEmpty()) {
            all.put("embeddedcluster.explore.workers", "0");
        }
        return execute(entry, variant, all, false);
    }

    /** Explores a Spring test with a new context for each case. */
    static Outcome inNewContexts(Class<?> entry, Variant variant) {
        return execute(entry, variant, Map.of("embeddedcluster.explore.context", "fresh"), false);
    }

    /** Explores only the cases whose names match a regular expression, in the plan or beyond it. */
    static Outcome ofCases(Class<?> entry, Variant variant, String names) {
        return execute(
                entry, variant, Map.of(ExplorationSpec.CASES, names, ExplorationSpec.BEYOND_PLAN, "true"), false);
    }

    /** Explores a twin as a later build does, which begins with the unconfirmed failures and the untried cases of the last exploration. */
    static Outcome ofLaterBuild(Class<?> entry) {
        return execute(entry, Variant.CORRECT, Map.of(), true);
    }

    private static Outcome execute(Class<?> entry, Variant variant, Map<String, String> parameters, boolean goesOn) {
        // An application and its twin would share their Spring context, and so would two entries that inherit its
        // configuration.
        synchronized (ownerOfContext(entry)) {
            EngineTestKit.Builder junit = EngineTestKit.engine("junit-jupiter")
                    .configurationParameter(Entry.VARIANT, variant.name())
                    .configurationParameter(ExplorationSpec.FIRST_FIND, "true")
                    .configurationParameters(parameters)
                    .selectors(selectClass(goesOn ? entry : ExplorationFiles.forget(entry)));
            if (parameters.isEmpty() || parameters.containsKey(ExplorationSpec.CASES)) {
                junit.configurationParameter(
                        ExplorationSpec.RECORDS, Ledger.records(entry, variant).toString());
            }
            if (variant == Variant.WRONG || System.getProperty("corpus.further") != null) {
                junit.configurationParameter(ExplorationSpec.BEYOND_PLAN, "true");
            }
            return new Outcome(Cores.use(junit::execute));
        }
    }

    private static Class<?> ownerOfContext(Class<?> entry) {
        return Stream.<Class<?>>iterate(entry, Objects::nonNull, Class::getSuperclass)
                .filter(type -> type.getDeclaredAnnotation(SpringBootTest.class) != null)
                .findFirst()
                .orElse(entry);
    }

    List<Throwable> failures() {
        return results.allEvents().failed().stream()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class)
                        .getThrowable()
                        .orElseThrow())
                .toList();
    }

    /** {@return whether the faults of a {@link PlainRun} have come, and the test has failed} */
    boolean hasFailedUnderItsFaults() {
        return !failures().isEmpty()
                && results.allEvents().reportingEntryPublished().stream()
                        .anyMatch(event -> "true"
                                .equals(event.getRequiredPayload(ReportEntry.class)
                                        .getKeyValuePairs()
                                        .get(PlainRun.CODE)));
    }

    /** {@return whether a run of a {@link DefaultChaos} has failed; a test that is too short for any fault has another failure} */
    boolean hasFailedInChaos() {
        return failures().stream()
                .flatMap(failure -> Stream.of(failure.getSuppressed()))
                .anyMatch(note -> String.valueOf(note.getMessage()).contains("@ChaosTest(runs = 1, seed = "));
    }

    /** {@return the beginning of each reason why a run has failed or was aborted} */
    List<String> reasons() {
        return results.allEvents().finished().stream()
                .flatMap(event -> event.getRequiredPayload(TestExecutionResult.class).getThrowable().stream())
                .map(reason -> reason.toString().strip().replaceAll("\\s+", " "))
                .map(line -> line.substring(0, Math.min(line.length(), 300)))
                .toList();
    }
}
