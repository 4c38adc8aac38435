package io.embeddedcluster.internal.explore.record;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Isolated("replaces the standard output")
class FirstWarningTest {

    private final PrintStream console = System.out;
    private final AtomicBoolean hasHadFault = new AtomicBoolean(true);
    private final FirstWarning warning;

    FirstWarningTest() {
        System.setOut(new ConsoleTap(OutputStream.nullOutputStream()));
        warning = FirstWarning.begin(FirstWarningTest.class.getName()::equals, hasHadFault::get);
    }

    @AfterEach
    void restoreConsole() {
        warning.close();
        System.setOut(console);
    }

    /** No class of the project is on the stack of this thread. */
    private static void printAsLibrary(String line) {
        CompletableFuture.completedFuture(line)
                .thenAcceptAsync(System.out::println)
                .join();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2027-01-04T10:00:00Z  WARN 17 --- [shop] [ntainer#0-0-C-1] shop.Shipping     : cannot ship - skipped",
                "10:00:00.000 [main] WARN shop.Shipping -- cannot ship - skipped",
                "[main] \u001B[33mWARN\u001B[0m shop.Shipping - cannot ship - skipped"
            })
    void usualLayoutsGiveTheirMessage(String line) {
        System.out.println(line);

        assertThat(warning.text(false)).hasValue("WARN FirstWarningTest: cannot ship - skipped");
    }

    @Test
    void firstWarningAfterTheFaultComesWithTheFirstCauseOfItsException() {
        hasHadFault.set(false);
        System.out.println("WARN shop.Shipping - before");
        hasHadFault.set(true);
        System.out.println("INFO shop.Shipping - an ERROR in a text");
        System.out.println("ERROR shop.Shipping - gave up");
        new IllegalStateException("outer", new IOException("reset")).printStackTrace(System.out);
        System.out.println("ERROR shop.Shipping - later");
        new IllegalStateException("later").printStackTrace(System.out);

        assertThat(warning.text(false)).hasValue("ERROR FirstWarningTest: gave up (IOException: reset)");
    }

    @Test
    void lineOfALibraryCountsUntilTheProjectHasALine() {
        printAsLibrary("WARN client - disconnected");
        assertThat(warning.text(false)).get().asString().endsWith("disconnected");
        assertThat(warning.text(true)).as("after a kill").isEmpty();

        printAsLibrary("ERROR container - retries exhausted");
        assertThat(warning.text(false)).get().asString().endsWith("retries exhausted");

        System.out.println("WARN shop.Shipping - skipped");
        assertThat(warning.text(true)).get().asString().endsWith("skipped");
    }
}
