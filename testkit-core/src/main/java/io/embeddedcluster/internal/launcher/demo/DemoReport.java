package io.embeddedcluster.internal.launcher.demo;

import io.embeddedcluster.TrafficReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToIntFunction;

/**
 * The result of the demonstration.
 *
 * @param records the traffic that a consumer reads directly
 * @param copies the traffic that a pipeline copies in transactions
 * @param failovers one for each killed broker
 * @param end a sentence about the kill of the quorum leader, or about the injected faults
 * @param checkSummary the result of the checks, in words
 * @param held whether no promise was broken
 */
record DemoReport(
        TrafficReport records,
        TrafficReport copies,
        List<Failover> failovers,
        String end,
        String checkSummary,
        boolean held) {

    /**
     * The kill of one broker.
     *
     * @param untilProgress the time from the kill until a new record of each partition was acknowledged and read
     */
    record Failover(String victim, Duration untilProgress) {}

    DemoReport {
        failovers = List.copyOf(failovers);
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("");
        lines.add("                      records       copies");
        lines.add(row("sent", TrafficReport::sentCount));
        lines.add(row("acknowledged", TrafficReport::acknowledgedCount));
        lines.add(row("lost", TrafficReport::lostCount));
        lines.add(row("doubled", TrafficReport::doubledCount));
        lines.add(row("out of order", TrafficReport::outOfOrderCount));
        lines.add("");
        if (!failovers.isEmpty()) {
            lines.add("From the kill until a new record of each partition was acknowledged and read:");
            failovers.forEach(
                    failover -> lines.add("  " + failover.victim() + "  " + millis(failover.untilProgress())));
            List<Duration> sorted =
                    failovers.stream().map(Failover::untilProgress).sorted().toList();
            lines.add("  median " + millis(sorted.get(sorted.size() / 2)) + ", slowest " + millis(sorted.getLast()));
        }
        lines.add(end);
        lines.add("");
        lines.add((held ? "Check passed: " : "Check FAILED: ") + checkSummary);
        lines.add(held ? "All promises held." : "A promise was BROKEN.");
        return lines;
    }

    private String row(String name, ToIntFunction<TrafficReport> count) {
        return String.format(
                Locale.ROOT, "  %-14s %,12d %,12d", name, count.applyAsInt(records), count.applyAsInt(copies));
    }

    static String millis(Duration duration) {
        return duration.toMillis() + " ms";
    }
}
