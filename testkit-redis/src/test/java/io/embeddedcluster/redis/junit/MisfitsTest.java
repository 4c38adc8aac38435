package io.embeddedcluster.redis.junit;

import static io.embeddedcluster.redis.junit.Explorations.ONLY_WARN;
import static io.embeddedcluster.redis.junit.Explorations.counts;
import static io.embeddedcluster.redis.junit.Explorations.run;
import static io.embeddedcluster.redis.junit.Explorations.summary;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.jvm.ChildJvm;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.world.junit.ExploreTest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** On a JDK or with a library that the testkit does not know, an exploration says what it lacks, and still finds the bug. */
@Tag("explores")
@Tag("comparison")
@Timeout(300)
class MisfitsTest {

    private static final String ONE_WORKER = "embeddedcluster.explore.workers=1";
    private static final String EACH_SERVER = "-Dembeddedcluster.explore.outside=*";
    private static final String VERDICT = " s: 1 passed, 1 with a bug, 0 not judged, 0 not tried";
    private static final String WITHOUT_AGENT =
            "The testkit sees only the calls in which the test's own thread waits, because ";
    private static final String JAVA =
            "Java " + Runtime.version().feature() + " (expected: a newer testkit, or an older JDK).";

    @TempDir
    private Path folder;

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class CounterTestCase {
        @ExploreTest(except = {"GET", "close", "late", "outage", "restart", "loading", "then"})
        void test(RedisCluster redis) {
            counts(redis);
        }
    }

    @Test
    void summaryNamesAHookWhoseClassHasMoved() {
        Thread thread = Thread.currentThread();
        ClassLoader usual = thread.getContextClassLoader();
        thread.setContextClassLoader(new ClassLoader(usual) {
            @Override
            protected Class<?> loadClass(String name, boolean resolves) throws ClassNotFoundException {
                if (name.equals("io.lettuce.core.RedisChannelHandler")) {
                    throw new ClassNotFoundException(name);
                }
                return super.loadClass(name, resolves);
            }
        });
        try {
            assertThat(summary(run(CounterTestCase.class, ONE_WORKER, ONLY_WARN)))
                    .contains(VERDICT, "The hook in io.lettuce.core.RedisChannelHandler.dispatch does not fit ")
                    .containsOnlyOnce("does not fit");
        } finally {
            thread.setContextClassLoader(usual);
        }
    }

    @Test
    void jdkWithoutTheMethodOfAHookGetsWorkersInRealTime() throws IOException, InterruptedException {
        String name = "sun/nio/ch/UnixDomainSockets.class";
        try (InputStream file = ClassLoader.getSystemResourceAsStream(name)) {
            writeChanged(name, file, "\0\7connect", "\0\7renamed");
        }

        assertThat(outputOfBuild("--patch-module=java.base=" + folder))
                .contains(VERDICT, "in one worker, in real time")
                .contains("The workers cannot skip idle time, because the agent's hook in"
                        + " sun.nio.ch.UnixDomainSockets.connect does not fit " + JAVA);
    }

    @Test
    void jdkWithUnknownClassFilesGetsOneLineAndNoWorkers() throws IOException, InterruptedException {
        String name = "io/embeddedcluster/internal/agent/asm/ClassReader.class";
        try (ZipInputStream agent =
                new ZipInputStream(Objects.requireNonNull(ChildJvm.class.getResourceAsStream("testkit-agent.jar")))) {
            while (!agent.getNextEntry().getName().equals(name)) {
                agent.closeEntry();
            }
            // ASM reads the version at offset 6, and compares it with its newest version. This becomes Java 16.
            writeChanged(name, agent, "(?s)(\\x10\\x06\\x60\\xb6.{2,5}\\x10).", "$1" + (char) 60);
        }

        assertThat(outputOfBuild("-Xbootclasspath/a:" + folder, EACH_SERVER))
                .contains(VERDICT)
                .containsOnlyOnce("The cases run one at a time, in real time, because the testkit's agent cannot read"
                        + " the classes of " + JAVA)
                .doesNotContain("FATAL", "IllegalArgumentException", "The last output of the worker");
    }

    @Test
    void jvmThatRefusesTheAgentRepeatsOnlyIfEachServerIsAllowed() throws IOException, InterruptedException {
        assertThat(outputOfBuild("-XX:+DisableAttachMechanism", "-D" + Explorations.WITHOUT_WORKERS))
                .contains("FAILED test(RedisCluster): only the testkit's agent can keep the repeats away", EACH_SERVER);
        assertThat(outputOfBuild("-XX:+DisableAttachMechanism", "-D" + Explorations.WITHOUT_WORKERS, EACH_SERVER))
                .contains(VERDICT)
                .containsOnlyOnce(WITHOUT_AGENT + "the JVM has the option -XX:+DisableAttachMechanism.");
    }

    @Test
    void parallelTestsHideTheirCallsAndOtherTestsGetNoRemark() {
        assertThat(summary(run(
                        CounterTestCase.class,
                        Explorations.WITHOUT_WORKERS,
                        ONLY_WARN,
                        "junit.jupiter.execution.parallel.enabled=true")))
                .contains(VERDICT, WITHOUT_AGENT + "JUnit runs tests in parallel in this JVM.");
        assertThat(summary(run(CounterTestCase.class, Explorations.WITHOUT_WORKERS, ONLY_WARN)))
                .contains(VERDICT)
                .doesNotContain(WITHOUT_AGENT);
    }

    /** Each byte of the class file is one character for the expression. */
    private void writeChanged(String name, InputStream file, String expression, String replacement) throws IOException {
        String bytes = new String(file.readAllBytes(), StandardCharsets.ISO_8859_1);
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(
                folder.resolve(name), bytes.replaceFirst(expression, replacement), StandardCharsets.ISO_8859_1);
    }

    private String outputOfBuild(String... options) throws IOException, InterruptedException {
        return ChildBuild.of(
                        folder,
                        CounterTestCase.class,
                        Stream.concat(Stream.of("-D" + ONE_WORKER, "-D" + ONLY_WARN), Stream.of(options))
                                .toArray(String[]::new))
                .output();
    }
}
