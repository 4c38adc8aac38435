package io.embeddedcluster.internal.explore;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.explore.summary.Tally;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class ProgressLinesTest {
    private final AtomicReference<String> last = new AtomicReference<>("");

    @Test
    void linesFollowTheExploration() {
        try (ProgressLines lines = new ProgressLines("shop.ShippingTest#ships", Duration.ofMillis(5), last::set)) {
            awaitLine("Preparing ShippingTest#ships: runs without faults, for \\d+ s so far");

            lines.tries("in 2 workers, in real time");
            awaitLine(
                    "Preparing ShippingTest#ships: runs without faults in 2 workers, in real time, for \\d+ s so far");
            lines.rehearses(new ProgressLines.Counts(0, 96, new Tally(0, 0)));
            awaitLine("Exploring ShippingTest#ships: 0 of 96 cases, no bug, further runs without faults");

            lines.searches(new ProgressLines.Counts(41, 96, new Tally(1, 0)), Duration.ofHours(1));
            awaitLine("Exploring ShippingTest#ships: 41 of 96 cases, 1 bug, \\d+ s left");

            lines.confirms(new ProgressLines.Counts(2, 96, new Tally(0, 1)), "outage at the first PRODUCE");
            awaitLine(".*: 2 of 96 cases, 1 undecided case, confirming a failure after outage at the first PRODUCE");

            lines.searches(new ProgressLines.Counts(95, 96, new Tally(2, 0)), Duration.ofSeconds(-3));
            awaitLine(".*: 95 of 96 cases, 2 bugs, waiting for the last cases");
        }
    }

    private void awaitLine(String pattern) {
        assertThat(Polling.await(
                        "the line is printed",
                        Duration.ofSeconds(30),
                        () -> last.get().matches(pattern)))
                .as(last::get)
                .isTrue();
    }

    @Test
    void ciServerGetsFewerLines() {
        assertThat(ProgressLines.interval(Map.of("CI", "false"))).hasSeconds(10);
        assertThat(ProgressLines.interval(Map.of("CI", "true"))).hasMinutes(1);
        assertThat(ProgressLines.interval(Map.of("BUILD_NUMBER", "17"))).hasMinutes(1);
    }
}
