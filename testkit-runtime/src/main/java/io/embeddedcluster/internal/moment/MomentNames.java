package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.text.Secrets;
import io.embeddedcluster.internal.text.Shown;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Writes keys and client ids so that they can stand in Java code and in a command line. */
public final class MomentNames {

    /** The parts of a name that differ between two runs: UUIDs, hash codes, long hexadecimal numbers, and decimal numbers. */
    private static final Pattern GENERATED = Pattern.compile(
            "\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}|(?<=[#@])\\p{XDigit}{4,8}\\b|(?=\\p{XDigit}*\\d)\\p{XDigit}{8,}|\\d+");

    /** A decoder leaves the replacement character for bytes that are no UTF-8. */
    private static final Pattern BINARY = Pattern.compile("[\\p{Cntrl}\\x{FFFD}]+");

    static final String SHORT_NUMBER = "\\d{1,7}";

    static final String BY_CLIENT = " by client ";
    private static final String IN = " in ";
    private static final Pattern METHOD = Pattern.compile(IN + "(\\p{javaJavaIdentifierPart}+\\.[^ .]+)$");
    private static final String BYTES = "[bytes]";
    private static final String CUT = "[...]";
    private static final int MOST_CHARS = 80;

    /** An exploration asks for the {@link #general} name of each request about ten times, on the event loop of the server. */
    private static final Map<String, String> GENERAL_NAMES = new ConcurrentHashMap<>();

    private static final int MOST_REMEMBERED_NAMES = 1_000;
    private static final int MOST_REMEMBERED_CHARS = 300;

    private MomentNames() {}

    // Reference faults-by-name#names-of-moments: a UUID or a hash code | topic `test-5f3a9c1e` | `test-#`
    // Reference faults-by-name#names-of-moments: in a topic, a number of several digits | topic `test-4711` | `test-#`
    /** {@return a name without the parts that differ between two runs} Such a part can also be binary, as the length of a serialized key is. */
    static String general(String name) {
        if (name.length() > MOST_REMEMBERED_CHARS) {
            return withoutGeneratedParts(name);
        }
        if (GENERAL_NAMES.size() >= MOST_REMEMBERED_NAMES) {
            GENERAL_NAMES.clear();
        }
        return GENERAL_NAMES.computeIfAbsent(name, MomentNames::withoutGeneratedParts);
    }

    private static String withoutGeneratedParts(String name) {
        return quotable(GENERATED.matcher(Secrets.hide(name)).replaceAll("#"));
    }

    // Reference faults-by-name#names-of-moments: in a topic, a single digit that is the same in each run | topic
    // `orders-1` | `orders-1`, unchanged
    // Reference faults-by-name#names-of-moments: in a key or znode, each number that is not inside a word | key `e2e:7`
    // | `e2e:#`
    // Reference faults-by-name#names-of-moments: Your test can have two topics that differ only in a number, such as
    // `retry-1000` and `retry-2000`. The testkit does not replace these numbers by `#`, provided that each run uses the
    // same two names.
    /**
     * Returns a {@link #general} name that keeps its short numbers.
     *
     * @param isData whether only numbers inside of a word stay, because the keys of all orders are one moment
     */
    static String exact(String whole, boolean isData) {
        String name = Secrets.hide(whole);
        String kept = GENERATED.matcher(name).replaceAll(part -> {
            boolean isInWord = part.end() < name.length() && Character.isLetter(name.charAt(part.end()));
            return part.group().matches(SHORT_NUMBER) && (isInWord || !isData) ? part.group() : "#";
        });
        return kept.length() > MOST_CHARS ? general(name) : quotable(kept);
    }

    /** {@return a text whose client has no digit in its id} Stored files and printed code can have this form, as in {@code consumer-e#e}. */
    public static String withMaskedClient(String text) {
        int client = text.indexOf(BY_CLIENT);
        return client < 0
                ? text
                : text.substring(0, client) + text.substring(client).replaceAll("\\d+", "#");
    }

    /** {@return the name of the calls of a moment that one method of the application makes} */
    public static String inMethod(String moment, String method) {
        return moment + IN + method;
    }

    /** {@return the method at the end of a text, as {@link #inMethod} has added it} */
    public static Optional<String> methodOf(String text) {
        return METHOD.matcher(text).results().findFirst().map(found -> found.group(1));
    }

    /** {@return a text that stands for the calls of all methods} */
    public static String withoutMethod(String text) {
        return METHOD.matcher(text).replaceFirst("");
    }

    private static String quotable(String name) {
        return readable(name).replace('"', '?').replace('\\', '?');
    }

    // Reference faults-by-name#names-of-moments: binary data | a serialized key | `[bytes]`
    // Reference faults-by-name#names-of-moments: the text after the first 80 characters | a long key | `[...]`
    /** {@return a name with a mark for its secrets, for its binary parts, and for an end that is cut off} */
    public static String readable(String whole) {
        String name = Secrets.hide(whole);
        return Shown.line(BINARY.matcher(beginning(name)).replaceAll(BYTES)) + (name.length() > MOST_CHARS ? CUT : "");
    }

    private static String beginning(String name) {
        return name.substring(0, Math.min(name.length(), MOST_CHARS));
    }

    /**
     * Returns a text that is equal for a name with and without its marks, also after the console has shown it. A stored {@code
     * accepted-finds.txt} can have names without marks.
     */
    public static String comparable(String text) {
        return Shown.line(text).replace(CUT, "").replace(BYTES, "?").replaceAll("[?\\x{FFFD}]+", "?");
    }

    /** {@return whether the name of a moment has a part that a user has written in either form} */
    public static boolean contains(String moment, String part) {
        return moment.contains(part)
                || withMaskedClient(moment).contains(part)
                || (!part.contains(CUT) && Wildcards.occursIn(comparable(moment), comparable(part)));
    }
}
