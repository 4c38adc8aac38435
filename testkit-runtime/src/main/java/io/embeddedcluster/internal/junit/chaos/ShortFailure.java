package io.embeddedcluster.internal.junit.chaos;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.internal.engine.Causes;
import io.embeddedcluster.internal.engine.Note;
import io.embeddedcluster.internal.text.Shown;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.opentest4j.AssertionFailedError;

/** Shortens a failure for the console. The failure keeps the notes of the testkit, and keeps its type if it is short without most of its frames. */
final class ShortFailure {

    /** Maven prints a message twice. */
    private static final int MESSAGE_LINES = 8;

    private static final int MOST_LINES = 19;
    private static final int LINE_CHARACTERS = 1_000;
    private static final int MOST_FRAMES = 5;

    private ShortFailure() {}

    /** {@return the failure as the JDK prints it, without its secrets} */
    static String whole(Throwable failure) {
        StringWriter text = new StringWriter();
        failure.printStackTrace(new PrintWriter(text));
        return Shown.output(text.toString());
    }

    /** {@return the first line of a failure} */
    static String firstLine(Throwable failure) {
        return cut(linesOf(failure.toString()).stream().limit(2).collect(Collectors.joining(" ")));
    }

    /** {@return the same failure with fewer frames, or a new failure with the beginning and the end of its message} */
    static Throwable of(Throwable failure, Class<?> testClass) {
        Causes.of(failure).forEach(each -> each.setStackTrace(frames(each, testClass)));
        return fits(failure) ? Shown.failure(failure) : copyOf(failure);
    }

    private static boolean fits(Throwable failure) {
        List<String> printed = whole(failure).lines().toList();
        return failure.toString().lines().count() <= MESSAGE_LINES
                && printed.size() <= MOST_LINES
                && printed.stream().allMatch(line -> line.length() <= LINE_CHARACTERS);
    }

    private static Throwable copyOf(Throwable failure) {
        String message = message(failure);
        Throwable copy = failure instanceof CheckFailedError check
                ? new CheckFailedError(check.result(), message)
                // An IDE shows the difference between the two values.
                : failure instanceof AssertionFailedError own && own.isExpectedDefined() && own.isActualDefined()
                        ? new AssertionFailedError(message, own.getExpected(), own.getActual())
                        : new AssertionFailedError(message);
        Stream.of(failure.getSuppressed()).filter(Note.class::isInstance).forEach(copy::addSuppressed);
        copy.setStackTrace(failure.getStackTrace());
        return copy;
    }

    private static String message(Throwable failure) {
        String own = failure instanceof AssertionError ? String.valueOf(failure.getMessage()) : failure.toString();
        List<String> lines = new ArrayList<>(linesOf(own));
        Throwable root = Causes.of(failure).reduce((outer, inner) -> inner).orElseThrow();
        if (!own.contains(String.valueOf(root.getMessage()).strip())) {
            lines.add("Caused by: " + firstLine(root));
        }
        if (lines.size() > MESSAGE_LINES) {
            // An assertion names the expected values after the actual values.
            List<String> middle = lines.subList(MESSAGE_LINES - 3, lines.size() - 2);
            String gap = "... " + middle.size() + " more lines";
            middle.clear();
            middle.add(gap);
        }
        return lines.stream().map(ShortFailure::cut).collect(Collectors.joining("\n"));
    }

    private static List<String> linesOf(String text) {
        return Shown.output(text).lines().filter(line -> !line.isBlank()).toList();
    }

    private static String cut(String line) {
        return line.length() <= LINE_CHARACTERS ? line : line.substring(0, LINE_CHARACTERS - 4) + " ...";
    }

    /** {@return the first frames, and always the last frame of the test's class} */
    private static StackTraceElement[] frames(Throwable failure, Class<?> testClass) {
        List<StackTraceElement> all = List.of(failure.getStackTrace());
        int last = all.stream().map(StackTraceElement::getClassName).toList().lastIndexOf(testClass.getName());
        if (last < 0) {
            return all.stream().limit(MOST_FRAMES).toArray(StackTraceElement[]::new);
        }
        List<StackTraceElement> upToTest = all.subList(0, last + 1);
        return upToTest.size() <= MOST_FRAMES
                ? upToTest.toArray(StackTraceElement[]::new)
                : Stream.concat(Stream.of(all.get(0)), upToTest.stream().skip(upToTest.size() - MOST_FRAMES + 1L))
                        .toArray(StackTraceElement[]::new);
    }
}
