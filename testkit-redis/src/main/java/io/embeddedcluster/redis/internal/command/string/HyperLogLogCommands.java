package io.embeddedcluster.redis.internal.command.string;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.data.HyperLogLog;
import io.embeddedcluster.redis.internal.data.StringValue;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.Optional;

/** The commands that estimate how many different elements there are. */
public final class HyperLogLogCommands {

    private HyperLogLogCommands() {}

    /** Adds the commands. */
    public static void addTo(CommandTable table) {
        table.add(CommandSpec.write("pfadd", -2).withFlags("write", "denyoom", "fast"), HyperLogLogCommands::add);
        table.add(CommandSpec.read("pfcount", -2).withKeys(1, -1, 1), HyperLogLogCommands::count);
        table.add(CommandSpec.write("pfmerge", -2).withKeys(1, -1, 1), HyperLogLogCommands::merge);
    }

    private static Reply add(Call call) {
        Bytes key = call.argument(1);
        Optional<HyperLogLog> present = find(call, key);
        HyperLogLog value = present.orElseGet(HyperLogLog::new);
        boolean hasChanged = present.isEmpty();
        for (Bytes element : call.argumentsFrom(2)) {
            hasChanged |= value.add(element);
        }
        if (hasChanged) {
            store(call, key, value);
        }
        return Reply.of(hasChanged);
    }

    private static Reply count(Call call) {
        Bytes key = call.argument(1);
        if (call.count() > 2) {
            return Reply.of(union(call, HyperLogLog.withoutRuns()).count());
        }
        Optional<HyperLogLog> present = find(call, key);
        if (present.isEmpty()) {
            return Reply.of(0);
        }
        HyperLogLog value = present.get();
        if (value.storedCount().isEmpty()) {
            value.count();
            store(call, key, value);
        }
        return Reply.of(value.storedCount().orElseThrow());
    }

    private static Reply merge(Call call) {
        HyperLogLog sources = union(call, new HyperLogLog());
        HyperLogLog merged = find(call, call.argument(1)).orElseGet(HyperLogLog::new);
        merged.addAll(sources);
        merged.forgetEstimate();
        store(call, call.argument(1), merged);
        return Reply.OK;
    }

    private static HyperLogLog union(Call call, HyperLogLog all) {
        for (Bytes key : call.argumentsFrom(1)) {
            find(call, key).ifPresent(all::addAll);
        }
        return all;
    }

    private static Optional<HyperLogLog> find(Call call, Bytes key) {
        return call.keys().find(key, StringValue.class).map(value -> {
            try {
                return HyperLogLog.parse(value.bytes())
                        .orElseThrow(
                                () -> new CommandException("WRONGTYPE Key is not a valid HyperLogLog string value."));
            } catch (IllegalArgumentException e) {
                throw new CommandException("INVALIDOBJ Corrupted HLL object detected");
            }
        });
    }

    private static void store(Call call, Bytes key, HyperLogLog value) {
        call.keys().replace(key, new StringValue(value.toBytes()));
    }
}
