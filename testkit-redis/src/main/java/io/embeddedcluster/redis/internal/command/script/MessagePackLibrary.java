package io.embeddedcluster.redis.internal.command.script;

import static io.embeddedcluster.redis.internal.command.script.Nil.NIL;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.HeapMeter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The table {@code cmsgpack}.
 *
 * @spec https://github.com/msgpack/msgpack/blob/master/spec.md MessagePack specification
 */
final class MessagePackLibrary {

    /**
     * The nesting depth of the tables that {@code cmsgpack.unpack} decodes in a Lua script. With deeper data, the script gets the
     * error "stack overflow".
     */
    @Limit("Redis")
    private static final int MOST_LEVELS = 1_000;

    private MessagePackLibrary() {}

    static LuaTable table() {
        LuaTable library = new LuaTable();
        library.add("pack", call -> {
            if (call.count() == 0) {
                throw call.wrong(0, "MessagePack pack needs input.");
            }
            MessagePackWriter writer = new MessagePackWriter();
            for (Object value : call.from(1)) {
                writer.write(value, 0);
            }
            return new Object[] {writer.written()};
        });
        library.add("unpack", call -> unpack(call, Integer.MAX_VALUE, 0, false));
        library.add("unpack_one", call -> unpack(call, 1, call.whole(2, 0), true));
        library.add("unpack_limit", call -> unpack(call, call.whole(2), call.whole(3, 0), true));
        library.set("_NAME", Bytes.of("cmsgpack"));
        library.set("_VERSION", Bytes.of("lua-cmsgpack 0.4.0"));
        return library;
    }

    /** {@return the values, and before them the place behind them if the script wants it; -1 if nothing follows} */
    private static Object[] unpack(Arguments call, long limit, long start, boolean wantsPlace) {
        Bytes packed = call.text(1);
        if (start < 0 || limit < 0) {
            throw call.error(
                    "Invalid request to unpack with offset of " + start + " and limit of " + packed.length() + ".");
        }
        if (start > packed.length()) {
            throw call.error("Start offset " + start + " greater than input length " + packed.length() + ".");
        }
        Reader reader = new Reader(call, packed.toBuffer().position((int) start), LuaTable.meter());
        List<Object> values = new ArrayList<>();
        while (reader.packed.hasRemaining() && values.size() < limit) {
            values.add(reader.next(0));
        }
        if (values.size() > LuaState.MOST_RESULTS) {
            throw call.error(
                    "stack overflow (too many return values at once; use unpack_one or unpack_limit instead.)");
        }
        if (wantsPlace) {
            values.add(0, reader.packed.hasRemaining() ? (double) reader.packed.position() : -1.0);
        }
        return values.toArray();
    }

    /** Reads one value after the other. */
    private record Reader(Arguments call, ByteBuffer packed, HeapMeter meter) {

        Object next(int level) {
            meter.add(LuaTable.ENTRY_HEAP_BYTES);
            if (level > MOST_LEVELS) {
                throw call.error("stack overflow (the tables are nested deeper than " + MOST_LEVELS + " levels)");
            }
            int type = (int) number(1);
            if (type < 0x80) {
                return (double) type;
            } else if (type < 0x90) {
                return map(type & 0xf, level);
            } else if (type < 0xa0) {
                return array(type & 0xf, level);
            } else if (type < 0xc0) {
                return text(type & 0x1f);
            } else if (type >= 0xe0) {
                return (double) (byte) type;
            }
            return switch (type) {
                case 0xc0 -> NIL;
                case 0xc2 -> false;
                case 0xc3 -> true;
                case 0xc4, 0xc5, 0xc6 -> text(number(1 << (type - 0xc4)));
                case 0xca -> (double) Float.intBitsToFloat((int) number(4));
                case 0xcb -> Double.longBitsToDouble(number(8));
                case 0xcc, 0xcd, 0xce -> (double) number(1 << (type - 0xcc));
                case 0xcf -> unsigned(number(8));
                case 0xd0 -> (double) (byte) number(1);
                case 0xd1 -> (double) (short) number(2);
                case 0xd2 -> (double) (int) number(4);
                case 0xd3 -> (double) number(8);
                case 0xd9, 0xda, 0xdb -> text(number(1 << (type - 0xd9)));
                case 0xdc, 0xdd -> array(number(2 << (type - 0xdc)), level);
                case 0xde, 0xdf -> map(number(2 << (type - 0xde)), level);
                default -> throw call.error("Bad data format in input.");
            };
        }

        private static double unsigned(long bits) {
            return bits >= 0 ? bits : bits + 0x1p64;
        }

        private void requireBytes(long count) {
            if (count > packed.remaining()) {
                throw call.error("Missing bytes in input.");
            }
        }

        private long number(int size) {
            requireBytes(size);
            long number = 0;
            for (int i = 0; i < size; i++) {
                number = number << Byte.SIZE | (packed.get() & 0xff);
            }
            return number;
        }

        private Bytes text(long length) {
            requireBytes(length);
            byte[] text = new byte[(int) length];
            packed.get(text);
            return Bytes.wrap(text);
        }

        private LuaTable array(long length, int level) {
            LuaTable array = new LuaTable();
            for (int i = 1; i <= length; i++) {
                array.set(i, next(level + 1));
            }
            return array;
        }

        private LuaTable map(long length, int level) {
            LuaTable map = new LuaTable();
            for (int i = 0; i < length; i++) {
                Object key = next(level + 1);
                Object value = next(level + 1);
                if (key == NIL || (key instanceof Double number && number.isNaN())) {
                    throw call.error("Bad data format in input.");
                }
                map.set(key, value);
            }
            return map;
        }
    }
}
