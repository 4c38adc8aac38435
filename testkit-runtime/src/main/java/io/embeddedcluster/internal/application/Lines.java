package io.embeddedcluster.internal.application;

import java.io.IOException;
import java.io.Reader;
import org.jspecify.annotations.Nullable;

/** Reads the lines in which other programs send commands. */
public final class Lines {

    /** The maximum length of a line, which is much longer than any command. */
    public static final int MOST_CHARS = 64 * 1024;

    /** Explains why a longer line is refused. */
    public static final String TOO_LONG = "a line of more than " + MOST_CHARS + " characters (expected: a command)";

    private Lines() {}

    /** {@return the next line, or null at the end of the input} Skips most of a line that is too long, to save memory. */
    public static @Nullable String read(Reader in) throws IOException {
        int next = in.read();
        if (next < 0) {
            return null;
        }
        StringBuilder line = new StringBuilder();
        for (; next >= 0 && next != '\n'; next = in.read()) {
            if (line.length() <= MOST_CHARS) {
                line.append((char) next);
            }
        }
        return line.toString();
    }
}
