package io.embeddedcluster.internal.launcher.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.command.ReportFile;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("programs")
class DemoTest {

    @Test
    @Timeout(120)
    void promisesHoldWhileALeaderIsKilledUnderLoad() throws Exception {
        StringWriter out = new StringWriter();
        DemoReport report = new Demo(1, Optional.empty(), 0, Optional.empty(), new PrintWriter(out)).run();
        assertThat(report.held()).as("%s\n%s", out, report.lines()).isTrue();
        assertThat(report.failovers()).singleElement().satisfies(failover -> {
            assertThat(failover.victim()).isEqualTo("broker-1");
            assertThat(failover.nextAcknowledged()).hasSize(2);
        });
        assertThat(out.toString())
                .contains("broker-1 killed", "started again", "it was the leader of the quorum", "a pipeline copies");
    }

    @Test
    @Timeout(120)
    void promisesHoldInAStorm(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("demo.html");
        Optional<ReportFile> page = Optional.of(new ReportFile("--report", file));
        StringWriter out = new StringWriter();
        DemoReport report = new Demo(1, Optional.of(Duration.ofSeconds(2)), 42, page, new PrintWriter(out)).run();
        assertThat(report.held()).as("%s\n%s", out, report.lines()).isTrue();
        assertThat(report.lines())
                .anyMatch(line -> line.contains("faults, repeated by faults.schedule(42L)"))
                .noneMatch(line -> line.contains("median"));
        assertThat(out.toString()).contains("cluster heal faults.schedule(42L)", "picture of the run: " + file);
        assertThat(file).content().startsWith("<!doctype html>");
    }

    @Test
    void tableShowsEachTimeAndItsMedian() {
        LedgerCounts counts = new LedgerCounts(1_200, 1_100, 1_100, 0, 0, 0);
        LedgerCounts copies = new LedgerCounts(0, 1_100, 1_099, 1, 0, 0);
        List<Failover> failovers = List.of(
                new Failover("broker-1", Map.of(0, Duration.ofMillis(120), 3, Duration.ofMillis(180))),
                new Failover("broker-2", Map.of(1, Duration.ofMillis(150))));
        assertThat(new DemoReport(counts, copies, failovers, "quorum-2 led the quorum", "all well", true).lines())
                .contains(
                        "  acknowledged          1,100        1,100",
                        "  read                  1,100        1,099",
                        "  missing                   0            1",
                        "  broker-1  partition 0: 120 ms, partition 3: 180 ms",
                        "  broker-2  partition 1: 150 ms",
                        "  median 150 ms, slowest 180 ms",
                        "quorum-2 led the quorum",
                        "Check passed: all well",
                        "A promise was BROKEN.");
    }

    @Test
    void brokenPromiseIsNotCalledHeld() {
        LedgerCounts lossy = new LedgerCounts(2, 2, 1, 1, 0, 0);
        LedgerCounts fine = new LedgerCounts(2, 2, 2, 0, 0, 0);
        assertThat(new DemoReport(lossy, fine, List.of(), "", "", true).held()).isFalse();
        assertThat(new DemoReport(fine, lossy, List.of(), "", "", true).held()).isFalse();
        assertThat(new DemoReport(fine, fine, List.of(), "", "", false).held()).isFalse();
        assertThat(new DemoReport(fine, fine, List.of(), "", "", true).held()).isTrue();
    }
}
