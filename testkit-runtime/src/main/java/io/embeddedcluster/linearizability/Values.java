package io.embeddedcluster.linearizability;

import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks and shows the values of a test. */
final class Values {

    private static final int MAX_SHOWN_CHARS = 100;

    private Values() {}

    /** Refuses a value that {@code equals} cannot compare. */
    static <V> V require(String name, @Nullable V value) {
        if (value == null || value.getClass().isArray()) {
            throw new IllegalArgumentException(name + ": " + (value == null ? "null" : "an array")
                    + " (expected: a value that equals() compares, such as a String)");
        }
        return value;
    }

    /** {@return the value in one short line} */
    static String show(@Nullable Object value) {
        if (value instanceof Optional<?> optional) {
            return optional.map(Values::show).orElse("nothing");
        }
        String text = String.valueOf(value).replace("\n", "\\n");
        String shown = text.length() > MAX_SHOWN_CHARS ? text.substring(0, MAX_SHOWN_CHARS) + "..." : text;
        return value instanceof String ? '"' + shown + '"' : shown;
    }

    /** {@return a call as in Java, without the arguments that are empty} */
    static String showCall(String method, Object... arguments) {
        return Stream.of(arguments)
                .filter(argument -> !argument.equals(Optional.empty()))
                .map(Values::show)
                .collect(Collectors.joining(", ", method + "(", ")"));
    }
}
