package io.embeddedcluster.redis.internal.command.script;

import static io.embeddedcluster.redis.internal.command.script.Nil.NIL;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.HeapMeter;
import java.util.Locale;
import java.util.Map;

/**
 * The table {@code cjson}.
 *
 * <p>Not modelled: the functions that change its settings, except {@code encode_sparse_array}.
 */
final class JsonLibrary {

    /** Stands for {@code null} in a table, which cannot contain nil. */
    static final Object NULL = new Object();

    /**
     * The nesting depth of the arrays and objects that {@code cjson} handles in a Lua script, as in Redis. With deeper JSON, the
     * script gets an error.
     */
    @Limit("Redis")
    static final int MOST_LEVELS = 1_000;

    private static final String ESCAPED = "\b\t\n\f\r\"\\/";
    private static final String NAMES = "btnfr\"\\/";

    private boolean allowsSparse;
    private int sparseRatio = 2;
    private int sparseLength = 10;

    private JsonLibrary() {}

    static LuaTable table() {
        JsonLibrary library = new JsonLibrary();
        LuaTable json = new LuaTable();
        json.add("encode", call -> {
            requireOne(call);
            StringBuilder text = new StringBuilder();
            library.write(call, call.get(1), text, 0);
            return new Object[] {Values.bytes(text.toString())};
        });
        json.add("decode", call -> {
            requireOne(call);
            return new Object[] {new JsonReader(call, call.text(1)).read()};
        });
        // Reference redis#differences-in-scripts: `cjson.new` is missing, and so are the settings of `cjson` except
        // `encode_sparse_array`.
        json.add("encode_sparse_array", library::setSparse);
        json.set("null", NULL);
        json.set("_NAME", Bytes.of("cjson"));
        json.set("_VERSION", Bytes.of("2.1.0"));
        return json;
    }

    private static void requireOne(Arguments call) {
        if (call.count() != 1) {
            throw call.wrong(1, "expected 1 argument");
        }
    }

    private Object[] setSparse(Arguments call) {
        allowsSparse = call.isMissing(1) ? allowsSparse : Boolean.TRUE.equals(call.get(1));
        sparseRatio = (int) call.whole(2, sparseRatio);
        sparseLength = (int) call.whole(3, sparseLength);
        return new Object[] {allowsSparse, (double) sparseRatio, (double) sparseLength};
    }

    private void write(Arguments call, Object value, StringBuilder text, int level) {
        requireRoom(text);
        if (value instanceof Bytes string) {
            writeString(string, text);
        } else if (value instanceof Double number) {
            text.append(number(call, number));
        } else if (value instanceof LuaTable table) {
            if (level >= MOST_LEVELS) {
                throw call.error("Cannot serialise, excessive nesting (" + (level + 1) + ")");
            }
            int length = arrayLength(call, table);
            if (length > 0) {
                for (int i = 1; i <= length; i++) {
                    text.append(i == 1 ? '[' : ',');
                    write(call, table.get(i), text, level + 1);
                }
                text.append(']');
            } else {
                writeObject(call, table, text, level + 1);
            }
        } else if (value == NIL || value == NULL) {
            text.append("null");
        } else if (value instanceof Boolean) {
            text.append(value);
        } else {
            throw call.error("Cannot serialise " + Values.type(value) + ": type not supported");
        }
    }

    /** The builder needs up to twice its length. */
    private static void requireRoom(StringBuilder text) {
        HeapMeter.require("The JSON text", 2L * text.length());
    }

    private static String number(Arguments call, double number) {
        if (Double.isNaN(number) || Double.isInfinite(number)) {
            throw call.error("Cannot serialise number: must not be NaN or Inf");
        }
        return Values.latin(call.lua().text(number));
    }

    /** {@return the length of an array; at most 0 for a table with other keys} */
    private int arrayLength(Arguments call, LuaTable table) {
        double length = 0;
        int count = 0;
        for (Map.Entry<Object, Object> entry : table.entries()) {
            if (!(entry.getKey() instanceof Double key) || key < 1 || key != Math.rint(key)) {
                return 0;
            }
            length = Math.max(length, key);
            count++;
        }
        if (sparseRatio > 0 && length > (double) count * sparseRatio && length > sparseLength) {
            if (!allowsSparse) {
                throw call.error("Cannot serialise table: excessively sparse array");
            }
            return 0;
        }
        return (int) length;
    }

    private void writeObject(Arguments call, LuaTable table, StringBuilder text, int level) {
        text.append('{');
        for (Map.Entry<Object, Object> entry : table.entries()) {
            if (text.charAt(text.length() - 1) != '{') {
                text.append(',');
            }
            if (entry.getKey() instanceof Double number) {
                text.append('"').append(number(call, number)).append('"');
            } else if (entry.getKey() instanceof Bytes key) {
                writeString(key, text);
            } else {
                throw call.error(
                        "Cannot serialise " + Values.type(entry.getKey()) + ": table key must be a number or string");
            }
            text.append(':');
            write(call, entry.getValue(), text, level);
        }
        text.append('}');
    }

    private static void writeString(Bytes string, StringBuilder text) {
        text.append('"');
        for (char character : Values.latin(string).toCharArray()) {
            requireRoom(text);
            int escaped = ESCAPED.indexOf(character);
            if (escaped >= 0) {
                text.append('\\').append(NAMES.charAt(escaped));
            } else if (character < ' ' || character == 127) {
                text.append(String.format(Locale.ROOT, "\\u%04x", (int) character));
            } else {
                text.append(character);
            }
        }
        text.append('"');
    }
}
