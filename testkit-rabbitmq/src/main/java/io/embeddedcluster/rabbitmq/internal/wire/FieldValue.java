package io.embeddedcluster.rabbitmq.internal.wire;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/**
 * A value in a table, with the type that RabbitMQ's errata give it.
 *
 * @spec https://www.rabbitmq.com/amqp-0-9-1-errata AMQP 0-9-1 Errata, section 3
 */
public sealed interface FieldValue
        permits FieldValue.Flag,
                FieldValue.Whole,
                FieldValue.Timestamp,
                FieldValue.Real,
                FieldValue.Decimal,
                FieldValue.Chars,
                FieldValue.Array,
                FieldValue.None,
                Table {

    /** {@return a long string} */
    static FieldValue of(String text) {
        return new Chars('S', text);
    }

    /** {@return a number of 64 bits} */
    static FieldValue of(long number) {
        return new Whole('l', number);
    }

    /** {@return an array of long strings} */
    static FieldValue of(List<String> texts) {
        return new Array(texts.stream().map(FieldValue::of).toList());
    }

    /** {@return the letter of the type} */
    char type();

    /** Writes the value without its type. */
    void write(FieldWriter out);

    /** {@return the value as the errors of RabbitMQ show it} */
    String shown();

    /** {@return the value of an integer of any width} */
    default OptionalLong asWhole() {
        return OptionalLong.empty();
    }

    /** {@return the value of a long string} */
    default Optional<String> asText() {
        return Optional.empty();
    }

    /** {@return whether both values are equal; the width of numbers and the type of strings do not count} */
    default boolean isEquivalentTo(FieldValue other) {
        return equals(other) || (asWhole().isPresent() && asWhole().equals(other.asWhole()));
    }

    /** {@return the name of the type in the errors of RabbitMQ} */
    default String typeName() {
        return switch (type()) {
            case 't' -> "bool";
            case 'b' -> "byte";
            case 'B' -> "unsignedbyte";
            case 's' -> "short";
            case 'u' -> "unsignedshort";
            case 'I' -> "signedint";
            case 'i' -> "unsignedint";
            case 'l' -> "long";
            case 'T' -> "timestamp";
            case 'f' -> "float";
            case 'd' -> "double";
            case 'D' -> "decimal";
            case 'S' -> "longstr";
            case 'x' -> "binary";
            case 'A' -> "array";
            case 'F' -> "table";
            default -> "void";
        };
    }

    /** Reads a type and a value. */
    static FieldValue read(FieldReader in) {
        char type = (char) in.octet();
        return switch (type) {
            case 't' -> new Flag(in.octet() != 0);
            case 'b' -> new Whole(type, (byte) in.octet());
            case 'B' -> new Whole(type, in.octet());
            case 's' -> new Whole(type, (short) in.int16());
            case 'u' -> new Whole(type, in.int16());
            case 'I' -> new Whole(type, in.int32());
            case 'i' -> new Whole(type, Integer.toUnsignedLong(in.int32()));
            case 'l', 'L' -> new Whole('l', in.int64());
            case 'T' -> new Timestamp(in.int64());
            case 'f' -> new Real(type, Float.intBitsToFloat(in.int32()));
            case 'd' -> new Real(type, Double.longBitsToDouble(in.int64()));
            case 'D' -> new Decimal(in.octet(), in.int32());
            case 'S', 'x' -> new Chars(type, in.longText());
            case 'A' -> Array.read(in.nested());
            case 'F' -> in.table();
            case 'V' -> new None();
            default -> throw in.malformed("the type of a value is " + (int) type);
        };
    }

    /** True or false. */
    record Flag(boolean value) implements FieldValue {
        @Override
        public char type() {
            return 't';
        }

        @Override
        public void write(FieldWriter out) {
            out.flag(value);
        }

        @Override
        public String shown() {
            return Boolean.toString(value);
        }
    }

    /** An integer of one of seven widths. */
    record Whole(char type, long value) implements FieldValue {
        @Override
        public void write(FieldWriter out) {
            switch (type) {
                case 'b', 'B' -> out.octet((int) value);
                case 's', 'u' -> out.int16((int) value);
                case 'I', 'i' -> out.int32((int) value);
                default -> out.int64(value);
            }
        }

        @Override
        public String shown() {
            return Long.toString(value);
        }

        @Override
        public OptionalLong asWhole() {
            return OptionalLong.of(value);
        }
    }

    /** A time in seconds since 1970. */
    record Timestamp(long seconds) implements FieldValue {
        @Override
        public char type() {
            return 'T';
        }

        @Override
        public void write(FieldWriter out) {
            out.int64(seconds);
        }

        @Override
        public String shown() {
            return Long.toUnsignedString(seconds);
        }
    }

    /** A floating-point number of 32 or 64 bits. */
    record Real(char type, double value) implements FieldValue {
        @Override
        public void write(FieldWriter out) {
            if (type == 'f') {
                out.int32(Float.floatToRawIntBits((float) value));
            } else {
                out.int64(Double.doubleToRawLongBits(value));
            }
        }

        @Override
        public String shown() {
            return Double.toString(value);
        }

        @Override
        public boolean isEquivalentTo(FieldValue other) {
            return other instanceof Real real && Double.compare(value, real.value) == 0;
        }
    }

    /** A number with a fixed number of decimal places. */
    record Decimal(int scale, int unscaled) implements FieldValue {
        @Override
        public char type() {
            return 'D';
        }

        @Override
        public void write(FieldWriter out) {
            out.octet(scale).int32(unscaled);
        }

        @Override
        public String shown() {
            return "{" + scale + "," + Integer.toUnsignedString(unscaled) + "}";
        }
    }

    /** A long string, or an array of bytes in the form of {@link Text}. */
    record Chars(char type, String value) implements FieldValue {
        @Override
        public void write(FieldWriter out) {
            out.longText(value);
        }

        @Override
        public String shown() {
            return value;
        }

        @Override
        public Optional<String> asText() {
            return type == 'S' ? Optional.of(value) : Optional.empty();
        }

        @Override
        public boolean isEquivalentTo(FieldValue other) {
            return other instanceof Chars chars && value.equals(chars.value);
        }
    }

    /** Values of any types. */
    record Array(List<FieldValue> values) implements FieldValue {
        static Array read(FieldReader in) {
            List<FieldValue> values = new ArrayList<>();
            while (in.hasMore()) {
                values.add(FieldValue.read(in));
            }
            return new Array(List.copyOf(values));
        }
        /** {@return the long strings among the values} */
        public List<String> texts() {
            return values.stream().flatMap(value -> value.asText().stream()).toList();
        }

        @Override
        public char type() {
            return 'A';
        }

        @Override
        public void write(FieldWriter out) {
            out.sized(inner -> values.forEach(value -> value.write(inner.octet(value.type()))));
        }

        @Override
        public String shown() {
            return values.stream()
                    .map(value -> "{" + value.typeName() + "," + value.shown() + "}")
                    .collect(Collectors.joining(",", "[", "]"));
        }
    }

    /** No value. */
    record None() implements FieldValue {
        @Override
        public char type() {
            return 'V';
        }

        @Override
        public void write(FieldWriter out) {}

        @Override
        public String shown() {
            return "undefined";
        }
    }
}
