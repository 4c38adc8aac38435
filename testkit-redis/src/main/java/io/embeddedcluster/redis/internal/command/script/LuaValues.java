package io.embeddedcluster.redis.internal.command.script;

import static io.embeddedcluster.redis.internal.command.script.Nil.NIL;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.HeapMeter;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Makes replies of what scripts return. */
final class LuaValues {

    private static final int ELEMENT_HEAP_BYTES = 64;

    /**
     * The nesting depth of the arrays that a Lua script returns. In place of a deeper array, the client gets the error "reached lua
     * stack limit".
     */
    @Limit("Redis")
    private static final int MOST_LEVELS = 1_000;

    /** The reply has a copy of the text in these fields. */
    private static final List<String> TEXT_FIELDS = List.of("err", "ok", "big_number");

    private LuaValues() {}

    static LuaTable table(List<?> elements) {
        LuaTable table = new LuaTable();
        for (int i = 0; i < elements.size(); i++) {
            table.set(i + 1, elements.get(i));
        }
        return table;
    }

    /** {@return a table with one field} */
    static LuaTable table(String field, Object value) {
        LuaTable table = new LuaTable();
        table.set(field, value);
        return table;
    }

    /** {@return the text of an error that a script has not caught} */
    static String error(Object value) {
        if (value instanceof LuaTable table) {
            return table.get("err") instanceof Bytes text ? text.text() : "ERR unknown error";
        }
        return "ERR " + ((Bytes) value).text();
    }

    /**
     * Returns the reply for a value.
     *
     * @param version of the protocol that the script has chosen for itself. In version 2, false means no value
     */
    static Reply reply(Object value, int version) {
        return reply(value, version, 0, new HeapMeter("The script has run, but its reply"));
    }

    private static Reply reply(Object value, int version, int level, HeapMeter meter) {
        // A table can contain the same table many times, so a small value can make a huge reply.
        meter.add(value instanceof Bytes text ? Math.max(ELEMENT_HEAP_BYTES, text.length()) : ELEMENT_HEAP_BYTES);
        if (level > MOST_LEVELS) {
            return Reply.error("ERR reached lua stack limit");
        }
        return switch (value) {
            case Bytes text -> Reply.of(text);
            case Double number -> Reply.of(Values.whole(number));
            case Boolean truth ->
                version == 3
                        ? new Reply.OnlyThird('#', truth ? "t" : "f", Reply.of(truth))
                        : truth ? Reply.of(1) : Reply.NULL;
            case LuaTable table -> reply(table, version, level, meter);
            default -> Reply.NULL;
        };
    }

    private static Reply reply(LuaTable table, int version, int level, HeapMeter meter) {
        for (String field : TEXT_FIELDS) {
            meter.add(table.get(field) instanceof Bytes text ? text.length() : 0);
        }
        if (table.get("err") instanceof Bytes text) {
            // Reference redis#differences-in-scripts: In an error or status reply of a script, invalid UTF-8 becomes
            // the replacement character.
            return Reply.error(text.text());
        } else if (table.get("ok") instanceof Bytes text) {
            return new Reply.Status(inOneLine(text));
        } else if (table.get("double") instanceof Double number) {
            return new Reply.Real(number);
        } else if (table.get("map") instanceof LuaTable map) {
            return Reply.map(entries(map, true, version, level, meter));
        } else if (table.get("set") instanceof LuaTable set) {
            return Reply.set(entries(set, false, version, level, meter));
        } else if (table.get("big_number") instanceof Bytes digits) {
            return new Reply.OnlyThird('(', inOneLine(digits), Reply.of(inOneLine(digits)));
        } else if (table.get("verbatim_string") instanceof LuaTable verbatim
                && verbatim.get("string") instanceof Bytes text
                && verbatim.get("format") instanceof Bytes format) {
            meter.add((long) format.length() + text.length());
            return new Reply.OnlyThird('=', format.text() + ":" + text.text(), Reply.of(text));
        }
        List<Reply> elements = new ArrayList<>();
        for (int i = 1; table.get(i) != NIL; i++) {
            elements.add(reply(table.get(i), version, level + 1, meter));
        }
        return Reply.of(elements);
    }

    private static String inOneLine(Bytes text) {
        return text.text().replace('\r', ' ').replace('\n', ' ');
    }

    private static List<Reply> entries(LuaTable table, boolean hasValues, int version, int level, HeapMeter meter) {
        List<Reply> entries = new ArrayList<>();
        for (Map.Entry<Object, Object> entry : table.entries()) {
            entries.add(reply(entry.getKey(), version, level + 1, meter));
            if (hasValues) {
                entries.add(reply(entry.getValue(), version, level + 1, meter));
            }
        }
        return entries;
    }
}
