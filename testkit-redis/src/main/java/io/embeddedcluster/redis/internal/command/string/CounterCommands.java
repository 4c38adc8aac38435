package io.embeddedcluster.redis.internal.command.string;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.data.StringValue;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.LongDouble;
import io.embeddedcluster.redis.internal.wire.Numbers;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.List;
import java.util.Optional;

/** The commands that count with strings. */
public final class CounterCommands {

    private static final String[] FLAGS = {"write", "denyoom", "fast"};

    private CounterCommands() {}

    /** Adds the commands. */
    public static void addTo(CommandTable table) {
        table.add(CommandSpec.write("decr", 2).withFlags(FLAGS), call -> add(call, -1));
        table.add(CommandSpec.write("decrby", 3).withFlags(FLAGS), CounterCommands::subtract);
        table.add(CommandSpec.write("incr", 2).withFlags(FLAGS), call -> add(call, 1));
        table.add(CommandSpec.write("incrby", 3).withFlags(FLAGS), call -> add(call, call.whole(2)));
        table.add(CommandSpec.write("incrbyfloat", 3).withFlags(FLAGS), CounterCommands::addReal);
    }

    private static Reply subtract(Call call) {
        long decrement = call.whole(2);
        if (decrement == Long.MIN_VALUE) {
            throw new CommandException("ERR decrement would overflow");
        }
        return add(call, -decrement);
    }

    private static Reply add(Call call, long increment) {
        Optional<Bytes> present = StringCommands.string(call, 1);
        long number = present.isEmpty()
                ? 0
                : Numbers.whole(present.get())
                        .orElseThrow(() -> new CommandException("ERR value is not an integer or out of range"));
        long sum = number + increment;
        if (((number ^ sum) & (increment ^ sum)) < 0) {
            throw new CommandException("ERR increment or decrement would overflow");
        }
        call.keys().replace(call.argument(1), new StringValue(Bytes.of(sum)));
        return Reply.of(sum);
    }

    private static Reply addReal(Call call) {
        Optional<Bytes> present = StringCommands.string(call, 1);
        LongDouble number = present.isEmpty() ? LongDouble.ZERO : real(present.get());
        LongDouble sum = number.plus(real(call.argument(2)));
        if (!sum.isFinite()) {
            throw new CommandException("ERR increment would produce NaN or Infinity");
        }
        Bytes text = sum.text();
        call.keys().replace(call.argument(1), new StringValue(text));
        // Another machine can calculate with other floating-point numbers.
        call.replaceEffects(List.of(Call.command("SET", call.argument(1), text, "KEEPTTL")));
        return Reply.of(text);
    }

    private static LongDouble real(Bytes text) {
        return LongDouble.parse(text).orElseThrow(() -> new CommandException("ERR value is not a valid float"));
    }
}
