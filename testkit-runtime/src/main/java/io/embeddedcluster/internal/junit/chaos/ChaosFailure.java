package io.embeddedcluster.internal.junit.chaos;

import io.embeddedcluster.internal.junit.Symptom;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The first failed run of a chaos test.
 *
 * @param name the name of the run in reports
 * @param seeds the seed of each cluster, by the name of its annotation, in the order of the declarations
 * @param whole the faults that had fired when the run ended
 */
record ChaosFailure(
        String name,
        Map<String, Long> seeds,
        boolean hasLinks,
        ChaosSchedule schedule,
        Candidate whole,
        Symptom symptom) {

    private static final int MOST_NAMED_FAULTS = 5;

    /**
     * Returns the result of shrinking as text for the user.
     *
     * @param faultsInWords the remaining faults, as a rerun has injected them
     */
    String explain(Shrinker.Result result, List<String> faultsInWords) {
        String count = result.tally().runs() == 0 ? "was not rerun" : "failed in " + result.tally();
        String remaining = result.candidate().faults().size() + " of "
                + whole.faults().size() + " faults, and " + count + ".\n"
                + code(result.candidate(), faultsInWords);
        return switch (result.conclusion()) {
            case SMALLEST -> "The smallest schedule that fails has " + remaining;
            case OUT_OF_TIME ->
                "The search has reached its time limit, shrinkSeconds. The smallest schedule so far has " + remaining;
            case FAILS_WITHOUT_FAULTS ->
                "The test fails without any fault, so no schedule explains the failure. Without faults, it failed in "
                        + result.tally() + ".";
            case TOO_RARE ->
                "The schedule is not shrunk: with the same faults on a new cluster, the test failed in only "
                        + result.tally() + ". The failure depends on timing, or on what earlier tests left behind.";
        };
    }

    private String code(Candidate candidate, List<String> faultsInWords) {
        String variable = seeds.size() > 1 || hasLinks ? "world" : "cluster";
        String seeding = seeds.entrySet().stream()
                .map(seed -> "seed = " + seed.getValue() + "L to "
                        + (seeds.size() > 1 ? "@" + seed.getKey() : "the cluster"))
                .collect(Collectors.joining(" and "));
        return "To repeat it, use @Test, add " + seeding + ", and put this around the test's code:\n\n"
                + faultsInWords.stream()
                        .limit(MOST_NAMED_FAULTS)
                        .map(fault -> "// fault " + fault + "\n")
                        .collect(Collectors.joining())
                + (faultsInWords.size() > MOST_NAMED_FAULTS
                        ? "// and " + (faultsInWords.size() - MOST_NAMED_FAULTS) + " further faults\n"
                        : "")
                + "try (Fault smallest = " + schedule.shrunkTo(candidate).code(variable) + ".start()) {\n"
                + "    // the test's code\n"
                + "}"
                + (isOfFinalCheck() ? "\n" + variable + ".check();" : "");
    }

    /** Otherwise the test shows its failure by itself, and a check may have nothing to compare. */
    private boolean isOfFinalCheck() {
        return symptom.anomaly().isPresent() && symptom.lines().isEmpty();
    }
}
