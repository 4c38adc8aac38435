package io.embeddedcluster.internal.command;

import io.embeddedcluster.internal.engine.Note;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The end of the output of a command that has failed. The exit status does not say whether the application was wrong, or whether the error of a
 * fault has only reached the test's own call. So the words of the output decide, and in doubt the failure does not count.
 */
record CommandOutput(List<String> lines) {

    /** How the test tools of Node, Python, Java, Go, Rust, Ruby and .NET report a wrong value. */
    private static final Pattern ASSERTION = Pattern.compile(
            "Assertion(Failed)?Error|^E +assert |expect\\(received\\)|Not equal:|assertion.* failed|ExpectationNotMet|Assert\\.\\w+\\(?\\)? [Ff]ail");

    private static final Pattern TIMEOUT = Pattern.compile("(?i)timed? ?out|deadline");
    private static final Pattern ERROR =
            Pattern.compile("(?i)error|exception|panic|connection|refused|broken pipe|\\bEOF\\b");
    private static final int MOST_BYTES = 64 * 1024;
    private static final int SHOWN_LINES = 40;

    static CommandOutput read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(Math.max(0, Files.size(file) - MOST_BYTES));
            return new CommandOutput(new String(in.readNBytes(MOST_BYTES), StandardCharsets.UTF_8)
                    .replaceAll("\\e\\[[\\d;]*m", "")
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("npm "))
                    .toList());
        }
    }

    /**
     * Returns an {@code AssertionError} if the failure can be a bug of the application, and otherwise an {@code IOException}.
     *
     * @param hasStalled whether the application had long made no progress when the command ended
     */
    Throwable failure(int status, boolean hasStalled) {
        String ended = "the command ended with status " + status;
        Optional<String> wrong = first(ASSERTION).or(() -> first(TIMEOUT).filter(line -> hasStalled));
        Optional<String> error = first(ERROR).or(() -> first(TIMEOUT));
        Throwable failure = wrong.isEmpty() && error.isPresent()
                ? new IOException(ended + ": " + error.get())
                : new AssertionError(
                        wrong.or(this::last).map(line -> ended + ": " + line).orElse(ended));
        failure.addSuppressed(note());
        return failure;
    }

    Note note() {
        return new Note("The end of the output:\n"
                + String.join("\n", lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size())));
    }

    private Optional<String> first(Pattern words) {
        return lines.stream()
                .filter(line -> words.matcher(line).find())
                .map(String::strip)
                .findFirst();
    }

    private Optional<String> last() {
        return lines.stream().reduce((earlier, later) -> later).map(String::strip);
    }
}
