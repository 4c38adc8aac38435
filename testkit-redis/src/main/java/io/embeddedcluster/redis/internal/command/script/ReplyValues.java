package io.embeddedcluster.redis.internal.command.script;

import static io.embeddedcluster.redis.internal.command.script.Nil.NIL;

import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.HeapMeter;
import io.embeddedcluster.redis.internal.wire.Reply;
import io.embeddedcluster.redis.internal.wire.ReplyWriter;
import java.util.ArrayList;
import java.util.List;

/** Gives scripts the values of replies. It reads the bytes of a reply, because its form depends on the version of the protocol. */
final class ReplyValues {

    private final Bytes bytes;
    private final HeapMeter meter = LuaTable.meter();
    private int position;

    private ReplyValues(Bytes bytes) {
        this.bytes = bytes;
    }

    /** {@return the value for a script} */
    @SuppressWarnings("ByteBufferBackingArray") // the reply begins the array, and the reader stops at its end
    static Object of(Reply reply, int version) {
        if (reply instanceof Reply.Many many) {
            // The refusal comes before the copies.
            LuaTable.meter().add((long) many.elements().size() * LuaTable.ENTRY_HEAP_BYTES);
        }
        ReplyWriter writer = new ReplyWriter(version);
        writer.write(reply);
        return new ReplyValues(Bytes.wrap(writer.toBuffer().array())).next();
    }

    private Object next() {
        meter.add(LuaTable.ENTRY_HEAP_BYTES);
        int type = bytes.at(position);
        int start = position + 1;
        while (bytes.at(position) != '\r') {
            position++;
        }
        Bytes line = bytes.slice(start, position);
        position += 2;
        return switch (type) {
            case '+' -> LuaValues.table("ok", line);
            case '-' -> error(line);
            case ':' -> number(line);
            case '$' -> number(line) < 0 ? (Object) false : bulk(line);
            case '=' -> verbatim(bulk(line));
            case '*', '>' -> number(line) < 0 ? (Object) false : LuaValues.table(elements(line));
            case '%' -> LuaValues.table("map", map(line));
            case '~' -> LuaValues.table("set", set(line));
            case ',' -> LuaValues.table("double", number(line));
            case '(' -> LuaValues.table("big_number", line);
            case '#' -> line.isWord("t");
            default -> NIL;
        };
    }

    /** {@return the value of an error, as scripts get it} */
    static LuaTable error(Bytes text) {
        LuaTable error = LuaValues.table("err", text);
        error.set("ignore_error_stats_update", true);
        return error;
    }

    private static double number(Bytes line) {
        return Values.number(line).orElse(0);
    }

    private Bytes bulk(Bytes length) {
        int start = position;
        position += (int) number(length) + 2;
        return bytes.slice(start, position - 2);
    }

    private static LuaTable verbatim(Bytes content) {
        LuaTable verbatim = new LuaTable();
        verbatim.set("string", content.slice(4, content.length()));
        verbatim.set("format", content.slice(0, 3));
        return LuaValues.table("verbatim_string", verbatim);
    }

    private List<Object> elements(Bytes count) {
        List<Object> elements = new ArrayList<>();
        for (double i = number(count); i > 0; i--) {
            elements.add(next());
        }
        return elements;
    }

    private LuaTable map(Bytes count) {
        LuaTable map = new LuaTable();
        for (double i = number(count); i > 0; i--) {
            Object key = next();
            map.set(key, next());
        }
        return map;
    }

    private LuaTable set(Bytes count) {
        LuaTable set = new LuaTable();
        elements(count).forEach(element -> set.set(element, true));
        return set;
    }
}
