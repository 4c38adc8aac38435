package io.embeddedcluster.redis.internal.command.script;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.HeapMeter;
import java.io.ByteArrayOutputStream;
import java.util.Map;

/** Writes values in the shortest form that MessagePack has for them. */
final class MessagePackWriter {

    /**
     * The nesting depth of the tables that {@code cmsgpack.pack} encodes in a Lua script, as in Redis. A deeper table is encoded as
     * nil.
     */
    @Limit("Redis")
    private static final int MOST_LEVELS = 16;

    private final ByteArrayOutputStream written = new ByteArrayOutputStream();

    Bytes written() {
        return Bytes.wrap(written.toByteArray());
    }

    void write(Object value, int level) {
        HeapMeter.require("The packed value", 2L * written.size());
        switch (value) {
            case Bytes text -> {
                writeLength(text.length(), 0xa0, 32, 0xd9, 1);
                written.writeBytes(text.toArray());
            }
            case Double number -> writeNumber(number);
            case Boolean truth -> written.write(truth ? 0xc3 : 0xc2);
            case LuaTable table when level < MOST_LEVELS -> writeTable(table, level + 1);
            default -> written.write(0xc0);
        }
    }

    private void writeNumber(double number) {
        if (number == (long) number && Math.abs(number) < 0x1p63) {
            writeWhole((long) number);
        } else if (number == (float) number) {
            written.write(0xca);
            writeBytes(Float.floatToRawIntBits((float) number), 4);
        } else {
            written.write(0xcb);
            // On x86, a calculation without a result gives a NaN with a sign.
            writeBytes(Double.isNaN(number) ? 0xfff8L << 48 : Double.doubleToRawLongBits(number), 8);
        }
    }

    private void writeWhole(long number) {
        if (number >= -32 && number < 128) {
            written.write((int) number);
            return;
        }
        int bits = number > 0 ? Long.SIZE - Long.numberOfLeadingZeros(number) : 65 - Long.numberOfLeadingZeros(~number);
        int exponent = bits <= 8 ? 0 : bits <= 16 ? 1 : bits <= 32 ? 2 : 3;
        written.write((number > 0 ? 0xcc : 0xd0) + exponent);
        writeBytes(number, 1 << exponent);
    }

    private void writeBytes(long number, int count) {
        for (int i = count - 1; i >= 0; i--) {
            written.write((int) (number >>> (Byte.SIZE * i)));
        }
    }

    /**
     * Writes the type and length of a value.
     *
     * @param shortType the type of a value that is shorter than the limit, to which the length is added
     * @param type the first type for other lengths, whose length has this number of bytes. Each next type has twice as many
     */
    private void writeLength(int length, int shortType, int limit, int type, int bytes) {
        if (length < limit) {
            written.write(shortType + length);
            return;
        }
        int size = bytes;
        int longType = type;
        while (size < 4 && length >= 1 << (Byte.SIZE * size)) {
            size *= 2;
            longType++;
        }
        written.write(longType);
        writeBytes(length, size);
    }

    private void writeTable(LuaTable table, int level) {
        int count = 0;
        double last = 0;
        boolean isArray = true;
        for (Map.Entry<Object, Object> entry : table.entries()) {
            count++;
            isArray &= entry.getKey() instanceof Double key && key > 0 && key == Math.rint(key);
            last = entry.getKey() instanceof Double key ? Math.max(last, key) : last;
        }
        if (isArray && last == count) {
            writeLength(count, 0x90, 16, 0xdc, 2);
            for (int i = 1; i <= count; i++) {
                write(table.get(i), level);
            }
            return;
        }
        writeLength(count, 0x80, 16, 0xde, 2);
        for (Map.Entry<Object, Object> entry : table.entries()) {
            write(entry.getKey(), level);
            write(entry.getValue(), level);
        }
    }
}
