package io.embeddedcluster.redis.internal.command.server;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.data.Value;
import io.embeddedcluster.redis.internal.effect.ValuePayload;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Numbers;
import io.embeddedcluster.redis.internal.wire.Reply;

/** The commands that tools send to observe a server. This server counts no command as slow. */
public final class DiagnosticCommands {

    /** About what a real server needs for a key beside its name and its value. */
    private static final long KEY_BYTES = 48;

    private DiagnosticCommands() {}

    /** Adds the commands. */
    public static void addTo(CommandTable table) {
        String[] admin = {"admin", "loading", "stale"};
        table.add(CommandSpec.keyless("acl|whoami", 2, "noscript", "loading", "stale"), call -> Reply.of("default"));
        table.add(CommandSpec.read("memory|usage", -3).withKeys(2, 2, 1), DiagnosticCommands::measure);
        table.add(CommandSpec.keyless("slowlog|get", -2, admin), DiagnosticCommands::slowCommands);
        table.add(CommandSpec.keyless("slowlog|len", 2, admin), call -> Reply.of(0));
        table.add(CommandSpec.keyless("slowlog|reset", 2, admin), call -> Reply.OK);
    }

    private static Reply slowCommands(Call call) {
        if (call.count() > 3) {
            throw call.wrongForm();
        }
        if (call.count() == 3 && Numbers.whole(call.argument(2)).orElse(Long.MIN_VALUE) < -1) {
            throw new CommandException("ERR count should be greater than or equal to -1");
        }
        return Reply.array();
    }

    private static Reply measure(Call call) {
        for (int i = 3; i < call.count(); i += 2) {
            if (!call.isWord(i, "samples") || i + 1 == call.count() || call.whole(i + 1) < 0) {
                throw CommandException.syntax();
            }
        }
        return call.keys()
                .find(call.argument(2))
                .map(value -> Reply.of(bytes(call, value)))
                .orElse(Reply.NULL);
    }

    private static long bytes(Call call, Value value) {
        return KEY_BYTES + call.argument(2).length() + ValuePayload.of(value).length();
    }
}
