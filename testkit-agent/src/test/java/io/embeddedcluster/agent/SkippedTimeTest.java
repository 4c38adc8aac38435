package io.embeddedcluster.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jacoco.agent.rt.RT;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.mockito.Mockito;

/** Runs each {@link Scenario} in a second JVM, which has the agent behind the agents of JaCoCo and Mockito. */
@Tag("versions")
@Tag("programs")
class SkippedTimeTest {

    static final String ECHO_PORT = "echo.port";

    private static ServerSocket echo;
    private static Process jvm;

    @BeforeAll
    static void start() throws IOException, URISyntaxException {
        echo = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Scenario.inThread(SkippedTimeTest::answerLate);
        Path agent = Path.of("target", "bundle", "testkit-agent.jar");
        jvm = new ProcessBuilder(
                        Limit.java(),
                        "-javaagent:" + jarOf(RT.class) + "=output=none,includes=io.embeddedcluster.agent.*",
                        "-javaagent:" + jarOf(Mockito.class),
                        "-Xbootclasspath/a:" + agent,
                        "-javaagent:" + agent,
                        "-XX:+UnlockDiagnosticVMOptions",
                        "-XX:+BytecodeVerificationLocal",
                        "-Djdk.attach.allowAttachSelf=true",
                        "-D" + ECHO_PORT + "=" + echo.getLocalPort(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Scenario.class.getName())
                .redirectError(Path.of("target", "scenarios.log").toFile())
                .start();
    }

    private static Path jarOf(Class<?> type) throws URISyntaxException {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    private static int answerLate() throws IOException {
        try (Socket client = echo.accept()) {
            int question = client.getInputStream().read();
            LockSupport.parkNanos(100_000_000);
            client.getOutputStream().write(question);
            return client.getInputStream().read();
        }
    }

    @AfterAll
    static void stop() throws IOException {
        jvm.destroyForcibly();
        echo.close();
    }

    private static void assertPasses(String scenario) throws IOException {
        jvm.getOutputStream().write((scenario + "\n").getBytes(StandardCharsets.UTF_8));
        jvm.getOutputStream().flush();
        CompletableFuture<String> answer = new CompletableFuture<>();
        Scenario.inThread(
                () -> answer.complete(jvm.inputReader(StandardCharsets.UTF_8).readLine()));
        // After a scenario that hangs, the later scenarios fail at once.
        answer.orTimeout(30, TimeUnit.SECONDS)
                .exceptionally(hang -> jvm.destroyForcibly().toString());
        assertThat(answer.join()).isEqualTo("ok");
    }

    @ParameterizedTest
    @EnumSource
    void idleHourIsSkipped(LongWait wait) throws IOException {
        assertPasses(wait.name());
    }

    /** The JVM does not name a virtual thread that owns a monitor, so the agent does not skip such a wait. */
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "MONITOR_OF_A_SLEEPER")
    void idleHourOfAVirtualThreadIsSkipped(LongWait wait) throws IOException {
        assertPasses(wait + Scenario.VIRTUAL);
    }

    @ParameterizedTest
    @EnumSource
    void clockStandsWhileAThreadWakesUp(HandOver way) throws IOException {
        assertPasses(way.name());
    }

    @ParameterizedTest
    @EnumSource
    void clockStandsWhileAVirtualThreadWakesUp(HandOver way) throws IOException {
        assertPasses(way + Scenario.VIRTUAL);
    }

    @ParameterizedTest
    @EnumSource
    void clockInventsNothing(Limit limit) throws IOException {
        assertPasses(limit.name());
    }
}
