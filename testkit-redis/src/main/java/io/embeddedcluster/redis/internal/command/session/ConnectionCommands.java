package io.embeddedcluster.redis.internal.command.session;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.Subscriptions;
import io.embeddedcluster.redis.internal.command.acl.Users;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.function.Consumer;

/** The commands about the connection itself. */
public final class ConnectionCommands {

    /** The flags of commands that run at any time, also before the client has given its password. */
    static final String[] ALWAYS = {"noscript", "loading", "stale", "fast", "no_auth", "allow_busy"};

    private final int databases;
    private final Users users;
    private final Subscriptions subscriptions;
    private final Consumer<ClientState> forget;

    /**
     * Makes the commands.
     *
     * @param databases how many databases a client can select
     * @param forget ends the transaction and the subscriptions of a client
     */
    public ConnectionCommands(int databases, Users users, Subscriptions subscriptions, Consumer<ClientState> forget) {
        this.databases = databases;
        this.users = users;
        this.subscriptions = subscriptions;
        this.forget = forget;
    }

    /** Adds the commands. */
    public void addTo(CommandTable table) {
        table.add(CommandSpec.keyless("auth", -2, ALWAYS), this::authenticate);
        table.add(CommandSpec.keyless("echo", 2, "loading", "stale", "fast"), call -> Reply.of(call.argument(1)));
        table.add(CommandSpec.keyless("ping", -1, "fast"), this::ping);
        table.add(CommandSpec.keyless("quit", -1, ALWAYS), ConnectionCommands::quit);
        table.add(CommandSpec.keyless("reset", 1, ALWAYS), this::reset);
        table.add(CommandSpec.keyless("select", 2, "loading", "stale", "fast"), this::select);
    }

    private Reply authenticate(Call call) {
        switch (call.count()) {
            case 2 -> users.logIn(call.client(), call.argument(1));
            case 3 -> users.logIn(call.client(), call.argument(1), call.argument(2));
            default -> throw CommandException.syntax();
        }
        return Reply.OK;
    }

    /** {@return the name that a client gives itself} */
    static String clientName(Bytes given) {
        if (!isPrintable(given)) {
            throw new CommandException("ERR Client names cannot contain spaces, newlines or special characters.");
        }
        return given.text();
    }

    /** {@return whether the text can stand in the list of clients, which has spaces between its columns} */
    static boolean isPrintable(Bytes text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.at(i) < '!' || text.at(i) > '~') {
                return false;
            }
        }
        return true;
    }

    private Reply ping(Call call) {
        if (call.count() > 2) {
            throw new CommandException("ERR wrong number of arguments for 'ping' command");
        }
        if (call.client().protocolVersion() == 2 && subscriptions.has(call.client())) {
            return Reply.array(Reply.of("pong"), Reply.of(call.count() == 2 ? call.argument(1) : Bytes.EMPTY));
        }
        return call.count() == 2 ? Reply.of(call.argument(1)) : new Reply.Status("PONG");
    }

    private Reply select(Call call) {
        int index = call.wholeOf32Bits(1);
        if (index < 0 || index >= databases) {
            throw new CommandException("ERR DB index is out of range");
        }
        call.client().selectDatabase(index);
        return Reply.OK;
    }

    private Reply reset(Call call) {
        forget.accept(call.client());
        call.client().reset();
        users.begin(call.client());
        return new Reply.Status("RESET");
    }

    private static Reply quit(Call call) {
        call.client().end();
        return Reply.OK;
    }
}
