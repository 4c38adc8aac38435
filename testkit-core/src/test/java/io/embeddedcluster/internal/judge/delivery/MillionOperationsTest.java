package io.embeddedcluster.internal.judge.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.internal.effect.Guarantee;
import io.embeddedcluster.internal.engine.process.ChildProcesses;
import io.embeddedcluster.internal.judge.operation.OffsetRead;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks a million operations in a JVM with a heap of 512 MB, and prints how long the checks took. */
@Tag("seeds")
class MillionOperationsTest {

    /** Each order is sent, fetched, shipped and committed. */
    private static final int ORDERS = 250_000;

    @Test
    void aMillionOperationsFitIntoTheHeap(@TempDir Path directory) throws Exception {
        Path output = directory.resolve("output");
        Process jvm = new ProcessBuilder(
                        ChildProcesses.java(),
                        "-Xmx512m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        getClass().getName())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(jvm.waitFor(3, TimeUnit.MINUTES)).as("the JVM has ended").isTrue();
        } finally {
            jvm.destroyForcibly();
        }

        System.out.println(Files.readString(output));
        assertThat(output).content().contains("delivery: [lost-write]", "effects: [missing-effect]");
    }

    public static void main(String[] arguments) {
        Past past = new Past().takeOver("a", 1, OffsetRead.NONE);
        for (int i = 0; i < ORDERS; i++) {
            past.write(Past.idempotent("order " + i, i))
                    .fetch("a", i, i + 1)
                    .ship("order " + i)
                    .commit("a", i + 1);
        }
        past.write(Past.idempotent("the lost order", ORDERS)).elect(ORDERS);
        print("delivery", past::findings);
        print("effects", () -> past.findings(Guarantee.EXACTLY_ONCE));
        past.close();
    }

    private static void print(String what, Supplier<List<Finding>> check) {
        long begin = System.nanoTime();
        List<String> names = check.get().stream().map(Finding::name).toList();
        System.out.println(
                what + ": " + names + " in " + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin) + " ms");
    }
}
