package io.embeddedcluster.redis.internal.wire;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;

/** A request that a person has typed: words with spaces between them. A word in quotes can contain spaces. */
public final class InlineRequest {

    private static final String ESCAPED = "nrtba";
    private static final String MEANT = "\n\r\t\b\u0007";

    private final Bytes line;
    private int index;

    private InlineRequest(Bytes line) {
        this.line = line;
    }

    /**
     * Returns the words of a line. Redis cuts the lines of its config in the same way.
     *
     * @throws RequestException if a quote has no end
     */
    public static List<Bytes> words(Bytes line) throws RequestException {
        InlineRequest request = new InlineRequest(line);
        List<Bytes> words = new ArrayList<>();
        while (request.skipSpaces()) {
            words.add(request.word());
        }
        return words;
    }

    /** {@return whether a word follows} */
    private boolean skipSpaces() {
        while (index < line.length() && isSpace(line.at(index))) {
            index++;
        }
        return index < line.length();
    }

    private static boolean isSpace(int character) {
        return character == ' ' || (character >= '\t' && character <= '\r') || character == 0;
    }

    private Bytes word() throws RequestException {
        ByteArrayOutputStream word = new ByteArrayOutputStream();
        while (index < line.length() && !isSpace(line.at(index))) {
            int character = line.at(index++);
            if (character == '"' || character == '\'') {
                readQuoted(character, word);
                break;
            }
            word.write(character);
        }
        return Bytes.wrap(word.toByteArray());
    }

    private void readQuoted(int quote, ByteArrayOutputStream word) throws RequestException {
        while (index < line.length()) {
            int character = line.at(index++);
            if (character == quote) {
                if (index < line.length() && !isSpace(line.at(index))) {
                    break;
                }
                return;
            }
            word.write(character == '\\' && index < line.length() ? escaped(quote) : character);
        }
        throw new RequestException("unbalanced quotes in request");
    }

    private int escaped(int quote) {
        int character = line.at(index);
        if (quote == '\'') {
            if (character != '\'') {
                return '\\';
            }
            index++;
            return '\'';
        }
        index++;
        if (character == 'x' && index + 2 <= line.length()) {
            int high = Character.digit(line.at(index), 16);
            int low = Character.digit(line.at(index + 1), 16);
            if (high >= 0 && low >= 0) {
                index += 2;
                return high << 4 | low;
            }
        }
        int known = ESCAPED.indexOf(character);
        return known < 0 ? character : MEANT.charAt(known);
    }
}
