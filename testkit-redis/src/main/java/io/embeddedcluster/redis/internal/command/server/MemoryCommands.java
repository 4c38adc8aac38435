package io.embeddedcluster.redis.internal.command.server;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.data.Keyspace;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;

/** {@code MEMORY USAGE}. */
public final class MemoryCommands {

    private MemoryCommands() {}

    /** Adds the commands. */
    public static void addTo(CommandTable table) {

        table.add(CommandSpec.read("memory|usage", -3).withKeys(2, 2, 1), MemoryCommands::measure);
    }

    private static Reply measure(Call call) {
        for (int i = 3; i < call.count(); i += 2) {
            if (!call.isWord(i, "samples") || i + 1 == call.count() || call.whole(i + 1) < 0) {
                throw CommandException.syntax();
            }
        }
        return call.keys()
                .find(call.argument(2))
                .map(value -> Reply.of(Keyspace.memoryBytes(call.argument(2), value)))
                .orElse(Reply.NULL);
    }
}
