package io.embeddedcluster.redis.internal.command.key;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.data.Keyspace;
import io.embeddedcluster.redis.internal.data.KeyspaceListener;
import io.embeddedcluster.redis.internal.effect.ValuePayload;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.List;

/** The commands that take a value out of one server and put it into another one. */
public final class DumpCommands {

    private static final KeyspaceListener NO_LISTENER = new KeyspaceListener() {
        @Override
        public void changed(Bytes key) {}

        @Override
        public void expired(Bytes key) {}
    };

    private final CommandTable table;

    /** @param table of all commands, because a payload consists of commands */
    public DumpCommands(CommandTable table) {
        this.table = table;
    }

    /** Adds the commands. */
    public void addTo(CommandTable commands) {
        commands.add(CommandSpec.read("dump", 2), DumpCommands::dump);
        commands.add(CommandSpec.write("restore", -4), this::restore);
        commands.add(CommandSpec.write("restore-asking", -4).withFlags("write", "denyoom", "asking"), this::restore);
    }

    // Reference redis#formats: Snapshots, the append-only file and the payload of `DUMP` have our own formats. So our
    // servers cannot exchange data with a real Redis, and `RESTORE` refuses the payload of a real Redis.
    private static Reply dump(Call call) {
        return call.keys()
                .find(call.argument(1))
                .map(value -> Reply.of(ValuePayload.of(value)))
                .orElse(Reply.NULL);
    }

    private Reply restore(Call call) {
        Options options = new Options(call);
        Bytes key = call.argument(1);
        if (!options.replaces && call.keys().find(key).isPresent()) {
            throw new CommandException("BUSYKEY Target key name already exists.");
        }
        long time = call.whole(2);
        if (time < 0) {
            throw new CommandException("ERR Invalid TTL value, must be >= 0");
        }
        Keyspace restored = read(call);
        long expiryMillis = time == 0 || options.isAbsolute ? time : time + call.nowMillis();
        if (time > 0 && call.keys().isOver(expiryMillis)) {
            boolean wasPresent = call.keys().remove(key);
            call.replaceEffects(wasPresent ? List.of(Call.command("DEL", key)) : List.of());
            return Reply.OK;
        }
        call.keys().requireRoom(restored.heapBytes());
        restored.move(ValuePayload.KEY, call.keys(), key);
        if (time > 0) {
            call.keys().expireAt(key, expiryMillis);
        }
        call.keys().setIdle(key, options.idleSeconds * 1_000);
        if (options.hasFrequency) {
            call.keys().setFrequency(key, options.frequency);
        }
        call.replaceEffects(List.of(Call.command("RESTORE", key, expiryMillis, call.argument(3), "REPLACE", "ABSTTL")));
        return Reply.OK;
    }

    /** {@return a database that only has the value in the payload} */
    private Keyspace read(Call call) {
        List<List<Bytes>> commands = ValuePayload.read(call.argument(3))
                .orElseThrow(() -> new CommandException("ERR DUMP payload version or checksum are wrong"));
        Keyspace read = new Keyspace(NO_LISTENER);
        read.setTime(call.nowMillis());
        read.setObeying(true);
        commands.forEach(command -> table.find(command).command().run(new Call(command, call.client(), read)));
        return read;
    }

    /** The options of {@code RESTORE}. */
    private static final class Options {

        private boolean replaces;
        private boolean isAbsolute;
        private long idleSeconds;
        private boolean hasFrequency;
        private long frequency;

        Options(Call call) {
            boolean hasIdleTime = false;

            for (int i = 4; i < call.count(); i++) {
                boolean hasNext = i + 1 < call.count();
                if (call.isWord(i, "replace")) {
                    replaces = true;
                } else if (call.isWord(i, "absttl")) {
                    isAbsolute = true;
                } else if (call.isWord(i, "idletime") && hasNext && !hasFrequency) {
                    hasIdleTime = true;
                    idleSeconds = call.whole(++i);
                    if (idleSeconds < 0) {
                        throw new CommandException("ERR Invalid IDLETIME value, must be >= 0");
                    }
                } else if (call.isWord(i, "freq") && hasNext && !hasIdleTime) {
                    hasFrequency = true;
                    frequency = call.whole(++i);
                    if (frequency < 0 || frequency > 255) {
                        throw new CommandException("ERR Invalid FREQ value, must be >= 0 and <= 255");
                    }
                } else {
                    throw CommandException.syntax();
                }
            }
        }
    }
}
