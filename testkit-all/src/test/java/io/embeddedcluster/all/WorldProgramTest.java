package io.embeddedcluster.all;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.command.WorldProgram;
import io.embeddedcluster.internal.engine.process.ChildProcesses;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The program as a script uses it. */
@Timeout(120)
class WorldProgramTest {

    record Result(int status, List<String> lines) {}

    static Result run(String arguments, String... commands) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of(
                ChildProcesses.java(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                WorldProgram.class.getName()));
        words.addAll(List.of(arguments.split(" ", -1)));
        Process program = new ProcessBuilder(words).redirectErrorStream(true).start();
        try {
            try (Writer in = program.outputWriter(StandardCharsets.UTF_8)) {
                for (String command : commands) {
                    in.write(command + "\n");
                }
            }
            List<String> lines =
                    program.inputReader(StandardCharsets.UTF_8).lines().toList();
            return new Result(program.waitFor(), lines);
        } finally {
            program.destroyForcibly();
        }
    }

    @Test
    void schemaRegistryIsANodeWithItsOwnKey() throws Exception {
        Result result = run("start kafka --schema-registry", "kill registry-1", "status");

        assertThat(result.lines())
                .anyMatch(line -> line.matches("schema\\.registry\\.url=http://127\\.0\\.0\\.1:\\d+"))
                .contains("ok broker-1=up quorum-1=up registry-1=down faults=0");
    }

    @Test
    void oneProgramRunsBothSystemsWithEffectsAndFindings() throws Exception {
        Result result = run(
                "start --history --seed 7 kafka --topic orders:1:1 redis --single",
                "status",
                "split broker-1 | redis-1",
                "heal",
                "produce orders a coat",
                "effect accepted a coat",
                "effect accepted a hat",
                "effect shipped a coat",
                "effects accepted",
                "check-effects shipped once orders",
                "check-effects shipped once effects=accepted",
                "check-effects shipped twice orders",
                "findings",
                "link db nowhere",
                "check");

        int ready = result.lines().indexOf("ready");
        assertThat(result.lines().subList(0, ready))
                .map(line -> line.split("=", 2)[0])
                .contains("bootstrap.servers", "redis.nodes", "toxiproxy.url", "seed");
        List<String> answers = result.lines().stream()
                .skip(ready)
                .filter(line -> line.matches("(ok|error)\\b.*"))
                .toList();
        assertThat(answers.get(0)).isEqualTo("ok broker-1=up quorum-1=up redis-1=up faults=0");
        assertThat(answers.subList(1, 9))
                .allMatch(answer -> answer.startsWith("ok"))
                .contains("ok 2");
        assertThat(answers.get(9)).startsWith("error missing-effect: \"a hat\"");
        assertThat(answers.get(10)).startsWith("error shipped twice orders (expected: check-effects ");
        assertThat(answers.get(11)).startsWith("ok [").contains("missing-effect");
        assertThat(answers.get(12)).startsWith("error ").contains("nowhere");
        assertThat(answers.get(13)).startsWith("ok ");
        assertThat(result.status()).isZero();
    }

    @Test
    @Tag("comparison")
    void jmsBrokerJoinsTheWorld() throws Exception {
        Result result = run("start kafka jms --broker classic --queue orders", "active", "messages orders", "check");

        assertThat(result.lines())
                .anyMatch(line -> line.startsWith("jms.url=failover:"))
                .contains("ok jms-1", "ok []");
        assertThat(result.status()).isZero();
    }

    @Test
    @Tag("comparison")
    void zeroMqLinkJoinsTheWorld() throws Exception {
        Result result = run(
                "start redis --single zeromq --name prices",
                "status",
                "drop-message prices->client once",
                "silence client<->prices",
                "heal",
                "summary");

        assertThat(result.lines())
                .anyMatch(line -> line.startsWith("zeromq.prices.bind=tcp://127.0.0.1:"))
                .anyMatch(line -> line.startsWith("ok ") && line.contains("messages at prices"))
                .contains("ok redis-1=up prices=up faults=0", "ok 2 healed");
        assertThat(result.status()).isZero();
    }

    @Test
    void startWithoutASystemNamesTheSystems() throws Exception {
        Result result = run("start");

        assertThat(result.lines().get(0))
                .startsWith("systems: [] (expected: some of ")
                .contains("kafka", "redis", "jms", "zeromq");
        assertThat(result.status()).isEqualTo(2);
    }

    @Test
    void unknownSystemGetsNoWrongGuess() throws Exception {
        Result result = run("start activemq");

        assertThat(result.lines().get(0))
                .startsWith("system: activemq (expected: ")
                .contains("jms has ActiveMQ", "--sql");
        assertThat(result.lines()).noneMatch(line -> line.contains("Did you mean"));
        assertThat(result.status()).isEqualTo(2);
    }
}
