package io.embeddedcluster.zeromq.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.zeromq.internal.launcher.Main;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The program explores a test in Python. To be short, the exploration only loses requests. */
@Tag("explores")
@Tag("zeromq-clients")
@Tag("comparison")
@Timeout(180)
class ForeignExplorationTest {

    @ParameterizedTest
    @CsvSource({"once, 1, Test   the command ended", "again, 0, passed: lose-request"})
    void onlyAClientThatAsksAgainSurvivesALostRequest(String mode, int status, String verdict, @TempDir Path results)
            throws Exception {
        List<String> words = new ArrayList<>(List.of(
                ProcessHandle.current().info().command().orElseThrow(),
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "explore",
                "--results=" + results));
        Stream.of("handshake", "lose-answer", "lose-message", "silence", "reset", "outage", "stall")
                .forEach(name -> words.add("--except=" + name));
        words.addAll(List.of("--", "/usr/bin/python3", "src/test/native/ask.py", mode));
        Process program = new ProcessBuilder(words).redirectErrorStream(true).start();
        try {
            assertThat(program.inputReader(UTF_8).lines())
                    .anyMatch(line -> line.strip().startsWith(verdict));
            assertThat(program.waitFor()).isEqualTo(status);
        } finally {
            program.destroy();
        }
    }
}
