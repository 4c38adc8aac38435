package io.embeddedcluster.redis.internal.command.session;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.RedisRelease;
import io.embeddedcluster.redis.internal.command.acl.Users;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Numbers;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** {@code HELLO}, with which a client selects the version of the protocol and learns with which server it talks. */
public final class HelloCommand {

    private final Users users;
    private final RedisRelease release;
    private final String mode;
    private final BooleanSupplier isReplica;

    /**
     * Makes the command.
     *
     * @param mode {@code standalone}, {@code cluster} or {@code sentinel}
     * @param isReplica returns whether the server follows a master now
     */
    public HelloCommand(Users users, RedisRelease release, String mode, BooleanSupplier isReplica) {
        this.users = users;
        this.release = release;
        this.mode = mode;
        this.isReplica = isReplica;
    }

    /** Adds the command. */
    public void addTo(CommandTable table) {
        table.add(CommandSpec.keyless("hello", -1, ConnectionCommands.ALWAYS), this::hello);
    }

    private Reply hello(Call call) {
        ClientState client = call.client();
        int version = call.count() > 1 ? version(call.argument(1)) : client.protocolVersion();
        String name = null;
        int user = 0;
        for (int i = 2; i < call.count(); i++) {
            int following = call.count() - 1 - i;
            if (call.isWord(i, "auth") && following >= 2) {
                user = i + 1;
                i += 2;
            } else if (call.isWord(i, "setname") && following >= 1) {
                name = ConnectionCommands.clientName(call.argument(++i));
            } else {
                throw new CommandException("ERR Syntax error in HELLO option '" + call.argument(i) + "'");
            }
        }
        if (user > 0) {
            users.logIn(client, call.argument(user), call.argument(user + 1));
        }
        if (users.needLoginOf(client)) {
            throw new CommandException(
                    "NOAUTH HELLO must be called with the client already authenticated, otherwise the"
                            + " HELLO <proto> AUTH <user> <pass> option can be used to authenticate the client and select the"
                            + " RESP protocol version at the same time");
        }
        return greet(client, version, name);
    }

    private static int version(Bytes given) {
        long version = Numbers.whole(given)
                .orElseThrow(() -> new CommandException("ERR Protocol version is not an integer or out of range"));
        if (version < 2 || version > 3) {
            throw new CommandException("NOPROTO unsupported protocol version");
        }
        return (int) version;
    }

    private Reply greet(ClientState client, int version, @Nullable String name) {
        if (name != null) {
            client.setName(name);
        }
        client.setProtocolVersion(version);
        List<Reply> facts = new ArrayList<>();
        add(facts, "server", Reply.of(release.serverName()));
        add(facts, "version", Reply.of(release.version()));
        add(facts, "proto", Reply.of(version));
        add(facts, "id", Reply.of(client.id()));
        add(facts, "mode", Reply.of(mode));
        if (!mode.equals("sentinel")) {
            add(facts, "role", Reply.of(isReplica.getAsBoolean() ? "replica" : "master"));
        }
        add(facts, "modules", Reply.array());
        return Reply.map(facts);
    }

    private static void add(List<Reply> facts, String name, Reply value) {
        facts.add(Reply.of(name));
        facts.add(value);
    }
}
