package io.embeddedcluster.redis.internal.command.script;

import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.Locale;
import java.util.function.IntBinaryOperator;

/** The table {@code bit}, for integers of 32 bits. */
final class BitLibrary {

    private static final int MOST_DIGITS = 8;

    private BitLibrary() {}

    static LuaTable table() {
        LuaTable bit = new LuaTable();
        bit.add("tobit", call -> result(number(call, 1)));
        bit.add("bnot", call -> result(~number(call, 1)));
        bit.add("bswap", call -> result(Integer.reverseBytes(number(call, 1))));
        addForAll(bit, "band", (a, b) -> a & b);
        addForAll(bit, "bor", (a, b) -> a | b);
        addForAll(bit, "bxor", (a, b) -> a ^ b);
        addShift(bit, "lshift", (number, count) -> number << count);
        addShift(bit, "rshift", (number, count) -> number >>> count);
        addShift(bit, "arshift", (number, count) -> number >> count);
        addShift(bit, "rol", Integer::rotateLeft);
        addShift(bit, "ror", Integer::rotateRight);
        bit.add("tohex", call -> {
            int wanted = call.isMissing(2) ? MOST_DIGITS : number(call, 2);
            int count = (int) Math.min(MOST_DIGITS, Math.abs((long) wanted));
            String digits = String.format(Locale.ROOT, "%08x", number(call, 1)).substring(MOST_DIGITS - count);
            return new Object[] {Bytes.of(wanted < 0 ? digits.toUpperCase(Locale.ROOT) : digits)};
        });
        return bit;
    }

    private static void addForAll(LuaTable bit, String name, IntBinaryOperator operator) {
        bit.add(name, call -> {
            int number = number(call, 1);
            for (int i = 2; i <= call.count(); i++) {
                number = operator.applyAsInt(number, number(call, i));
            }
            return result(number);
        });
    }

    private static void addShift(LuaTable bit, String name, IntBinaryOperator operator) {
        bit.add(name, call -> result(operator.applyAsInt(number(call, 1), number(call, 2) & 31)));
    }

    /** {@return a number, rounded, with its lowest 32 bits} */
    private static int number(Arguments call, int index) {
        return (int) (long) Math.rint(call.number(index));
    }

    private static Object[] result(int number) {
        return new Object[] {(double) number};
    }
}
