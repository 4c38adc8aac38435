package io.embeddedcluster.internal.junit;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.function.BooleanSupplier;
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
        if (test.getConfigurationParameter(SecondJunit.PARALLEL, Boolean::valueOf)
                .orElse(false)) {
            boolean unusedHasFailed = run.getAsBoolean();
            return;
        }
        QuietConsole out = new QuietConsole(System.out);
        QuietConsole err = new QuietConsole(System.err);
        System.setOut(new PrintStream(out, true));
        System.setErr(new PrintStream(err, true));
        boolean hasFailed = true;
        try {
            hasFailed = run.getAsBoolean();
        } finally {
            System.setOut(out.release(hasFailed));
            System.setErr(err.release(hasFailed));
        }
    }

    /** A logger can keep this stream for ever, so it passes later output on. */
    private synchronized PrintStream release(boolean prints) {
        isHolding = false;
        if (prints) {
            console.print(held);
        }
        held.reset();
        return console;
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
