package io.embeddedcluster.redis.internal.command.session;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.Transaction;
import io.embeddedcluster.redis.internal.command.WatchedKeys;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;

/** The commands for transactions. */
public final class TransactionCommands {

    private static final Set<String> NEVER_QUEUED = Set.of("multi", "exec", "discard", "watch", "quit", "reset");

    private final WatchedKeys watched;
    private final BiFunction<ClientState, List<Bytes>, Reply> server;

    /** @param server runs one request of a transaction, and returns errors as replies */
    public TransactionCommands(WatchedKeys watched, BiFunction<ClientState, List<Bytes>, Reply> server) {
        this.watched = watched;
        this.server = server;
    }

    /** {@return whether a command runs only at {@code EXEC} if its client has a transaction} */
    public static boolean isQueued(CommandSpec command) {
        return !NEVER_QUEUED.contains(command.name());
    }

    /** Adds the commands. */
    public void addTo(CommandTable table) {
        table.add(CommandSpec.keyless("multi", 1, "noscript", "loading", "stale", "fast", "allow_busy"), this::multi);
        table.add(CommandSpec.keyless("exec", 1, "noscript", "loading", "stale", "skip_slowlog"), this::exec);
        table.add(
                CommandSpec.keyless("discard", 1, "noscript", "loading", "stale", "fast", "allow_busy"), this::discard);
        table.add(
                CommandSpec.keyless("watch", -2, "noscript", "loading", "stale", "fast", "allow_busy")
                        .withKeys(1, -1, 1),
                this::watch);
        table.add(
                CommandSpec.keyless("unwatch", 1, "noscript", "loading", "stale", "fast", "allow_busy"), this::unwatch);
    }

    private Reply multi(Call call) {
        if (call.client().transaction().isPresent()) {
            throw new CommandException("ERR MULTI calls can not be nested");
        }
        call.client().begin(new Transaction());
        return Reply.OK;
    }

    private Reply exec(Call call) {
        ClientState client = call.client();
        Transaction transaction =
                client.transaction().orElseThrow(() -> new CommandException("ERR EXEC without MULTI"));
        boolean haveChanged = watched.haveChanged(client);
        watched.forget(client);
        try {
            if (transaction.isSpoiled()) {
                throw new CommandException("EXECABORT Transaction discarded because of previous errors.");
            }
            return haveChanged
                    ? Reply.NULL_ARRAY
                    : Reply.of(transaction.requests().stream()
                            .map(request -> server.apply(client, request))
                            .toList());
        } finally {
            client.endTransaction();
        }
    }

    private Reply discard(Call call) {
        if (call.client().transaction().isEmpty()) {
            throw new CommandException("ERR DISCARD without MULTI");
        }
        end(call.client());
        return Reply.OK;
    }

    /** Ends the transaction of a client because the server refuses {@code EXEC} itself, and returns the error for the client. */
    public CommandException abort(ClientState client, CommandException refusal) {
        end(client);
        String reason = String.valueOf(refusal.getMessage());
        return new CommandException("EXECABORT Transaction discarded because of: "
                + (reason.startsWith("ERR ") ? reason.substring(4) : reason));
    }

    /** Ends the transaction of a client, if it has one, and forgets the keys that it watches. */
    public void end(ClientState client) {
        client.endTransaction();
        watched.forget(client);
    }

    private Reply watch(Call call) {
        if (call.client().transaction().isPresent()) {
            throw new CommandException("ERR WATCH inside MULTI is not allowed");
        }
        watched.watch(call.client(), call.argumentsFrom(1));
        return Reply.OK;
    }

    private Reply unwatch(Call call) {
        watched.forget(call.client());
        return Reply.OK;
    }
}
