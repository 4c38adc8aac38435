package io.embeddedcluster.redis.internal.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.internal.engine.process.ChildProcesses;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The commands {@code explore} and {@code merge}, with a test that runs in another process. */
@Timeout(300)
@Tag("explores")
@Tag("comparison")
class ExploreCommandTest {

    /** The runs of a find count against the time of a command. With this time, only the plan ends an exploration. */
    private static final List<String> WHOLE_PLAN = List.of("--seconds", "300");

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
                    if (arguments[1].equals("gives-up")
                            || (arguments[1].equals("dies-of-reset") && lost instanceof SocketException)) {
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
        List<String> words = new ArrayList<>(
                List.of("explore", "--single", "--config", "appendonly=yes", "--results", folder.toString()));
        Stream.of("late", "outage", "restart", "loading", "then")
                .forEach(name -> words.addAll(List.of("--except", name)));
        words.addAll(WHOLE_PLAN);
        words.addAll(List.of(options));
        words.add("--");
        words.addAll(java(Program.class, request, manner));
        return program(words);
    }

    private static List<String> java(Class<?> main, String... arguments) throws URISyntaxException {
        Path classes =
                Path.of(main.getProtectionDomain().getCodeSource().getLocation().toURI());
        return Stream.concat(
                        Stream.of(
                                ChildProcesses.java(),
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                classes.toString(),
                                main.getName()),
                        Stream.of(arguments))
                .toList();
    }

    private static String line(Class<?> main) throws URISyntaxException {
        return java(main).stream().map(word -> "'" + word + "'").collect(Collectors.joining(" "));
    }

    @Test
    void secretOfTheCommandAndOfAKeyIsInNoOutput() throws Exception {
        Result result = explore("INCR count?token=hunter2&$(date)", "repeats");

        assertThat(result.output())
                .contains("--fault 'lose-answer at INCR of key count?token=[hidden]&$(date), call 1'")
                .doesNotContain("hunter2");
        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files.filter(file -> file.toString().endsWith(".json")))
                    .singleElement()
                    .satisfies(file -> assertThat(file + Files.readString(file)).doesNotContain("hunter2"));
        }
    }

    /** An application that stores one order, and dies of a lost connection. */
    static final class Fragile {
        private Fragile() {}

        public static void main(String[] arguments) throws Exception {
            Program.ask("REDIS_NODES", "SADD cart coat");
            new CountDownLatch(1).await();
        }
    }

    /** The test of {@link Fragile}. */
    static final class Waiting {
        private Waiting() {}

        public static void main(String[] arguments) throws Exception {
            while (!Program.ask("REDIS_NODES", "SCARD cart").equals(":1")) {
                TimeUnit.MILLISECONDS.sleep(50);
            }
            TimeUnit.SECONDS.sleep(2);
        }
    }

    private static Result program(List<String> options, List<String> command) {
        return program(
                Stream.of(options, List.of("--"), command).flatMap(List::stream).toList());
    }

    @Test
    @Tag("comparison")
    @DisabledOnOs(OS.WINDOWS)
    void applicationIsKilledAndItsCrashIsAFind() throws Exception {
        List<String> options = new ArrayList<>(List.of(
                "explore",
                "--single",
                "--config",
                "appendonly=yes",
                "--results",
                folder.toString(),
                "--application",
                line(Fragile.class)));
        Stream.of("late", "outage", "restart", "loading", "then", "close", "request", "pause", "before", "unnoticed")
                .forEach(name -> options.addAll(List.of("--except", name)));

        options.addAll(WHOLE_PLAN);

        Result result = program(options, java(Waiting.class));

        assertThat(result.status()).isOne();
        assertThat(result.output())
                .contains(
                        "application-1 has failed",
                        "the process has ended with status 1",
                        "The end of the output of application-1:",
                        "passed: kill-instance-after [1]",
                        "Not tried at all: long faults and faults at a start, because the cases run in real time.")
                .endsWith("Result: 1 bug.\n");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void runGivesUrlsAndTheStatusAndEndsTheChildOfASubshell() throws Exception {
        Path notes = folder.resolve("notes");
        Result result = program(
                List.of("run", "--single", "--user", "shop:a/b"),
                List.of("sh", "-c", "(sleep 600 & echo $! > $0); echo $REDIS_URL >> $0; exit 7", notes.toString()));

        assertThat(result.status()).isEqualTo(7);
        List<String> lines = Files.readAllLines(notes);
        assertThat(lines.get(1)).matches("redis://shop:a%2Fb@127.0.0.1:\\d+");
        Path command = Path.of("/proc", lines.get(0), "cmdline");
        await().until(() -> !Files.exists(command) || Files.readAllBytes(command).length == 0);
    }

    @Test
    @Tag("comparison")
    @Tag("redis-server")
    void realServersAreExplored() throws Exception {
        assertThat(explore("SADD cart coat", "retries", "--engine", "redis").output())
                .contains("passed: ")
                .endsWith("Result: no bug.\n");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void interruptLeavesTheSummaryAndTheFile() throws Exception {
        List<String> words = new ArrayList<>(List.of(
                java(Main.class).get(0),
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "explore",
                "--single",
                "--config",
                "appendonly=yes",
                "--results",
                folder.toString(),
                "--"));
        words.addAll(java(Program.class, "SADD cart coat", "retries"));
        Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            List<String> lines = output.lines()
                    .peek(line -> {
                        if (line.startsWith("Exploring ")) {
                            process.toHandle().destroy();
                        }
                    })
                    .toList();

            assertThat(lines)
                    .anyMatch(line -> line.startsWith("Exploration of "))
                    .last()
                    .asString()
                    .endsWith("The exploration was interrupted.");
            assertThat(folder).isDirectoryContaining("glob:**.exploration.json");
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void findPrintsAnOptionThatRepeatsIt() throws Exception {
        Result found = explore("INCR count", "retries", "--except", "close");

        assertThat(found.status()).isOne();
        assertThat(found.output())
                .contains(
                        "the count is :2.",
                        "Found  in run 3",
                        "\n  Fault  Just after INCR of key count (call 1), ",
                        " --fault \"lose-answer at INCR of key count, call 1\"\n")
                .contains("  passed: lose-request [1]");
        assertThat(program(List.of("merge", folder.toString()))).satisfies(merged -> {
            assertThat(merged.status()).isOne();
            assertThat(merged.output()).containsPattern("\nBug: .*the command ended with status 1");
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
                .contains("DOUBLED  List shipped has \"coat\" twice", "\n  Test   failed in a check of the testkit.");
    }

    /** A test that keeps a connection to a server of its developer, and has a database in a file. */
    static final class WithStores {
        private WithStores() {}

        public static void main(String[] arguments) throws IOException {
            try (Socket server = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[0]));
                    RandomAccessFile file = new RandomAccessFile(arguments[1], "rw")) {
                file.write(server.getLocalPort());
                Program.main(new String[] {"SADD cart coat", "retries"});
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            }
        }
    }

    /** A server that only listens. */
    static final class DevelopersServer {
        private DevelopersServer() {}

        public static void main(String[] arguments) throws IOException {
            try (ServerSocket listener = new ServerSocket(0, 100, InetAddress.getLoopbackAddress())) {
                System.out.println(listener.getLocalPort());
                System.in.readAllBytes();
            }
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void commandRunsAgainOnlyIfTheUserNamesItsServer() throws Exception {
        Process server = new ProcessBuilder(java(DevelopersServer.class)).start();
        try (BufferedReader output = server.inputReader()) {
            String port = output.readLine();
            Path file = folder.toRealPath().resolve("shop.db");

            List<String> options = List.of(
                    "explore",
                    "--single",
                    "--config",
                    "appendonly=yes",
                    "--seconds",
                    "1",
                    "--fail",
                    "none",
                    "--results",
                    folder.toString());
            List<String> command = java(WithStores.class, port, file.toString());

            Result refused = program(options, command);
            Result named = program(
                    Stream.concat(options.stream(), Stream.of("--outside", "localhost:" + port))
                            .toList(),
                    command);

            assertThat(refused.status()).isOne();
            assertThat(refused.output())
                    .contains("Add --outside 127.0.0.1:" + port)
                    .doesNotContain("run 2, ");
            assertThat(named.output())
                    .containsSubsequence(
                            "one at a time",
                            "does not restore: the server 127.0.0.1:" + port + ", the file " + file + ".",
                            "run 3, ");
        } finally {
            server.destroy();
        }
    }

    @Test
    void errorThatReachesTheCommandIsNoFind() throws Exception {
        Result result = explore("INCR count", "gives-up", "--parallel", "3");

        assertThat(result.status()).isOne();
        assertThat(result.output())
                .contains("0 with a bug, 3 not judged", "Result: no case could be judged.")
                .doesNotContain("  Fault  ");
        assertThat(program(List.of("merge", folder.toString())).status()).isOne();
    }

    @Test
    void lastLineCountsTheCrashesOfACommand() throws Exception {
        Result result = explore("SADD cart coat", "dies-of-reset", "--parallel", "1");

        assertThat(result.output()).contains("1 passed, 0 with a bug, 2 not judged", "there is no --application");
        assertThat(result.output().lines().toList().getLast())
                .startsWith("Result: undecided: 2 cases fail, and the testkit cannot tell why. After ");
        assertThat(result.status()).isZero();
        assertThat(program(List.of("merge", "--fail", "unknown", folder.toString()))
                        .status())
                .isOne();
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
                .contains("\n3 cases in ", " s: 3 passed, ")
                .contains("close-after [1]", "lose-request [1]", "lose-answer [1]");

        Path job = folder.resolve("summary.md");
        ProcessBuilder inJob = new ProcessBuilder(
                java(Main.class).get(0),
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "merge",
                folder.toString());
        inJob.environment().put("GITHUB_STEP_SUMMARY", job.toString());
        assertThat(inJob.redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor())
                .isZero();
        assertThat(job).content(StandardCharsets.UTF_8).contains("1 exploration: no bug", "<td>3 of 3</td>");
        assertThat(folder.resolve("explorations.html"))
                .content(StandardCharsets.UTF_8)
                .contains("<td>3 of 3</td>", ">grid 1/2<", ">grid 2/2<");
    }

    @Test
    void refusedOptionShowsNoSecret() {
        for (String option : List.of("--config", "--sentinel-config", "--user")) {
            assertThat(program(List.of("run", "--single", option, "hunter2", "--", "true"))
                            .output())
                    .containsPattern("KEY=VALUE|name:password")
                    .doesNotContain("hunter2");
        }
    }

    @Test
    void standardOutputEndsWithThePathOfTheFile() {
        StringWriter output = new StringWriter();
        StringWriter errors = new StringWriter();

        Main.commandLine()
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(errors))
                .execute("explore", "--single", "--results", folder.toString(), "--", "no-such-program");

        assertThat(output.toString().lines()).last().asString().startsWith("File for tools: ");
        assertThat(errors.toString().lines()).last().isEqualTo("Result: not explored.");
    }

    @Test
    void badInputGetsOneSentence() throws Exception {
        assertThat(program(List.of("explore", "--single")).output()).startsWith("there is no test (expected: ");
        assertThat(program(List.of("explore", "--single", "--results", folder.toString(), "--", "no-such-program")))
                .satisfies(result -> {
                    assertThat(result.status()).isOne();
                    assertThat(result.output())
                            .contains("Cannot run program \"no-such-program\"", "The test fails without any fault")
                            .endsWith("Result: not explored.\n");
                });
        assertThat(program(List.of("merge", folder.toString())).output())
                .contains("not explored, because the test fails without any fault");
        assertThat(explore("PING", "retries", "--instances", "2").output()).startsWith("--instances: 2 (expected: ");
        assertThat(explore("PING", "retries").output()).contains("the test has no moment for a fault");
        assertThat(explore("PING", "retries", "--shard", "3/2").output()).startsWith("shard: 3/2 (expected: ");
        assertThat(explore("PING", "retries", "--parallel", "0").output()).startsWith("--parallel: 0 (expected: ");
        assertThat(explore("PING", "retries", "--fail", "often").output()).startsWith("fail: often (expected: ");
        assertThat(explore("PING", "retries", "--accepted", "no-such-file").output())
                .startsWith("--accepted: no-such-file (expected: ");
        assertThat(explore("PING", "retries", "--fault", "meteor").output())
                .startsWith("fault: \"meteor\" (expected: ");
    }

    @Test
    void acceptedLineThatMatchesNothingGetsARemark() throws Exception {
        Path finds = Files.writeString(folder.resolve("finds.txt"), """
                *: * at INCR of key count because it is an estimate
                *: * at INCR of key cuont because it is an estimate
                python other.py: lose-answer at INCR of key count because it is an estimate
                """);

        Result result = explore("INCR count", "retries", "--accepted", finds.toString());

        assertThat(result.output())
                .contains("cuont) matches no fault at any moment", "count) matches nothing here, because it names")
                .doesNotContain("Line 1 of");
        assertThat(result.status()).isZero();
    }
}
