package io.embeddedcluster.internal.explore.record;

import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A console whose lines a run can read. Each logging library can print to the console, so the testkit needs to know none of them.
 *
 * <p>Threading: any thread can print, and the reader gets each line on this thread.
 */
public final class ConsoleTap extends PrintStream {

    private static final int MOST_LINE_BYTES = 4_096;

    private final Lines lines;

    /** Passes all output on to a stream. */
    public ConsoleTap(OutputStream console) {
        this(new Lines(console));
    }

    private ConsoleTap(Lines lines) {
        super(lines, true);
        this.lines = lines;
    }

    /**
     * Gives the further lines of the standard streams to a reader, if these streams are taps.
     *
     * @return ends this
     */
    static Runnable read(Consumer<String> reader) {
        List<Lines> all = Stream.of(System.out, System.err)
                .filter(ConsoleTap.class::isInstance)
                .map(tap -> ((ConsoleTap) tap).lines)
                .toList();
        all.forEach(lines -> lines.reader = reader);
        return () -> all.forEach(lines -> lines.reader = null);
    }

    /** The lock of the print stream guards the line. */
    private static final class Lines extends FilterOutputStream {

        private final ByteArrayOutputStream line = new ByteArrayOutputStream();
        private volatile @Nullable Consumer<String> reader;

        Lines(OutputStream console) {
            super(console);
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            out.write(bytes, offset, length);
            Consumer<String> present = reader;
            for (int index = offset; present != null && index < offset + length; index++) {
                if (bytes[index] == '\n') {
                    present.accept(line.toString(Charset.defaultCharset()).stripTrailing());
                    line.reset();
                } else if (line.size() < MOST_LINE_BYTES) {
                    line.write(bytes[index]);
                }
            }
        }
    }
}
