package io.embeddedcluster.internal.text;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Hides the value after each name of a secret: in forms, queries, properties, headers, JSON, XML, parts of a form, and the results of {@code toString()}.
 * It is no parser of these formats, because a log line mixes them, and a record cuts them off.
 */
final class NamedValues {

    /** A name, the quote or bracket that ends it, and the sign before its value. A URL can have each of these signs as an escape. */
    private static final Pattern FIELD = Pattern.compile(
            "(?<![\\w.-])(?<name>[\\w.-]{3,}+)(?<end>\\\\{0,7}[\"']|]|%22|%5[Dd])?"
                    + "(?<sign> => | = |=| ?:[ \\t]*+|%3[ADad]|\\r?\\n(?:[\\w-]++:.*+\\r?\\n){0,3}\\r?\\n|(?: [\\w:]++=\"[^\"<>]*+\"){0,5}>| )");

    private static final Pattern OPENING_QUOTE = Pattern.compile("\\\\{0,7}[\"']|%22");
    private static final Pattern NO_VALUE = Pattern.compile("(?:null|true|false)(?=[\\s,;&\")\\]}]|$)");

    /** The value of these headers has spaces. */
    private static final Pattern WHOLE_HEADER = Pattern.compile("(?i).*(authorization|cookie)");

    private static final Pattern REST_OF_LINE = Pattern.compile("[^\\r\\n]*+");
    private static final Pattern IN_OPENING_TAG = Pattern.compile("(?<=<|<\\w{1,20}:)");
    private static final Pattern ELEMENT = Pattern.compile("(?:<!\\[CDATA\\[)?[^<\\r\\n]*+");

    /** A value ends before the next field, and before the punctuation of its sentence. */
    private static final String WORD =
            "(?:(?![,;][\\w .-]{1,40}=|[,;:.)\\]}']{1,8}+(?:[\\s\"]|$)|\\\\{1,7}\")[^\\s&\"])*+";

    private static final Pattern ONE_WORD = Pattern.compile("(?:(?:Basic|Bearer) )?" + WORD);

    /** {@code toString()} writes the spaces of a value as they are. */
    private static final Pattern WORDS = Pattern.compile(
            "[^&\"=,;()\\[\\]{}\\r\\n]{1,80}+(?=, [\\w.]++=|[)\\]}](?![^\\s,\")\\]}]))|" + ONE_WORD.pattern());

    private final String text;
    private final boolean isForeign;

    private NamedValues(String text, boolean isForeign) {
        this.text = text;
        this.isForeign = isForeign;
    }

    /** @param isForeign whether a bare colon can begin a value, and whether a value can have spaces */
    static String hide(String text, boolean isForeign) {
        return Secrets.hasClue(text) ? new NamedValues(text, isForeign).hidden() : text;
    }

    private String hidden() {
        StringBuilder shown = new StringBuilder();
        Matcher field = FIELD.matcher(text);
        int copiedIndex = 0;
        int nextIndex = 0;
        while (field.find(nextIndex)) {
            nextIndex = field.end("name");
            if (beginsValue(field) && Secrets.isName(field.group("name")) && end(NO_VALUE, field.end()) < 0) {
                int begin = Math.max(field.end(), end(OPENING_QUOTE, field.end()));
                shown.append(text, copiedIndex, begin).append(Secrets.HIDDEN);
                copiedIndex = begin > field.end()
                        ? closingQuote(text.substring(field.end(), begin), begin)
                        : endOfBareValue(field);
                nextIndex = copiedIndex;
            }
        }
        return shown.append(text, copiedIndex, text.length()).toString();
    }

    private boolean beginsValue(Matcher field) {
        String sign = field.group("sign");
        boolean isQuoted = field.group("end") != null;
        if (isElement(field)) {
            return end(IN_OPENING_TAG, field.start()) >= 0;
        }
        if (sign.endsWith("\n")) {
            return text.startsWith("name=\"", field.start() - "name=\"".length());
        }
        if (sign.equals(" ")) {
            return isForeign && field.group("name").startsWith("--");
        }
        if (sign.contains(":")) {
            // A key of Redis has no space after its colons, and the name of a test has a # before its method.
            boolean looksLikeField = !sign.endsWith(":") || end(OPENING_QUOTE, field.end()) >= 0;
            return isQuoted
                    ? isForeign || sign.endsWith(":") || end(OPENING_QUOTE, field.end()) >= 0
                    : isForeign && looksLikeField && !text.startsWith("#", field.start() - 1);
        }
        return true;
    }

    private static boolean isElement(Matcher field) {
        return field.group("sign").endsWith(">");
    }

    /** {@return the index of the quote that ends a value, or else the end of the line} JSON inside JSON has backslashes before its own quotes. */
    private int closingQuote(String quote, int begin) {
        for (int index = begin; index < text.length(); index++) {
            if (text.startsWith("''", index) && quote.equals("'")) {
                index++;
            } else if (text.startsWith(quote, index) || text.charAt(index) == '\n') {
                return index;
            } else if (text.charAt(index) == '\\') {
                index++;
            }
        }
        return text.length();
    }

    private int endOfBareValue(Matcher field) {
        int begin = field.end();
        if (text.startsWith("{", begin) || text.startsWith("[", begin)) {
            int closed = closingBracket(begin);
            // A password can begin with a bracket too, as in {noop}secret.
            return field.group("end") == null && !isElement(field) ? end(ONE_WORD, closed) : closed;
        }
        if (isElement(field)) {
            return end(ELEMENT, begin);
        }
        String sign = field.group("sign");
        if (sign.endsWith("\n")
                || (sign.contains(":")
                        && field.group("end") == null
                        && WHOLE_HEADER.matcher(field.group("name")).matches())) {
            return end(REST_OF_LINE, begin);
        }
        int end = end(isForeign ? WORDS : ONE_WORD, begin);
        // In JSON, the next field follows a number without a space.
        return text.startsWith(",\"", end - 1) && end > begin ? end - 1 : end;
    }

    private int closingBracket(int begin) {
        int depth = 0;
        for (int index = begin; index < text.length(); index++) {
            switch (text.charAt(index)) {
                case '{', '[' -> depth++;
                case '}', ']' -> depth--;
                case '"' -> index = closingQuote("\"", index + 1);
                default -> {}
            }
            if (depth == 0) {
                return index + 1;
            }
        }
        return isForeign ? text.length() : end(REST_OF_LINE, begin);
    }

    /** {@return the end of a match that begins at an index; -1 without a match} */
    private int end(Pattern pattern, int begin) {
        Matcher match = pattern.matcher(text).region(begin, text.length()).useTransparentBounds(true);
        return match.lookingAt() ? match.end() : -1;
    }
}
