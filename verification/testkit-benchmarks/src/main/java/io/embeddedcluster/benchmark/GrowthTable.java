package io.embeddedcluster.benchmark;

import io.embeddedcluster.benchmark.growth.Growth;
import io.embeddedcluster.benchmark.growth.Scenario;
import java.io.IOException;
import java.util.List;

/** Measures the table of growth. It has no peers, and a new JVM for each scenario. */
final class GrowthTable {

    private static final List<String> OPTIONS = List.of("-Xmx1g", "-XX:+UseSerialGC", Growth.QUICK_COMPILER);

    private GrowthTable() {}

    /** {@return the table in Markdown; a scenario that fails has one line that says so} */
    static String measure(FreshJvm jvm, List<Scenario> scenarios) throws IOException, InterruptedException {
        StringBuilder table = new StringBuilder(Growth.HEAD);
        for (Scenario scenario : scenarios) {
            try {
                for (String line :
                        jvm.run(OPTIONS, "growth", scenario == Scenario.SQL_ROWS, Growth.class, scenario.name())) {
                    if (line.startsWith(Growth.LINE_START)) {
                        System.err.println(line);
                        table.append(line).append('\n');
                    }
                }
            } catch (IllegalStateException problem) {
                System.err.println(scenario + ": " + problem.getMessage());
                table.append(Growth.LINE_START + scenario + "` | | **did not finish** | | | |\n");
            }
        }
        return table.toString();
    }
}
