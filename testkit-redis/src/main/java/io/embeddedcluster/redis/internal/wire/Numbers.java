package io.embeddedcluster.redis.internal.wire;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/** Numbers as Redis reads and writes them in texts. */
public final class Numbers {

    /** Up to it, a whole number is written as an integer. */
    private static final double LARGEST_WHOLE = 1L << 62;

    /** A number of so many decimal digits is the same after it was a {@code double}. */
    private static final int SURE_DIGITS = 15;

    /** With more zeros beside its digits, a number has an exponent. */
    private static final int MOST_ZEROS = 7;

    private Numbers() {}

    /** {@return the number, if the bytes are an integer of 64 bits without any other character} */
    public static OptionalLong whole(Bytes bytes) {
        boolean isNegative = bytes.length() > 1 && bytes.at(0) == '-';
        int first = isNegative ? 1 : 0;
        if (bytes.length() == 0 || (bytes.at(first) == '0' && bytes.length() > 1)) {
            return OptionalLong.empty();
        }
        long negated = 0; // the smallest long has no positive counterpart
        for (int index = first; index < bytes.length(); index++) {
            int digit = bytes.at(index) - '0';
            if (digit < 0 || digit > 9 || negated < (Long.MIN_VALUE + digit) / 10) {
                return OptionalLong.empty();
            }
            negated = negated * 10 - digit;
        }
        if (isNegative) {
            return OptionalLong.of(negated);
        }
        return negated == Long.MIN_VALUE ? OptionalLong.empty() : OptionalLong.of(-negated);
    }

    /** {@return the number, if the bytes are a floating-point number of 64 bits or an infinity} */
    public static OptionalDouble real(Bytes bytes) {
        String text = bytes.text();
        OptionalDouble number = parse(text);
        boolean isOutOfRange = number.isPresent()
                && (number.getAsDouble() == 0
                        ? !Syntax.ZERO.matcher(text).lookingAt()
                        : Double.isInfinite(number.getAsDouble())
                                && !Syntax.INFINITY.matcher(text).matches());
        return isOutOfRange ? OptionalDouble.empty() : number;
    }

    /**
     * Returns the number, if the bytes are a bound of a range. Unlike {@link #real}, it can be out of range, and can have spaces before it. No bytes
     * mean 0.
     */
    public static OptionalDouble bound(Bytes bytes) {
        return bytes.length() == 0 ? OptionalDouble.of(0) : parse(bytes.text().stripLeading());
    }

    private static OptionalDouble parse(String text) {
        if (Syntax.INFINITY.matcher(text).matches()) {
            return OptionalDouble.of(text.startsWith("-") ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY);
        }
        if (Syntax.DECIMAL.matcher(text).matches()) {
            return OptionalDouble.of(Double.parseDouble(text));
        }
        if (Syntax.HEXADECIMAL.matcher(text).matches()) {
            // Java needs an exponent.
            return OptionalDouble.of(Double.parseDouble(text.matches(".*[pP].*") ? text : text + "p0"));
        }
        return OptionalDouble.empty();
    }

    /** {@return the shortest text that gives the same number, as Redis 7.2 writes it} */
    public static String text(double number) {
        if (Double.isInfinite(number)) {
            return number > 0 ? "inf" : "-inf";
        }
        if (number == Math.rint(number) && Math.abs(number) <= LARGEST_WHOLE) {
            return number == 0 && 1 / number < 0 ? "-0" : Long.toString((long) number);
        }
        BigDecimal decimal = shortest(number);
        String digits = decimal.unscaledValue().abs().toString();
        int exponent = digits.length() - 1 - decimal.scale();
        boolean isPlain = decimal.scale() <= 0
                ? exponent < digits.length() + MOST_ZEROS
                : decimal.scale() < MOST_ZEROS || Math.abs(exponent) < 4;
        if (isPlain) {
            return decimal.toPlainString();
        }
        return (number < 0 ? "-" : "")
                + digits.charAt(0)
                + (digits.length() > 1 ? "." + digits.substring(1) : "")
                + (exponent < 0 ? "e-" : "e+")
                + Math.abs(exponent);
    }

    private static BigDecimal shortest(double number) {
        BigDecimal exact = new BigDecimal(number);
        int digits = SURE_DIGITS;
        while (exact.round(new MathContext(digits)).doubleValue() != number) {
            digits++;
        }
        return exact.round(new MathContext(digits)).stripTrailingZeros();
    }

    /** The forms of floating-point numbers. Most tests use none, and need not wait until the patterns are compiled. */
    private static final class Syntax {
        static final Pattern INFINITY = Pattern.compile("(?i)[+-]?inf(inity)?");
        static final Pattern DECIMAL = Pattern.compile("[+-]?(\\d+\\.?\\d*|\\.\\d+)([eE][+-]?\\d+)?");
        static final Pattern HEXADECIMAL =
                Pattern.compile("[+-]?0[xX](\\p{XDigit}+\\.?\\p{XDigit}*|\\.\\p{XDigit}+)([pP][+-]?\\d+)?");
        static final Pattern ZERO = Pattern.compile("[+-]?(0[xX])?[0.]+([eEpP]|$)");
    }
}
