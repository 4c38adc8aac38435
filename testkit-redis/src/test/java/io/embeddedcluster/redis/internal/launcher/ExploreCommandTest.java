package io.embeddedcluster.redis.internal.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.Socket;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The commands {@code explore} and {@code merge}, with a test that runs in another process. */
@Timeout(300)
@Tag("slow")
class ExploreCommandTest {

    @TempDir
    private Path folder;

    private record Result(int status, String output) {}

    /** The test of a user. It sends its first argument to Redis until it gets an answer, and compares the answer. */
    static final class Program {
        private Program() {}

        public static void main(String[] arguments) throws IOException {
            String reply = "";
            for (int count = 0; count < 2 && reply.isEmpty(); count++) {
                try {
                    reply = ask("REDIS_NODES", arguments[0]);
                } catch (IOException lost) {
                    if (arguments[1].equals("gives-up")) {
                        throw lost;
                    }
                }
            }
            if (arguments[1].equals("reports")) {
                ask("EFFECTS_ADDRESS", "effect accepted coat");
                for (int count = Integer.parseInt(reply.substring(1)); count > 0; count--) {
                    ask("EFFECTS_ADDRESS", "effect shipped coat");
                }
                System.exit(
                        ask("EFFECTS_ADDRESS", "check-effects shipped once effects=accepted")
                                        .startsWith("ok")
                                ? 0
                                : 3);
            }
            if (reply.equals(":2")) {
                System.out.println("a connection error, and a timeout");
                throw new IllegalStateException("the count is " + reply);
            }
        }

        private static String ask(String variable, String line) throws IOException {
            String[] address = System.getenv(variable).split(":", 2);
            try (Socket server = new Socket(address[0], Integer.parseInt(address[1]))) {
                server.getOutputStream().write((line + "\r\n").getBytes(StandardCharsets.UTF_8));
                return Optional.ofNullable(new BufferedReader(
                                        new InputStreamReader(server.getInputStream(), StandardCharsets.UTF_8))
                                .readLine())
                        .orElseThrow(() -> new IOException("no answer"));
            }
        }
    }

    private static Result program(List<String> arguments) {
        StringWriter output = new StringWriter();
        PrintWriter out = new PrintWriter(output, true);
        int status = Main.commandLine().setOut(out).setErr(out).execute(arguments.toArray(String[]::new));
        return new Result(status, output.toString().replace("\r", ""));
    }

    private Result explore(String request, String manner, String... options) throws URISyntaxException {
        List<String> words = new ArrayList<>(List.of("explore", "--single", "--results", folder.toString()));
        Stream.of("late", "outage", "restart", "loading", "then")
                .forEach(name -> words.addAll(List.of("--except", name)));
        words.addAll(List.of(options));
        Path classes = Path.of(Program.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        words.addAll(List.of(
                "--",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classes.toString(),
                Program.class.getName(),
                request,
                manner));
        return program(words);
    }

    @Test
    void findPrintsAnOptionThatRepeatsIt() throws Exception {
        Result found = explore("INCR count", "retries", "--except", "close");

        assertThat(found.status()).isOne();
        assertThat(found.output())
                .contains(
                        "the count is :2. Found in run 4",
                        "\nFault: just after INCR of key count (call 1), ",
                        "\n--fault \"lose-answer at INCR of key count, call 1\"\n")
                .contains("  passed: lose-request [1]");
        assertThat(program(List.of("merge", folder.toString()))).satisfies(merged -> {
            assertThat(merged.status()).isOne();
            assertThat(merged.output()).contains("\nFind: the command ended with status 1");
        });
        assertThat(explore("INCR count", "reports", "--fault", "lose-answer at INCR of key count, call 1")
                        .status())
                .isOne();
        assertThat(explore("INCR count", "reports", "--fault", "lose-request at INCR of key count, call 1")
                        .status())
                .isZero();
        assertThat(explore("INCR count", "reports", "--fault", "lose-request at GET, call 1")
                        .output())
                .startsWith("error the test has not reached the moment");
    }

    @Test
    void failedCheckOfEffectsIsTheFailureOfTheCommand() throws Exception {
        assertThat(explore("INCR count", "reports", "--except", "close").output())
                .contains("\n\"coat\" was shipped twice");
    }

    @Test
    void errorThatReachesTheCommandIsNoFind() throws Exception {
        Result result = explore("INCR count", "gives-up", "--parallel", "3");

        assertThat(result.status()).isOne();
        assertThat(result.output())
                .contains(
                        "no case could be judged: failed without a wait, and the servers have no witness of a bug (3).")
                .doesNotContain("Fault: ");
        assertThat(program(List.of("merge", folder.toString())).status()).isOne();
    }

    @Test
    void mergeJoinsTheShardsAndMissesALostShard() throws Exception {
        Result first = explore("SADD cart coat", "retries", "--shard", "1/2");
        assertThat(first.status()).isZero();
        assertThat(program(List.of("merge", folder.toString())).output())
                .contains("has the shards [1/2] (expected: each shard from 1/2 to 2/2 once)");
        Result second = explore("SADD cart coat", "retries", "--shard", "2/2");
        assertThat(second.status()).isZero();

        Result merged = program(List.of("merge", folder.toString()));

        assertThat(merged.status()).isZero();

        assertThat(merged.output())
                .contains(": 3 cases in ", " s: 3 passed, ")
                .contains("close-after [1]", "lose-request [1]", "lose-answer [1]");
    }

    @Test
    void badInputGetsOneSentence() throws Exception {
        assertThat(program(List.of("explore", "--single")).output()).startsWith("there is no test (expected: ");
        assertThat(program(List.of("explore", "--single", "--", "no-such-program")))
                .satisfies(result -> {
                    assertThat(result.status()).isOne();
                    assertThat(result.output())
                            .contains("Cannot run program \"no-such-program\"", "The test fails without any fault");
                });
        assertThat(explore("PING", "retries").output()).contains("the test has no moment for a fault");
        assertThat(explore("PING", "retries", "--shard", "3/2").output()).startsWith("shard: 3/2 (expected: ");
        assertThat(explore("PING", "retries", "--parallel", "0").output()).startsWith("--parallel: 0 (expected: ");
        assertThat(explore("PING", "retries", "--fail", "often").output()).startsWith("fail: often (expected: ");
        assertThat(explore("PING", "retries", "--accepted", "no-such-file").output())
                .startsWith("--accepted: no-such-file (expected: ");
        assertThat(explore("PING", "retries", "--fault", "meteor").output())
                .startsWith("fault: \"meteor\" (expected: ");
    }
}
