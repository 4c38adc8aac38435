package io.embeddedcluster.redis.internal.command.string;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.data.BitNumber;
import io.embeddedcluster.redis.internal.data.BitNumber.Overflow;
import io.embeddedcluster.redis.internal.data.StringValue;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Numbers;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** The commands that use a string as a list of numbers with any count of bits. */
public final class BitFieldCommands {

    private BitFieldCommands() {}

    /** Adds the commands. */
    public static void addTo(CommandTable table) {
        table.add(CommandSpec.write("bitfield", -2), BitFieldCommands::run);
        table.add(CommandSpec.read("bitfield_ro", -2).withFlags("readonly", "fast"), BitFieldCommands::run);
    }

    private static Reply run(Call call) {
        List<Step> steps = steps(call);
        boolean changes = steps.stream().anyMatch(step -> step.kind != Kind.GET);
        if (changes && call.name().equals("bitfield_ro")) {
            throw new CommandException("ERR BITFIELD_RO only supports the GET subcommand");
        }
        long end = steps.stream()
                .filter(step -> step.kind != Kind.GET)
                .mapToLong(step -> step.offset + step.number.bits())
                .max()
                .orElse(0);
        StringValue value =
                changes ? BitCommands.changeable(call, Math.ceilDiv(end, Byte.SIZE)) : BitCommands.string(call);
        int length = value.length();
        if (changes) {
            value.putBits(end - 1, 1, value.bits(end - 1, 1));
        }
        boolean hasChanged = value.length() > length;
        List<Reply> replies = new ArrayList<>();
        for (Step step : steps) {
            long old = step.number.read(value, step.offset);
            replies.add(step.run(value));
            hasChanged |= step.number.read(value, step.offset) != old;
        }
        if (hasChanged) {
            call.keys().changed(call.argument(1));
        }
        return Reply.of(replies);
    }

    private static List<Step> steps(Call call) {
        List<Step> steps = new ArrayList<>();
        Overflow overflow = Overflow.WRAP;
        int i = 2;
        while (i < call.count()) {
            if (call.isWord(i, "overflow") && i + 1 < call.count()) {
                overflow = overflow(call.argument(i + 1));
                i += 2;
                continue;
            }
            Kind kind = kind(call, i);
            BitNumber number = number(call.argument(i + 1));
            Bytes place = call.argument(i + 2);
            boolean isIndex = place.length() > 0 && place.at(0) == '#';
            long offset = isIndex
                    ? BitCommands.offset(place.slice(1, place.length()), number.bits())
                    : BitCommands.offset(place, 1);
            long operand = kind == Kind.GET ? 0 : call.whole(i + 3);
            steps.add(new Step(kind, number, offset, operand, overflow));
            i += kind == Kind.GET ? 3 : 4;
        }
        return steps;
    }

    private static Kind kind(Call call, int index) {
        int left = call.count() - index - 1;
        if (call.isWord(index, "get") && left >= 2) {
            return Kind.GET;
        } else if (call.isWord(index, "set") && left >= 3) {
            return Kind.SET;
        } else if (call.isWord(index, "incrby") && left >= 3) {
            return Kind.ADD;
        }
        throw CommandException.syntax();
    }

    private static Overflow overflow(Bytes argument) {
        for (Overflow overflow : Overflow.values()) {
            if (argument.isWord(overflow.name())) {
                return overflow;
            }
        }
        throw new CommandException("ERR Invalid OVERFLOW type specified");
    }

    private static BitNumber number(Bytes type) {
        boolean isSigned = type.length() > 0 && type.at(0) == 'i';
        if (isSigned || (type.length() > 0 && type.at(0) == 'u')) {
            OptionalLong bits = Numbers.whole(type.slice(1, type.length()));
            if (bits.isPresent() && bits.getAsLong() > 0 && bits.getAsLong() <= (isSigned ? 64 : 63)) {
                return new BitNumber(isSigned, (int) bits.getAsLong());
            }
        }
        throw new CommandException(
                "ERR Invalid bitfield type. Use something like i16 u8. Note that u64 is not supported but i64 is.");
    }

    private enum Kind {
        GET,
        SET,
        ADD
    }

    /** One part of a request. */
    private record Step(Kind kind, BitNumber number, long offset, long operand, Overflow overflow) {

        Reply run(StringValue value) {
            long old = number.read(value, offset);
            if (kind == Kind.GET) {
                return Reply.of(old);
            }
            OptionalLong changed = kind == Kind.SET ? number.of(operand, overflow) : number.sum(old, operand, overflow);
            if (changed.isEmpty()) {
                return Reply.NULL;
            }
            value.putBits(offset, number.bits(), changed.getAsLong());
            return Reply.of(kind == Kind.SET ? old : changed.getAsLong());
        }
    }
}
