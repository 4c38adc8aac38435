package io.embeddedcluster.redis.internal.command.script;

import io.embeddedcluster.redis.internal.wire.Bytes;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;

/** The table {@code struct}, which puts numbers and strings into bytes and reads them back. Redisson uses it for its maps. */
final class StructLibrary {

    private static final int LARGEST_NUMBER = 32;
    private static final int LARGEST_ALIGNMENT = 8;

    private StructLibrary() {}

    static LuaTable table() {
        LuaTable struct = new LuaTable();
        struct.add("pack", StructLibrary::pack);
        struct.add("unpack", StructLibrary::unpack);
        struct.add("size", StructLibrary::size);
        return struct;
    }

    private static Object[] pack(Arguments call) {
        Format format = new Format(call);
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        int index = 2;
        while (format.next()) {
            packed.writeBytes(new byte[format.padding(packed.size())]);
            switch (format.option) {
                case 'x' -> packed.write(0);
                case 'f' -> format.write(packed, Float.floatToRawIntBits((float) number(call, index++)));
                case 'd' -> format.write(packed, Double.doubleToRawLongBits(number(call, index++)));
                case 'c', 's' -> {
                    Bytes text = call.text(index++);
                    int length = format.size == 0 ? text.length() : format.size;
                    if (text.length() < length) {
                        throw call.wrong(index, "string too short");
                    }
                    packed.writeBytes(text.slice(0, length).toArray());
                    if (format.option == 's') {
                        packed.write(0);
                    }
                }
                default -> format.write(packed, unsigned(number(call, index++)));
            }
        }
        return new Object[] {Bytes.wrap(packed.toByteArray())};
    }

    private static double number(Arguments call, int index) {
        if (index > call.count()) {
            // observed: 7.2 puts a mark behind the arguments, so the message does not say "no value".
            throw call.wrong(index, "number expected, got nil");
        }
        return call.number(index);
    }

    private static long unsigned(double number) {
        return number >= Long.MAX_VALUE ? (long) (number - 0x1p63) + Long.MIN_VALUE : Values.whole(number);
    }

    private static Object[] unpack(Arguments call) {
        Format format = new Format(call);
        Bytes data = call.text(2);
        long start = call.whole(3, 1);
        if (start < 1) {
            throw call.wrong(3, "offset must be 1 or greater");
        }
        int position = (int) Math.min(start - 1, Integer.MAX_VALUE / 2);
        List<Object> values = new ArrayList<>();
        while (format.next()) {
            position += format.padding(position);
            requireLength(call, data, position, format.size);
            switch (format.option) {
                case 'x' -> {}
                case 'f' -> values.add((double) Float.intBitsToFloat((int) format.read(data, position)));
                case 'd' -> values.add(Double.longBitsToDouble(format.read(data, position)));
                case 'c' -> {
                    if (format.size == 0) {
                        Object last = values.isEmpty() ? Bytes.EMPTY : values.remove(values.size() - 1);
                        format.size = (int)
                                Values.number(last).orElseThrow(() -> call.error("format 'c0' needs a previous size"));
                        requireLength(call, data, position, format.size);
                    }
                    values.add(data.slice(position, position + format.size));
                }
                case 's' -> {
                    int end = position;
                    while (end < data.length() && data.at(end) != 0) {
                        end++;
                    }
                    if (end == data.length()) {
                        throw call.error("unfinished string in data");
                    }
                    values.add(data.slice(position, end));
                    position = end + 1;
                }
                default -> values.add(format.number(format.read(data, position)));
            }
            position += format.size;
        }
        values.add((double) (position + 1));
        return values.toArray();
    }

    private static void requireLength(Arguments call, Bytes data, int position, int size) {
        if (size < 0 || position > data.length() - size) {
            throw call.wrong(2, "data string too short");
        }
    }

    private static Object[] size(Arguments call) {
        Format format = new Format(call);
        int size = 0;
        while (format.next()) {
            if (format.option == 's') {
                throw call.wrong(1, "option 's' has no fixed size");
            }
            if (format.option == 'c' && format.size == 0) {
                throw call.wrong(1, "option 'c0' has no fixed size");
            }
            size += format.padding(size) + format.size;
        }
        return new Object[] {(double) size};
    }

    /** Reads a format, such as {@code >I2c0}: one element after the other, with the order and alignment of its bytes. */
    private static final class Format {

        private final Arguments call;
        private final String text;
        private int position;
        private boolean isBigEndian;
        private int alignment = 1;
        private char option;
        private int size;

        Format(Arguments call) {
            this.call = call;
            this.text = Values.latin(call.text(1));
        }

        /** Goes to the next element. Returns false at the end. */
        boolean next() {
            while (position < text.length()) {
                option = text.charAt(position);
                position++;
                switch (option) {
                    case '<', '>' -> isBigEndian = option == '>';
                    case ' ' -> {}
                    case '!' -> alignment = alignment(count(LARGEST_ALIGNMENT));
                    default -> {
                        size = size();
                        return true;
                    }
                }
            }
            return false;
        }

        private int alignment(int wanted) {
            if (Integer.bitCount(wanted) != 1) {
                throw call.error("alignment " + wanted + " is not a power of 2");
            }
            return wanted;
        }

        private int size() {
            return switch (option) {
                case 'b', 'B', 'x' -> 1;
                case 'h', 'H' -> 2;
                case 'f' -> 4;
                case 'l', 'L', 'T', 'd' -> 8;
                case 's' -> 0;
                case 'c' -> count(1);
                case 'i', 'I' -> {
                    int wanted = count(4);
                    if (wanted > LARGEST_NUMBER) {
                        throw call.error("integral size " + wanted + " is larger than limit of " + LARGEST_NUMBER);
                    }
                    yield wanted;
                }
                default -> throw call.wrong(1, "invalid format option '" + option + "'");
            };
        }

        private int count(int otherwise) {
            int start = position;
            while (position < text.length() && Character.isDigit(text.charAt(position))) {
                position++;
            }
            if (position - start > 9) {
                throw call.error("integral size overflow");
            }
            return start == position ? otherwise : Integer.parseInt(text.substring(start, position));
        }

        /** {@return how many bytes stand before the element, so that it begins at a multiple of its size} */
        int padding(int written) {
            int multiple = Math.min(size, alignment);
            return multiple == 0 || option == 'c' ? 0 : -written & (multiple - 1);
        }

        void write(ByteArrayOutputStream packed, long number) {
            for (int i = 0; i < size; i++) {
                int index = isBigEndian ? size - 1 - i : i;
                packed.write(index < Long.BYTES ? (int) (number >>> (Byte.SIZE * index)) : 0);
            }
        }

        long read(Bytes data, int start) {
            long number = 0;
            for (int i = 0; i < size; i++) {
                number = number << Byte.SIZE | data.at(isBigEndian ? start + i : start + size - 1 - i);
            }
            return number;
        }

        /** {@return an integer with its sign, if the element has one} */
        double number(long bits) {
            if (Character.isLowerCase(option)) {
                int unused = Math.max(0, Long.SIZE - Byte.SIZE * size);
                return bits << unused >> unused;
            }
            return bits >= 0 ? bits : bits + 0x1p64;
        }
    }
}
