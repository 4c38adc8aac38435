package io.embeddedcluster.rabbitmq.oracle;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns the words of a {@link Script} into the fields of AMQP. Each character of a string is one byte. */
final class Bytes {
    private static final Pattern ESCAPE = Pattern.compile("%([0-9A-F]{2})");
    private static final Pattern REPEAT = Pattern.compile("(.)\\^(\\d+)");
    private static final Pattern TYPED = Pattern.compile("([bBsuIilLTfdDSxV]):(.*)");

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    static String text(String word) {
        String repeated = REPEAT.matcher(word.equals("''") ? "" : word)
                .replaceAll(hit -> Matcher.quoteReplacement(hit.group(1).repeat(Integer.parseInt(hit.group(2)))));
        return ESCAPE.matcher(repeated)
                .replaceAll(hit -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(hit.group(1), 16))));
    }

    /** {@return the parts between the brackets of a table or an array} */
    private static List<String> parts(String word) {
        List<String> parts = new ArrayList<>();
        int depth = 0;
        int begin = 1;
        for (int i = 0; i < word.length(); i++) {
            char each = word.charAt(i);
            depth += each == '{' || each == '[' ? 1 : each == '}' || each == ']' ? -1 : 0;
            if ((depth == 0 && i > begin) || (depth == 1 && each == ',')) {
                parts.add(word.substring(begin, i));
                begin = i + 1;
            }
        }
        return parts;
    }

    static Map<String, String> fields(String table) {
        Map<String, String> fields = new LinkedHashMap<>();
        parts(table).stream().map(part -> part.split("=", 2)).forEach(pair -> fields.put(pair[0], pair[1]));
        return fields;
    }

    Bytes number(long value, int sizeBytes) {
        for (int i = sizeBytes - 1; i >= 0; i--) {
            out.write((int) (value >> (Byte.SIZE * i)));
        }
        return this;
    }

    Bytes raw(String text) {
        out.writeBytes(text.getBytes(ISO_8859_1));
        return this;
    }

    private Bytes sized(int lengthBytes, Consumer<Bytes> fields) {
        Bytes inner = new Bytes();
        fields.accept(inner);
        return number(inner.out.size(), lengthBytes).raw(inner.toString());
    }

    /** @param type a number of bytes, {@code s} or {@code S} for a short or a long string, or {@code t} for a table */
    Bytes field(char type, String word) {
        return switch (type) {
            case 's' -> sized(1, inner -> inner.raw(text(word)));
            case 'S' -> sized(4, inner -> inner.raw(text(word)));
            case 't' ->
                sized(
                        4,
                        inner -> parts(word).stream()
                                .map(part -> part.split("=", 2))
                                .forEach(pair -> inner.field('s', pair[0]).value(pair[1])));
            default -> number(word.isEmpty() ? 0 : Long.parseLong(word), type - '0');
        };
    }

    private Bytes value(String word) {
        Matcher typed = TYPED.matcher(word);
        if (typed.matches()) {
            return raw(typed.group(1)).typed(typed.group(1).charAt(0), typed.group(2));
        }
        if (word.startsWith("[")) {
            return raw("A").sized(4, inner -> parts(word).forEach(inner::value));
        }
        if (word.equals("true") || word.equals("false")) {
            return raw("t").number(word.equals("true") ? 1 : 0, 1);
        }
        return word.startsWith("{") ? raw("F").field('t', word) : value((word.matches("-?\\d+") ? "I:" : "S:") + word);
    }

    private Bytes typed(char type, String word) {
        return switch (type) {
            case 'b', 'B' -> field('1', word);
            case 's', 'u' -> field('2', word);
            case 'I', 'i' -> field('4', word);
            case 'l', 'L', 'T' -> field('8', word);
            case 'f' -> number(Float.floatToIntBits(Float.parseFloat(word)), 4);
            case 'd' -> number(Double.doubleToLongBits(Double.parseDouble(word)), 8);
            case 'D' -> number(2, 1).field('4', word);
            case 'V' -> this;
            default -> field('S', word);
        };
    }

    @Override
    public String toString() {
        return out.toString(ISO_8859_1);
    }
}
