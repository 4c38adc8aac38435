package io.embeddedcluster.redis.internal.command.key;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.Settings;
import io.embeddedcluster.redis.internal.data.Value;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.function.BiFunction;

/** The subcommands of {@code OBJECT}. They tell how a real server would store a value, because tools show it. */
public final class ObjectCommands {

    private static final int MILLIS_PER_SECOND = 1000;

    private ObjectCommands() {}

    /** Adds the commands. */
    public static void addTo(CommandTable table, Settings settings) {
        add(table, "encoding", (call, value) -> Reply.of(value.encoding()));
        add(table, "freq", (call, value) -> {
            requirePolicy(settings, true, "not selected, access frequency");
            return Reply.of(call.keys().frequency(call.argument(2)));
        });
        add(table, "idletime", (call, value) -> {
            requirePolicy(settings, false, "selected, idle time");
            return Reply.of(call.keys().idleMillis(call.argument(2)) / MILLIS_PER_SECOND);
        });
        add(table, "refcount", (call, value) -> Reply.of(value.references()));
    }

    private static void requirePolicy(Settings settings, boolean isLfu, String problem) {
        if (settings.text("maxmemory-policy").endsWith("lfu") != isLfu) {
            throw new CommandException(
                    "ERR An LFU maxmemory policy is " + problem + " not tracked."
                            + " Please note that when switching between policies at runtime LRU and LFU data will take some time to adjust.");
        }
    }

    private static void add(CommandTable table, String name, BiFunction<Call, Value, Reply> answer) {
        table.add(
                CommandSpec.read("object|" + name, 3).withKeys(2, 2, 1),
                call -> call.keys()
                        .find(call.argument(2))
                        .map(value -> answer.apply(call, value))
                        .orElse(Reply.NULL));
    }
}
