package io.embeddedcluster.sql.internal.text;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Cuts SQL into words and signs. It leaves out comments, and the contents of strings. */
final class Tokenizer {

    private static final Pattern DOLLAR_QUOTE = Pattern.compile("\\$([A-Za-z_][A-Za-z_0-9]*)?\\$");

    /**
     * One word, sign or value.
     *
     * @param key a word in capitals, a sign, or a single digit; empty for a quoted name and for other values
     * @param name as it is written, without quotes; empty unless the token can name a table
     */
    record Token(String key, String name, int index) {}

    private final String text;
    private final SqlScanner dialect;
    private int index;

    /** @param text has one character for each byte */
    Tokenizer(String text, SqlScanner dialect) {
        this.text = text;
        this.dialect = dialect;
    }

    /** {@return the next token; null at the end} */
    @Nullable
    Token next() {
        skipSpace();
        if (index >= text.length()) {
            return null;
        }
        int begin = index;
        char first = text.charAt(index);
        if (first == (dialect.isMySql() ? '`' : '"')) {
            skipQuoted(false);
            return new Token("", text.substring(begin + 1, Math.max(begin + 1, index - 1)), begin);
        }
        if (skipString(first)) {
            return new Token("", "", begin);
        }
        index++;
        while (isOfWord(first) && index < text.length() && isOfWord(text.charAt(index))) {
            index++;
        }
        String word = text.substring(begin, index);
        if (!isOfWord(first) || Character.isDigit(first) || first == '$') {
            return new Token(word.length() == 1 ? word : "", "", begin);
        }
        return new Token(word.toUpperCase(Locale.ROOT), word, begin);
    }

    /** {@return the index behind the last token} */
    int index() {
        return index;
    }

    void skipTo(int laterIndex) {
        index = laterIndex;
    }

    private static boolean isOfWord(char sign) {
        return sign >= 0x80 || sign == '_' || sign == '$' || Character.isLetterOrDigit(sign);
    }

    private void skipSpace() {
        while (index < text.length()) {
            if (text.charAt(index) <= ' ') {
                index++;
            } else if (text.startsWith("/*", index)) {
                skipBlockComment();
            } else if (isAtLineComment()) {
                skipLine();
            } else {
                return;
            }
        }
    }

    /** In PostgreSQL, a carriage return also ends a line. */
    private void skipLine() {
        while (index < text.length()
                && text.charAt(index) != '\n'
                && (dialect.isMySql() || text.charAt(index) != '\r')) {
            index++;
        }
    }

    /** In MySQL, {@code 1--1} is a subtraction. */
    private boolean isAtLineComment() {
        return text.startsWith("--", index)
                ? !dialect.isMySql() || index + 2 == text.length() || text.charAt(index + 2) <= ' '
                : dialect.isMySql() && text.charAt(index) == '#';
    }

    /** Only PostgreSQL nests comments. */
    private void skipBlockComment() {
        index += 2;
        for (int depth = 1; depth > 0 && index < text.length(); ) {
            int change = text.startsWith("*/", index) ? -1 : !dialect.isMySql() && text.startsWith("/*", index) ? 1 : 0;
            depth += change;
            index += change == 0 ? 1 : 2;
        }
    }

    /** {@return whether a string has begun here} */
    private boolean skipString(char first) {
        int begin = index;
        if (first == '\'' || first == '"') {
            skipQuoted(dialect.hasBackslashEscapes());
        } else if (!dialect.isMySql() && text.regionMatches(true, index, "E'", 0, 2)) {
            index++;
            skipQuoted(true);
        } else if (!dialect.isMySql() && first == '$') {
            Matcher quote = DOLLAR_QUOTE.matcher(text).region(index, text.length());
            if (quote.lookingAt()) {
                index = quote.end();
                skipBehind(quote.group());
            }
        }
        return index > begin;
    }

    private void skipQuoted(boolean hasEscapes) {
        char quote = text.charAt(index++);
        while (index < text.length()) {
            char sign = text.charAt(index++);
            if (index < text.length() && (sign == quote ? text.charAt(index) == quote : hasEscapes && sign == '\\')) {
                index++;
            } else if (sign == quote) {
                return;
            }
        }
    }

    private void skipBehind(String end) {
        int found = text.indexOf(end, index);
        index = found < 0 ? text.length() : found + end.length();
    }
}
