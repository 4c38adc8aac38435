package io.embeddedcluster.internal.explore.junit;

import io.embeddedcluster.internal.explore.record.ConsoleTap;
import io.embeddedcluster.internal.explore.run.Run;
import io.embeddedcluster.internal.junit.FailureFile;
import io.embeddedcluster.internal.junit.TestAnnotations;
import io.embeddedcluster.internal.text.Shown;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Holds back what a run prints in the test's own JVM, until the run is known to have failed. Threading: any thread can print. */
final class QuietConsole extends OutputStream {

    /** If a run prints more, only the last part is kept. */
    private static final int MOST_BYTES = 1 << 20;

    private final PrintStream console;
    private final ByteArrayOutputStream held = new ByteArrayOutputStream();
    private boolean isHolding = true;

    private QuietConsole(PrintStream console) {
        this.console = console;
    }

    /**
     * Executes a run. If JUnit runs tests in parallel, the output is not held back, because it can belong to another test.
     *
     * @param run returns whether it has failed
     */
    static void unlessFailed(ExtensionContext test, BooleanSupplier run) {
        hold(test, run, Shown::output);
    }

    /** As above, but the output of a find goes into a file. */
    static void unlessFailed(ExtensionContext test, Run run, BooleanSupplier execution) {
        hold(
                test,
                execution,
                output -> run.outcome().isReported()
                        ? FailureFile.writeOutput(test, run.name(), output)
                        : Shown.output(output));
    }

    // Reference reports#a-bug-on-the-console: An exploration hides the console output of your application. It shows the
    // output only if JUnit runs tests in parallel, or if the test fails without a bug report, for example before the
    // first fault.
    private static void hold(ExtensionContext test, BooleanSupplier run, UnaryOperator<String> forConsole) {
        if (TestAnnotations.allowsParallelTests(test)) {
            boolean unusedHasFailed = run.getAsBoolean();
            return;
        }
        QuietConsole out = new QuietConsole(System.out);
        QuietConsole err = new QuietConsole(System.err);
        System.setOut(new ConsoleTap(out));
        System.setErr(new ConsoleTap(err));
        boolean hasFailed = true;
        try {
            hasFailed = run.getAsBoolean();
        } finally {
            String output = out.release() + err.release();
            System.setOut(out.console);
            System.setErr(err.console);
            if (hasFailed) {
                out.console.print(forConsole.apply(output));
            }
        }
    }

    /** A logger can keep this stream for ever, so it passes later output on. */
    private synchronized String release() {
        isHolding = false;
        String output = held.toString(Charset.defaultCharset());
        held.reset();
        return output;
    }

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        if (!isHolding) {
            console.write(bytes, offset, length);
            return;
        }
        if (held.size() > MOST_BYTES) {
            byte[] earlier = held.toByteArray();
            held.reset();
            held.write(earlier, earlier.length - MOST_BYTES / 2, MOST_BYTES / 2);
        }
        held.write(bytes, offset, length);
    }
}
