package io.embeddedcluster.sql.internal.text;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.sql.internal.text.Tokenizer.Token;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The words, signs and strings of a piece of PostgreSQL's SQL. Unlike a {@link Token}, a string keeps its content. */
record Words(List<Word> all) {

    /** The key of each string. */
    static final String STRING = "'";

    /**
     * The number of tokens (words and symbols) in a statement that contains a word such as {@code COPY} or
     * {@code OPTIONS}. If PostgreSQL runs without Docker, the testkit checks that such a statement does not access your
     * files, and refuses a statement that is too long to check. A statement that only reads or writes rows has no such
     * limit.
     */
    @Limit("SQL links")
    private static final int MOST_WORDS = 500_000;

    private static final Word NONE = new Word("", "", 0, 0, 0);

    /**
     * One word, sign or string.
     *
     * @param key a word or a quoted name in capitals, a sign, or {@link #STRING}
     * @param content of a string; otherwise empty
     * @param innerCount of an opening parenthesis, the number of the further words up to its closing parenthesis; otherwise 0
     */
    record Word(String key, String content, int beginIndex, int endIndex, int innerCount) {
        boolean isString() {
            return key.equals(STRING);
        }
    }

    /** {@return the words of a text; empty if it has too many} */
    static Optional<Words> of(String sql, SqlScanner dialect) {
        Tokenizer tokenizer = new Tokenizer(sql, dialect);
        List<Word> all = new ArrayList<>();
        Deque<Integer> opened = new ArrayDeque<>();
        for (Token token = tokenizer.next(); token != null; token = tokenizer.next()) {
            if (all.size() == MOST_WORDS) {
                return Optional.empty();
            }
            String written = sql.substring(token.index(), tokenizer.index());
            boolean isString =
                    token.key().isEmpty() && token.name().isEmpty() && written.matches("(?s)['Ee].*|\\$\\D.*");
            String key = token.key().isEmpty() ? token.name().toUpperCase(Locale.ROOT) : token.key();
            if (token.key().equals("(")) {
                opened.push(all.size());
            } else if (token.key().equals(")") && !opened.isEmpty()) {
                int index = opened.pop();
                Word open = all.get(index);
                all.set(index, new Word(open.key(), "", open.beginIndex(), open.endIndex(), all.size() - index));
            }
            // Until its closing parenthesis comes, an opening parenthesis contains the rest of the text.
            all.add(new Word(
                    isString ? STRING : key,
                    isString ? content(written) : "",
                    token.index(),
                    tokenizer.index(),
                    token.key().equals("(") ? MOST_WORDS : 0));
        }
        return Optional.of(new Words(all));
    }

    /** A string can lack its end, if it is a piece of a statement that a function puts together. */
    private static String content(String written) {
        boolean hasTag = written.startsWith("$");
        String quote = hasTag ? written.substring(0, written.indexOf('$', 1) + 1) : "'";
        String rest = written.substring(written.indexOf(quote) + quote.length());
        String content = rest.endsWith(quote) ? rest.substring(0, rest.length() - quote.length()) : rest;
        if (hasTag) {
            return content;
        }
        String plain = content.replace("''", "'");
        return written.startsWith("'") ? plain : plain.replace("\\'", "'").replaceAll("\\\\[nrt]", "\n");
    }

    int size() {
        return all.size();
    }

    /** {@return a word; an empty word before the begin and behind the end} */
    Word at(int index) {
        return index >= 0 && index < all.size() ? all.get(index) : NONE;
    }

    String key(int index) {
        return at(index).key();
    }

    boolean has(String key) {
        return indexesOf(key::equals).findAny().isPresent();
    }

    IntStream indexesOf(Predicate<String> keys) {
        return IntStream.range(0, all.size()).filter(index -> keys.test(key(index)));
    }

    Words part(int beginIndex, int endIndex) {
        return new Words(all.subList(Math.min(beginIndex, endIndex), endIndex));
    }

    /** {@return the index of the next of some keys outside of further parentheses; else the index of the closing parenthesis, or the size} */
    int find(int beginIndex, Set<String> keys) {
        for (int index = beginIndex; index < all.size(); index += 1 + at(index).innerCount()) {
            if (keys.contains(key(index)) || key(index).equals(")")) {
                return index;
            }
        }
        return all.size();
    }

    /** {@return the pieces between some keys, at each depth of parentheses} */
    List<Words> split(Set<String> keys) {
        List<Words> pieces = new ArrayList<>();
        int begin = 0;
        for (int end : indexesOf(keys::contains).toArray()) {
            pieces.add(part(begin, end));
            begin = end + 1;
        }
        pieces.add(part(begin, all.size()));
        return pieces;
    }

    /** {@return whether the words begin with CREATE FUNCTION or CREATE PROCEDURE} */
    boolean createsRoutine() {
        return key(0).equals("CREATE") && key(key(1).equals("OR") ? 3 : 1).matches("FUNCTION|PROCEDURE");
    }
}
