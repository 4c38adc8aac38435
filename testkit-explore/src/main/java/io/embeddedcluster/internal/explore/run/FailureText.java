package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.internal.engine.Causes;
import io.embeddedcluster.internal.text.Shown;
import io.embeddedcluster.world.ClusterStateException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts a failure into words, without its secrets. */
public final class FailureText {
    private static final int MOST_CHARS = 300;

    /** If Awaitility's time runs out during an evaluation, the last failed assertion stands only in the text, after these words. */
    private static final Pattern LAMBDA_OF_WAIT =
            Pattern.compile("^\\S+: Assertion condition defined as a ([Ll]ambda expression in )?\\S+\\s+");

    /** An assertion about an exception or a future can have a stack trace in its message. Mockito lists the place of each call. */
    private static final Pattern FRAME = Pattern.compile("(?m)^(\\s+|-> )(at \\S+\\(.*\\)|\\.\\.\\. \\d+ more)$");

    private FailureText() {}

    /** {@return the message of a failed assertion or wait; for another exception, also its type} */
    public static String words(Throwable failure) {
        boolean speaksForItself = failure instanceof AssertionError
                || failure instanceof ClusterStateException
                || failure instanceof Dismissal;
        return Shown.output(speaksForItself ? String.valueOf(failure.getMessage()) : failure.toString())
                .strip();
    }

    /** {@return a failure in one line} A library for waits wraps the last failed assertion in a text that begins with the name of a lambda. */
    public static String consequence(Throwable exception) {
        Throwable told = !(exception instanceof AssertionError) && exception.getCause() instanceof AssertionError wrong
                ? wrong
                : exception;
        String assertion = LAMBDA_OF_WAIT.matcher(words(told)).replaceFirst("");
        boolean isAssertion = told instanceof AssertionError || !assertion.equals(words(told));
        String text = isAssertion ? assertion : words(told).lines().findFirst().orElse("");
        return shortened(
                FRAME.matcher(text).replaceAll("").replaceAll("\\s+", " ").strip());
    }

    /** {@return the whole text of a find, with its notes} */
    static String withNotes(AssertionError find) {
        return Stream.concat(
                        Stream.of(find.getMessage()),
                        Stream.of(find.getSuppressed())
                                .map(note -> "  Note   "
                                        + String.valueOf(note.getMessage()).replace("\n", "\n         ")))
                .collect(Collectors.joining("\n"));
    }

    /** {@return a line without its middle, if it is long} An assertion about a long list names the missing elements at its end. */
    public static String shortened(String line) {
        return line.length() > MOST_CHARS
                ? line.substring(0, MOST_CHARS / 2) + " … " + line.substring(line.length() - MOST_CHARS / 2)
                : line;
    }

    /** {@return the type and the first lines of a failure, in one line} */
    public static String beginning(Throwable failure) {
        return Shown.output(failure.toString())
                .strip()
                .lines()
                .limit(3)
                .map(String::strip)
                .collect(Collectors.joining(" "));
    }

    /** {@return the same for the first cause of a failure, because a framework wraps the failure of a setup in long texts} */
    public static String beginningOfCause(Throwable failure) {
        return beginning(Causes.of(failure).reduce(failure, (outer, cause) -> cause));
    }
}
