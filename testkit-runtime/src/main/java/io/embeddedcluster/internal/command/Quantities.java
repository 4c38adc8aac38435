package io.embeddedcluster.internal.command;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the numbers and times of commands. The message of an exception has the invalid text and the allowed values. */
public final class Quantities {

    private static final Pattern TIME = Pattern.compile("(\\d{1,9})([a-z]+)");
    private static final Duration LONGEST = Duration.ofDays(365);

    private Quantities() {}

    // Reference programs#arguments-of-commands: `<time>` | a number with its unit, such as `80ms` or `2s`
    /** Parses a time with its unit, such as {@code 500ms}. Zero is not allowed. */
    public static Duration time(String word) {
        Matcher time = TIME.matcher(word);
        if (time.matches()) {
            Duration duration = duration(Long.parseLong(time.group(1)), time.group(2));
            if (!duration.isZero() && duration.compareTo(LONGEST) <= 0) {
                return duration;
            }
        }
        throw new IllegalArgumentException(
                "time: " + word + " (expected: 1ms to 365d, with its unit, which is ms, s, m, h or d)");
    }

    /** {@return the duration, or zero if the unit is unknown} */
    private static Duration duration(long count, String unit) {
        return switch (unit) {
            case "ms" -> Duration.ofMillis(count);
            case "s" -> Duration.ofSeconds(count);
            case "m" -> Duration.ofMinutes(count);
            case "h" -> Duration.ofHours(count);
            case "d" -> Duration.ofDays(count);
            default -> Duration.ZERO;
        };
    }

    /** Parses a whole number with a minimum. */
    public static int count(String what, String word, int least) {
        return (int) whole(what, word, least, Integer.MAX_VALUE);
    }

    /** Parses a whole number in a range. */
    public static long whole(String what, String word, long least, long most) {
        try {
            long number = Long.parseLong(word);
            if (number >= least && number <= most) {
                return number;
            }
        } catch (NumberFormatException notWhole) {
            // the exception below says what is allowed
        }
        throw new IllegalArgumentException(what + ": " + word + " (expected: " + least + " to " + most + ")");
    }

    /** Parses a number. */
    public static double number(String what, String word) {
        try {
            return Double.parseDouble(word);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(what + ": " + word + " (expected: a number, as in 0.5)", e);
        }
    }
}
