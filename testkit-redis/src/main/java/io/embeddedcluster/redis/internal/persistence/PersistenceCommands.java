package io.embeddedcluster.redis.internal.persistence;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.function.Consumer;

/**
 * The commands about the data on the disk.
 *
 * @param pause lets the requests of all clients wait, or ends the wait
 */
public record PersistenceCommands(AppendOnlyFile file, SnapshotFile snapshots, Consumer<Boolean> pause) {

    /** Adds the commands. */
    public void addTo(CommandTable table) {
        table.add(CommandSpec.keyless("bgrewriteaof", 1, "admin", "noscript", "no_async_loading"), this::rewrite);
        table.add(CommandSpec.keyless("bgsave", -1, "admin", "noscript", "no_async_loading"), this::saveInBackground);
        table.add(
                CommandSpec.keyless("lastsave", 1, "loading", "stale", "fast"),
                call -> Reply.of(snapshots.lastSaveSecond()));
        table.add(CommandSpec.keyless("save", 1, "admin", "noscript", "no_async_loading", "no_multi"), this::save);
    }

    private Reply rewrite(Call call) {
        if (file.isRewriting()) {
            throw new CommandException("ERR Background append only file rewriting already in progress");
        }
        file.requestRewrite();
        return begun(call, "Background append only file rewriting");
    }

    private Reply saveInBackground(Call call) {
        if (call.count() > (call.isWord(1, "schedule") ? 2 : 1)) {
            throw CommandException.syntax();
        }
        requireNoSnapshot();
        snapshots.save(isDone -> {});
        return begun(call, "Background saving");
    }

    private static Reply begun(Call call, String work) {
        return new Reply.Status(work + (call.client().transaction().isPresent() ? " scheduled" : " started"));
    }

    private Reply save(Call call) {
        requireNoSnapshot();
        call.answerLater(answer -> {
            pause.accept(true);
            snapshots.save(isDone -> {
                pause.accept(false);
                answer.accept(isDone ? Reply.OK : Reply.error("ERR"));
            });
        });
        return Reply.OK;
    }

    private void requireNoSnapshot() {
        if (snapshots.isSaving()) {
            throw new CommandException("ERR Background save already in progress");
        }
    }
}
