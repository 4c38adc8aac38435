package io.embeddedcluster.internal.application;

import io.embeddedcluster.internal.text.Shown;
import java.io.IOException;
import java.io.Reader;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the lines in which other programs send commands. */
public final class Lines {

    /** The maximum length of a line, which is much longer than any command. */
    private static final int MOST_CHARS = 64 * 1024;

    /** An answer begins with this word if the command has failed. */
    public static final String ERROR = "error ";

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

    /** {@return the answer that refuses a line from {@link #read}; empty unless the line is too long} */
    public static Optional<String> refusal(String line) {
        return line.length() > MOST_CHARS
                ? Optional.of(error("a line of more than " + MOST_CHARS + " characters (expected: a command)"))
                : Optional.empty();
    }

    /** {@return the answer to a command that has failed, with the first line of the reason} */
    public static String error(String reason) {
        return ERROR + Shown.line(reason.strip().lines().findFirst().orElse(""));
    }
}
