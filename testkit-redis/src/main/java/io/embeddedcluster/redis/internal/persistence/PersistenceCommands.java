package io.embeddedcluster.redis.internal.persistence;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;

/** The commands about the data on the disk. */
public final class PersistenceCommands {

    private final AppendOnlyFile file;

    /** @param file of the server */
    public PersistenceCommands(AppendOnlyFile file) {
        this.file = file;
    }

    /** Adds the commands. */
    public void addTo(CommandTable table) {
        table.add(CommandSpec.keyless("bgrewriteaof", 1, "admin", "noscript", "no_async_loading"), this::rewrite);
    }

    private Reply rewrite(Call call) {
        if (file.isRewriting()) {
            throw new CommandException("ERR Background append only file rewriting already in progress");
        }
        file.requestRewrite();
        return new Reply.Status("Background append only file rewriting started");
    }
}
