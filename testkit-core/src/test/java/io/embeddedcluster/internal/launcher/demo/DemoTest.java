package io.embeddedcluster.internal.launcher.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.command.ReportFile;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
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
        assertThat(report.failovers()).map(DemoReport.Failover::victim).containsExactly("broker-1");
        assertThat(report.lines())
                .contains("  lost                      0            0", "All promises held.")
                .anyMatch(line -> line.matches("  median \\d+ ms, slowest \\d+ ms"));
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
}
