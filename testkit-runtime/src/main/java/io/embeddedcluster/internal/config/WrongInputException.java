package io.embeddedcluster.internal.config;

import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A script, a file or a value of the user has an error that a real server would have too. It is no limit of the testkit, so no setting gets around it.
 * The drop-in gives no advice for it, and skips no test. It takes each other {@link IllegalArgumentException} for a limit of the testkit.
 */
public final class WrongInputException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    /** Creates the exception. */
    public WrongInputException(String message) {
        super(message);
    }

    /** Creates the exception with the error of a server or a parser. */
    public WrongInputException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** {@return whether a failure or one of its causes is such an error} */
    public static boolean isBehind(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(WrongInputException.class::isInstance);
    }

    /**
     * Returns the number in the value of a setting.
     *
     * @throws WrongInputException if the value is no whole number
     */
    public static int number(String name, String value) {
        try {
            return Integer.parseInt(value.strip());
        } catch (NumberFormatException e) {
            throw new WrongInputException(name + ": \"" + value + "\" (expected: a whole number)", e);
        }
    }
}
