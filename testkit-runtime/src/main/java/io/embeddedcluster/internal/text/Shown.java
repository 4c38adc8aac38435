package io.embeddedcluster.internal.text;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Prepares a text that leaves the testkit. The result has no {@link Secrets}, and neither a terminal nor a CI server finds a command in it: a question
 * mark replaces each control character, and the first sign of each command. A second call changes nothing.
 *
 * @spec https://docs.github.com/en/actions/reference/workflows-and-actions/workflow-commands
 */
public final class Shown {

    /** Control characters, the further line breaks of Unicode, and the marks that turn the direction of writing. */
    private static final String CONTROLS = "\\p{Cc}\\u2028-\\u202e\\u2066-\\u2069";

    // Reference reports#names: The testkit prints `?` for each control character, and for the first character of a
    // command such as `::error::` or `##[error]`.
    /** GitHub obeys {@code ::error} at the start of a line. GitHub, Azure and TeamCity obey {@code ##[}, {@code ##vso[} and {@code ##teamcity[} anywhere. */
    private static final String COMMANDS =
            "(?<![\\w:\\[\\])>]):(?=:[A-Za-z])|#(?=#(?:vso|teamcity)?\\[(?!bytes]|hidden]|\\.\\.\\.]))";

    private static final Pattern IN_LINE = Pattern.compile("[" + CONTROLS + "]|" + COMMANDS);
    private static final Pattern IN_LINES = Pattern.compile("(?!\\t|\\r?\\n)[" + CONTROLS + "]|" + COMMANDS);
    private static final Pattern IN_LITERAL = Pattern.compile("[\"\\\\]|" + IN_LINE.pattern());
    private static final Pattern SPECIAL_IN_SHELL = Pattern.compile("[$`!\"\\\\]");
    private static final Pattern COLOR = Pattern.compile("\\e\\[[\\d;]*m");

    private Shown() {}

    /** {@return sentences of the testkit, with their line breaks} */
    public static String text(String text) {
        return withoutCommands(IN_LINES, Secrets.hideInSentences(text));
    }

    /** {@return a sentence of the testkit on one line, whatever the names in it are} */
    public static String line(String line) {
        return withoutCommands(IN_LINE, Secrets.hideInSentences(line));
    }

    /** {@return a key or a value of a client, on one line} */
    public static String value(String value) {
        return withoutCommands(IN_LINE, Secrets.hide(value));
    }

    // Reference reports#secrets: The testkit also hides secrets in the log and the exceptions of your application,
    // whenever it copies these texts into a report or a file.
    /** {@return the log or the failure of an application, with its line breaks, and without its colors} */
    public static String output(String output) {
        return withoutCommands(IN_LINES, Secrets.hide(COLOR.matcher(output).replaceAll("")));
    }

    /** Each request passes this class, and most texts need no pattern. */
    private static String withoutCommands(Pattern unwanted, String text) {
        boolean isPlain = !text.contains("::")
                && !text.contains("##")
                && text.chars().allMatch(sign -> sign >= ' ' && sign <= '~');
        return isPlain ? text : unwanted.matcher(text).replaceAll("?");
    }

    // Reference reports#names: A bug report suggests Java code that repeats the fault, and a line for [the file of
    // accepted bugs](../explore-results.md#accept-a-bug). Both work as printed, even if the testkit has replaced a part
    // of a name with `?` or `[hidden]`.
    /** {@return a literal of Java with exactly this text} It has escapes instead of question marks, and hides nothing. */
    public static String literal(String text) {
        return '"'
                + IN_LITERAL
                        .matcher(text)
                        .replaceAll(found ->
                                Matcher.quoteReplacement(escape(found.group().charAt(0))))
                + '"';
    }

    /** {@return a text as one argument of a command line} Only single quotes keep a shell from running {@code $(…)}, but cmd of Windows needs double quotes. */
    public static String argument(String text) {
        return SPECIAL_IN_SHELL.matcher(text).find() ? "'" + text.replace("'", "'\\''") + "'" : '"' + text + '"';
    }

    /** {@return an answer for a program, with the escapes of JSON instead of question marks} It hides nothing, because the program has asked for this data. */
    public static String answer(String line) {
        return IN_LINE.matcher(line)
                .replaceAll(found ->
                        Matcher.quoteReplacement(unicodeEscape(found.group().charAt(0))));
    }

    /** The compiler would read the Unicode escape of a line feed as the end of the line. */
    private static String escape(char sign) {
        return sign == '"' || sign == '\\'
                ? "\\" + sign
                : sign <= 0xff ? String.format(Locale.ROOT, "\\%03o", (int) sign) : unicodeEscape(sign);
    }

    private static String unicodeEscape(char sign) {
        return String.format(Locale.ROOT, "\\u%04x", (int) sign);
    }

    /** {@return the same failure if all its messages are fit to be shown; otherwise a copy that prints them as {@link #output}} */
    public static Throwable failure(Throwable failure) {
        return isFit(failure, identities()) ? failure : new Copy(failure, identities());
    }

    private static boolean isFit(Throwable failure, Set<Throwable> seen) {
        return !seen.add(failure)
                || (output(failure.toString()).equals(failure.toString())
                        && Stream.concat(Stream.ofNullable(failure.getCause()), Stream.of(failure.getSuppressed()))
                                .allMatch(part -> isFit(part, seen)));
    }

    private static Set<Throwable> identities() {
        return Collections.newSetFromMap(new IdentityHashMap<>());
    }

    /** The message of an exception cannot change, so a copy prints the type and the stack of the original. */
    private static final class Copy extends AssertionError {

        private static final long serialVersionUID = 1L;

        private final String firstLines;

        Copy(Throwable original, Set<Throwable> seen) {
            super(output(String.valueOf(original.getMessage())));
            firstLines = output(original.toString());
            setStackTrace(original.getStackTrace());
            seen.add(original);
            Stream.ofNullable(original.getCause()).filter(seen::add).forEach(cause -> initCause(new Copy(cause, seen)));
            Stream.of(original.getSuppressed()).filter(seen::add).forEach(part -> addSuppressed(new Copy(part, seen)));
        }

        @Override
        @SuppressWarnings("OverrideThrowableToString") // the name of this class would hide the type of the original
        public String toString() {
            return firstLines;
        }
    }
}
