package io.embeddedcluster.benchmark.growth;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** Measures one scenario, and prints a line of the table for each of its jobs. */
public final class Growth {

    /** The first lines of the table. */
    public static final String HEAD =
            "| Scenario | Small input | Job | Small | Ten times | Ratio |\n|---|---|---|--:|--:|--:|\n";

    /** The beginning of each printed line of the table. Other lines come from loggers. */
    public static final String LINE_START = "| `";

    /** With the second compiler, the code would become faster during a run, and so hide the cost of the large input. */
    public static final String QUICK_COMPILER = "-XX:TieredStopAtLevel=1";

    private static final int FACTOR = 10;
    private static final int ROUND_COUNT = 3;

    /** A row with a higher ratio stands out in the table. */
    private static final int MAX_RATIO = 15;

    private Growth() {}

    /** Measures in this JVM. The argument is the scenario. */
    public static void main(String[] arguments) {
        int status = 0;
        try {
            measure(Scenario.valueOf(arguments[0]));
        } catch (Throwable problem) { // also catches missing classes and a full heap
            problem.printStackTrace();
            status = 1;
        }
        System.exit(status); // also ends the threads that clients have left
    }

    /**
     * The first run warms the code up. The median counts, and not the least time: on a shared machine, a short job can fit into a quick
     * moment, and a long job cannot.
     */
    private static void measure(Scenario scenario) throws Exception {
        Map<String, List<Long>> smallNanos = new LinkedHashMap<>();
        Map<String, List<Long>> largeNanos = new LinkedHashMap<>();
        run(scenario, 1, new LinkedHashMap<>());
        for (int round = 0; round < ROUND_COUNT; round++) {
            run(scenario, FACTOR, largeNanos);
            run(scenario, 1, smallNanos);
        }
        smallNanos.forEach((job, times) -> {
            long small = median(times);
            long large = median(Objects.requireNonNull(largeNanos.get(job)));
            double ratio = large / (double) small;
            System.out.printf(
                    Locale.ROOT,
                    LINE_START + "%s` | %,d %s | %s | %,.2f ms | %,.2f ms | %s |%n",
                    scenario,
                    scenario.smallCount,
                    scenario.noun,
                    job,
                    small / 1e6,
                    large / 1e6,
                    String.format(Locale.ROOT, ratio > MAX_RATIO ? "**%.1f**" : "%.1f", ratio));
        });
    }

    private static void run(Scenario scenario, int factor, Map<String, List<Long>> nanos) throws Exception {
        try (Run run = new Run(factor * scenario.smallCount, nanos)) {
            scenario.jobs.measure(run);
        }
    }

    private static long median(List<Long> nanos) {
        return nanos.stream().sorted().toList().get(nanos.size() / 2);
    }
}
