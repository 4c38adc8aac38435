package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.concurrent.atomic.AtomicInteger;

/** How many lines a start and a close write to the log at the level {@code INFO}. */
final class LogLines implements Measurement {

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        AtomicInteger lines = new AtomicInteger();
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "info");
        PrintStream output = System.err;
        System.setErr(new PrintStream(new LineCounter(lines), true));
        peer.start().close();
        System.setErr(output);
        figures.add("lines in the log", Unit.COUNT, lines.get());
    }

    private static final class LineCounter extends OutputStream {

        private final AtomicInteger lines;

        LineCounter(AtomicInteger lines) {
            this.lines = lines;
        }

        @Override
        public void write(int character) {
            if (character == '\n') {
                lines.incrementAndGet();
            }
        }
    }
}
