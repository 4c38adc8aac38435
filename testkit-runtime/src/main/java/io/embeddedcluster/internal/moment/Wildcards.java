package io.embeddedcluster.internal.moment;

import com.google.re2j.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares names with the texts of users, in which {@code #} also stands for a short number. It uses RE2/J, because the JDK's matcher needs
 * exponential time for many wildcards.
 */
public final class Wildcards {

    private Wildcards() {}

    /** {@return whether the whole name fits a text, in which {@code *} stands for any text} */
    public static boolean matches(String name, String withStars) {
        return Pattern.matches(
                Stream.of(withStars.split("\\*+", -1))
                        .map(Wildcards::expression)
                        .collect(Collectors.joining(".*")),
                name);
    }

    /** {@return whether a part of the name fits a text, in which {@code *} is an ordinary character} */
    static boolean occursIn(String name, String part) {
        return Pattern.compile(expression(part)).matcher(name).find();
    }

    private static String expression(String text) {
        return Stream.of(text.split("#", -1))
                .map(Pattern::quote)
                .collect(Collectors.joining("(?:#|" + MomentNames.SHORT_NUMBER + ")"));
    }
}
