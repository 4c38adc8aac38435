package io.embeddedcluster.redis.internal.command.script;

import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.HeapMeter;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a JSON text, as {@code cjson.decode} does. */
final class JsonReader {

    private static final String END = "T_END";
    private static final String STRING = "T_STRING";

    private static final Map<Character, String> SIGNS = Map.of(
            '{', "T_OBJ_BEGIN", '}', "T_OBJ_END", '[', "T_ARR_BEGIN", ']', "T_ARR_END", ',', "T_COMMA", ':', "T_COLON");

    private static final Map<String, Object> WORDS = Map.of("true", true, "false", false, "null", JsonLibrary.NULL);

    /** observed: 7.2 reads numbers with the function of C, which knows more forms than JSON. */
    private static final Pattern NUMBER =
            Pattern.compile("[+-]?(0[xX]\\p{XDigit}+|\\d+(\\.\\d*)?([eE][+-]?\\d+)?|(?i:infinity|inf|nan))");

    private static final String ESCAPES = "btnfr\"\\/";
    private static final String MEANT = "\b\t\n\f\r\"\\/";

    private final Arguments call;
    private final String text;
    private int position;
    private final HeapMeter meter = LuaTable.meter();
    private int levels;

    /** The present token, its value, and its position. */
    private String token = "";

    private Object value = JsonLibrary.NULL;
    private int start;

    JsonReader(Arguments call, Bytes text) {
        this.call = call;
        this.text = Values.latin(text);
    }

    Object read() {
        advance();
        Object all = readValue();
        advance();
        if (!token.equals(END)) {
            throw expected("the end");
        }
        return all;
    }

    private RuntimeException expected(String what) {
        return call.error("Expected " + what + " but found " + token + " at character " + (start + 1));
    }

    private Object readValue() {
        meter.add(LuaTable.ENTRY_HEAP_BYTES);
        return switch (token) {
            case STRING, "T_NUMBER", "T_BOOLEAN", "T_NULL" -> value;
            case "T_OBJ_BEGIN" -> readObject();
            case "T_ARR_BEGIN" -> readArray();
            default -> throw expected("value");
        };
    }

    private void enter() {
        levels++;
        if (levels > JsonLibrary.MOST_LEVELS) {
            throw call.error("Found too many nested data structures (" + levels + ") at character " + position);
        }
    }

    private LuaTable readObject() {
        enter();
        LuaTable object = new LuaTable();
        advance();
        boolean isEnd = token.equals("T_OBJ_END");
        while (!isEnd) {
            if (!token.equals(STRING)) {
                throw expected("object key string");
            }
            Object key = value;
            advance();
            if (!token.equals("T_COLON")) {
                throw expected("colon");
            }
            advance();
            object.set(key, readValue());
            advance();
            isEnd = token.equals("T_OBJ_END");
            if (!isEnd && !token.equals("T_COMMA")) {
                throw expected("comma or object end");
            }
            if (!isEnd) {
                advance();
            }
        }
        levels--;
        return object;
    }

    private LuaTable readArray() {
        enter();
        LuaTable array = new LuaTable();
        advance();
        boolean isEnd = token.equals("T_ARR_END");
        for (int i = 1; !isEnd; i++) {
            array.set(i, readValue());
            advance();
            isEnd = token.equals("T_ARR_END");
            if (!isEnd && !token.equals("T_COMMA")) {
                throw expected("comma or array end");
            }
            if (!isEnd) {
                advance();
            }
        }
        levels--;
        return array;
    }

    private void advance() {
        while (position < text.length() && " \t\n\r".indexOf(text.charAt(position)) >= 0) {
            position++;
        }
        start = position;
        if (position == text.length()) {
            token = END;
            return;
        }
        char first = text.charAt(position);
        String sign = SIGNS.getOrDefault(first, "");
        if (!sign.isEmpty()) {
            token = sign;
            position++;
        } else if (first == '"') {
            readString();
        } else if (first == '-' || first == '+' || Character.isLetterOrDigit(first)) {
            readWordOrNumber();
        } else {
            token = "invalid token";
        }
    }

    private void readWordOrNumber() {
        for (Map.Entry<String, Object> word : WORDS.entrySet()) {
            if (text.startsWith(word.getKey(), position)) {
                position += word.getKey().length();
                value = word.getValue();
                token = value instanceof Boolean ? "T_BOOLEAN" : "T_NULL";
                return;
            }
        }
        Matcher number = NUMBER.matcher(text).region(position, text.length());
        if (number.lookingAt()) {
            position = number.end();
            value = Values.number(Values.bytes(number.group())).orElseThrow();
            token = "T_NUMBER";
        } else {
            token = "+-".indexOf(text.charAt(position)) >= 0 ? "invalid number" : "invalid token";
        }
    }

    private void readString() {
        StringBuilder content = new StringBuilder();
        position++;
        while (position < text.length() && text.charAt(position) != '"') {
            if (text.charAt(position) != '\\') {
                content.append(text.charAt(position));
                position++;
            } else if (!readEscaped(content)) {
                start = position;
                return;
            }
        }
        if (position == text.length()) {
            start = position;
            token = "unexpected end of string";
            return;
        }
        position++;
        value = Values.bytes(content.toString());
        token = STRING;
    }

    /** Reads what stands behind a backslash. If it is wrong, sets the token to the reason, and returns false. */
    private boolean readEscaped(StringBuilder content) {
        char name = position + 1 < text.length() ? text.charAt(position + 1) : 0;
        int known = ESCAPES.indexOf(name);
        if (known >= 0) {
            content.append(MEANT.charAt(known));
            position += 2;
            return true;
        }
        if (name != 'u') {
            token = "invalid escape code";
            return false;
        }
        int code = codeUnit(position);
        int length = 6;
        if (code >= Character.MIN_SURROGATE && code <= Character.MAX_SURROGATE) {
            int low = codeUnit(position + length);
            boolean isPair = code <= Character.MAX_HIGH_SURROGATE
                    && low >= Character.MIN_LOW_SURROGATE
                    && low <= Character.MAX_LOW_SURROGATE;
            code = isPair ? Character.toCodePoint((char) code, (char) low) : -1;
            length = 12;
        }
        if (code < 0) {
            token = "invalid unicode escape code";
            return false;
        }
        content.append(Values.latin(Bytes.of(Character.toString(code))));
        position += length;
        return true;
    }

    /** {@return the number behind {@code \\u}; -1 if there is no number} */
    private int codeUnit(int index) {
        String escape = text.substring(Math.min(index, text.length()), Math.min(index + 6, text.length()));
        return escape.matches("\\\\u\\p{XDigit}{4}") ? Integer.parseInt(escape.substring(2), 16) : -1;
    }
}
