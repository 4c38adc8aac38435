package io.embeddedcluster.redis.internal.command.script;

import static io.embeddedcluster.redis.internal.command.script.Nil.NIL;

import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Numbers;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.OptionalDouble;

/** Types and conversions of values. */
final class Values {

    /** No values. */
    static final Object[] NONE = {};

    private Values() {}

    /** {@return the name of the value's type} */
    @SuppressWarnings("ReferenceEquality") // only the same object counts
    static String type(Object value) {
        return switch (value) {
            case NIL -> "nil";
            case Boolean _ -> "boolean";
            case Double _ -> "number";
            case Bytes _ -> "string";
            case LuaTable _ -> "table";
            default -> value == JsonLibrary.NULL ? "userdata" : value.toString().toLowerCase(Locale.ROOT);
        };
    }

    /** {@return the number that a value is, or that its text stands for} */
    static OptionalDouble number(Object value) {
        if (value instanceof Double number) {
            return OptionalDouble.of(number);
        }
        return value instanceof Bytes text ? parse(text) : OptionalDouble.empty();
    }

    private static OptionalDouble parse(Bytes bytes) {
        String text = latin(bytes);
        int start = 0;
        int end = text.length();
        while (start < end && isSpace(text.charAt(start))) {
            start++;
        }
        while (end > start && isSpace(text.charAt(end - 1))) {
            end--;
        }
        if (text.substring(start, end).matches("(?i)[+-]?nan")) {
            return OptionalDouble.of(Double.NaN);
        }
        return start == end ? OptionalDouble.empty() : Numbers.bound(bytes.slice(start, end));
    }

    /** {@return whether C calls this character a space} */
    static boolean isSpace(int character) {
        return character == ' ' || (character >= '\t' && character <= '\r');
    }

    /** {@return whether the value is a string or a number, which Lua converts to a string if it needs one} */
    static boolean isText(Object value) {
        return value instanceof Bytes || value instanceof Double;
    }

    /** {@return a number as the integer that C makes of it on common processors} */
    static long whole(double number) {
        return number >= Long.MIN_VALUE && number < -(double) Long.MIN_VALUE ? (long) number : Long.MIN_VALUE;
    }

    /** {@return a string with one character for each byte} */
    static String latin(Bytes bytes) {
        return new String(bytes.toArray(), StandardCharsets.ISO_8859_1);
    }

    /** {@return the bytes of a string that has one character for each byte} */
    static Bytes bytes(String latin) {
        return Bytes.wrap(latin.getBytes(StandardCharsets.ISO_8859_1));
    }
}
