package io.embeddedcluster.redis.internal.command.server;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.Information;
import io.embeddedcluster.redis.internal.data.Keyspace;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The commands about the server as a whole. */
public final class ServerCommands {

    private final List<Keyspace> databases;
    private final Information information;

    private final Runnable whenFlushed;

    /** @param whenFlushed runs when {@code FLUSHALL} has deleted all keys */
    public ServerCommands(List<Keyspace> databases, Information information, Runnable whenFlushed) {
        this.whenFlushed = whenFlushed;
        this.databases = databases;
        this.information = information;
    }

    /** Adds the commands. */
    public void addTo(CommandTable table) {
        table.add(CommandSpec.keyless("flushall", -1, "write"), this::flushAll);
        table.add(CommandSpec.keyless("flushdb", -1, "write"), ServerCommands::flushDatabase);
        table.add(CommandSpec.keyless("info", -1, "loading", "stale"), this::info);
        table.add(CommandSpec.keyless("time", 1, "loading", "stale", "fast"), ServerCommands::time);
    }

    private Reply info(Call call) {
        return new Reply.Verbatim(information.text(call.argumentsFrom(1).stream()
                .map(section -> section.text().toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet())));
    }

    private static Reply time(Call call) {
        long millis = call.nowMillis();
        return Reply.array(Reply.of(Long.toString(millis / 1000)), Reply.of(Long.toString(millis % 1000 * 1000)));
    }

    private Reply flushAll(Call call) {
        requireMode(call);
        databases.forEach(Keyspace::clear);
        whenFlushed.run();
        return Reply.OK;
    }

    private static Reply flushDatabase(Call call) {
        requireMode(call);
        call.keys().clear();
        return Reply.OK;
    }

    private static void requireMode(Call call) {
        if (call.count() > 2 || (call.count() == 2 && !call.isWord(1, "sync") && !call.isWord(1, "async"))) {
            throw CommandException.syntax();
        }
    }
}
