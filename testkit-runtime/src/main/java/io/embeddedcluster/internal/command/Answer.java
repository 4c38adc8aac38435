package io.embeddedcluster.internal.command;

import io.embeddedcluster.internal.application.Lines;
import io.embeddedcluster.internal.text.Shown;
import java.util.function.Supplier;

/**
 * The answer to a command.
 *
 * @param line one line that begins with {@code ok} or {@code error}
 * @param isLast whether the program ends after this answer
 */
public record Answer(String line, boolean isLast) {

    /** {@return the result of an action; an exception becomes an error answer, so that a failed command does not end the cluster} */
    static Answer of(Supplier<String> action) {
        try {
            return ok(action.get());
        } catch (IllegalArgumentException | IllegalStateException | UnsupportedOperationException | AssertionError e) {
            return error(OneLine.of(e));
        } catch (RuntimeException e) {
            return error(isOurs(e) ? OneLine.of(e) : e.toString());
        }
    }

    /** The messages of our own exceptions are clear without the type. */
    private static boolean isOurs(RuntimeException e) {
        return e.getClass().getName().startsWith("io.embeddedcluster.");
    }

    // Reference programs#commands: The answers are UTF-8, with forward slashes in paths, and with control characters
    // escaped as in JSON. The program [hides secrets](reports.md#secrets) such as passwords in errors, and in the
    // answers to `journal` and `findings`.
    private static Answer ok(String text) {
        return new Answer(text.isEmpty() ? "ok" : "ok " + Shown.answer(OneLine.of(text)), false);
    }

    static Answer error(String text) {
        return new Answer(Lines.error(text), false);
    }

    boolean isError() {
        return line.startsWith(Lines.ERROR);
    }

    Answer last() {
        return new Answer(line, true);
    }
}
