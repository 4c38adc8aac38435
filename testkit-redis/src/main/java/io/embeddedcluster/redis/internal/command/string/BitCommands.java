package io.embeddedcluster.redis.internal.command.string;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.data.StringValue;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.HeapCost;
import io.embeddedcluster.redis.internal.wire.HeapMeter;
import io.embeddedcluster.redis.internal.wire.Numbers;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.IntBinaryOperator;

/** The commands that use a string as a list of bits. {@link BitFieldCommands} has the commands for numbers of several bits. */
public final class BitCommands {

    private static final StringValue EMPTY = new StringValue(Bytes.EMPTY);

    private BitCommands() {}

    /** Adds the commands. */
    public static void addTo(CommandTable table) {
        table.add(CommandSpec.read("bitcount", -2), BitCommands::count);
        table.add(CommandSpec.write("bitop", -4).withKeys(2, -1, 1), BitCommands::combine);
        table.add(CommandSpec.read("bitpos", -3), BitCommands::position);
        table.add(CommandSpec.read("getbit", 3).withFlags("readonly", "fast"), BitCommands::get);
        table.add(CommandSpec.write("setbit", 4), BitCommands::set);
    }

    /** {@return the string of the first key for reading} */
    static StringValue string(Call call) {
        return call.keys().find(call.argument(1), StringValue.class).orElse(EMPTY);
    }

    /**
     * Returns the string of the first key for a change.
     *
     * @param leastLength of the string after the change
     * @throws CommandException if the heap has no room for the string
     */
    static StringValue changeable(Call call, long leastLength) {
        HeapMeter.require("The string", leastLength);
        call.keys().requireRoom(string(call).growthBytes(leastLength));
        return call.keys().findOrAdd(call.argument(1), StringValue.class, () -> new StringValue(Bytes.EMPTY));
    }

    private static Reply get(Call call) {
        long offset = offset(call.argument(2), 1);
        return Reply.of(string(call).bits(offset, 1));
    }

    private static Reply set(Call call) {
        long offset = offset(call.argument(2), 1);
        long bit = Numbers.whole(call.argument(3)).orElse(-1);
        if (bit != 0 && bit != 1) {
            throw new CommandException("ERR bit is not an integer or out of range");
        }
        StringValue value = changeable(call, offset / Byte.SIZE + 1);
        int length = value.length();
        long old = value.bits(offset, 1);
        value.putBits(offset, 1, bit);
        if (old != bit || value.length() > length) {
            call.keys().changed(call.argument(1));
        }
        return Reply.of(old);
    }

    /**
     * Returns the index of a bit.
     *
     * @param unit by which the argument is multiplied
     * @throws CommandException if no string is long enough for this bit
     */
    static long offset(Bytes argument, int unit) {
        OptionalLong offset = Numbers.whole(argument);
        if (offset.isEmpty()
                || offset.getAsLong() < 0
                || offset.getAsLong() >= SubstringCommands.MOST_BYTES * Byte.SIZE / unit) {
            throw new CommandException("ERR bit offset is not an integer or out of range");
        }
        return offset.getAsLong() * unit;
    }

    private static Reply count(Call call) {
        StringValue value = string(call);
        if (value.length() == 0) {
            return Reply.of(0);
        }
        if (call.count() == 3 || call.count() > 5) {
            throw CommandException.syntax();
        }
        // observed: if both numbers count from the end, BITCOUNT compares them before it looks at the length, in
        // contrast to BITPOS.
        if (call.count() > 3 && call.whole(2) > call.whole(3) && call.whole(2) < 0) {
            return Reply.of(0);
        }
        BitRange range = BitRange.of(call, 2, value.length());
        long count = 0;
        long i = range.first();
        while (i <= range.last()) {
            int step = range.step(i);
            count += Long.bitCount(value.bits(i, step));
            i += step;
        }
        return Reply.of(count);
    }

    private static Reply position(Call call) {
        long bit = call.whole(2);
        if (bit != 0 && bit != 1) {
            throw new CommandException("ERR The bit argument must be 1 or 0.");
        }
        StringValue value = string(call);
        if (value.length() == 0) {
            return Reply.of(-bit);
        }
        BitRange range = BitRange.of(call, 3, value.length());
        long i = range.first();
        while (i <= range.last()) {
            int step = range.step(i);
            long bits = value.bits(i, step);
            if (bits == (bit == 1 ? 0 : (1L << step) - 1)) {
                i += step;
            } else if (value.bits(i, 1) == bit) {
                return Reply.of(i);
            } else {
                i++;
            }
        }
        // Without an end, the string counts as if zeros followed it.
        boolean isFound = bit == 0 && call.count() < 5 && range.first() <= range.last();
        return Reply.of(isFound ? i : -1);
    }

    private static Reply combine(Call call) {
        List<Bytes> keys = call.argumentsFrom(3);
        IntBinaryOperator operator;
        if (call.isWord(1, "and")) {
            operator = (a, b) -> a & b;
        } else if (call.isWord(1, "or")) {
            operator = (a, b) -> a | b;
        } else if (call.isWord(1, "xor") || call.isWord(1, "not")) {
            operator = (a, b) -> a ^ b;
        } else {
            throw CommandException.syntax();
        }
        boolean isInverted = call.isWord(1, "not");
        if (isInverted && keys.size() > 1) {
            throw new CommandException("ERR BITOP NOT must be called with a single source key.");
        }
        List<StringValue> values = keys.stream()
                .map(key -> call.keys().find(key, StringValue.class).orElse(EMPTY))
                .toList();
        int length = values.stream().mapToInt(StringValue::length).max().orElse(0);
        call.keys().requireRoom(HeapCost.ofArray(length));
        byte[] result = new byte[length];
        for (int i = 0; i < length; i++) {
            int combined = values.getFirst().at(i);
            for (int other = 1; other < values.size(); other++) {
                combined = operator.applyAsInt(combined, values.get(other).at(i));
            }
            result[i] = (byte) (isInverted ? ~combined : combined);
        }
        if (result.length == 0) {
            call.keys().remove(call.argument(2));
        } else {
            call.keys().put(call.argument(2), new StringValue(Bytes.wrap(result)));
        }
        return Reply.of(result.length);
    }
}
