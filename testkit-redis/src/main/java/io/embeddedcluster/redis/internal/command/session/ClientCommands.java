package io.embeddedcluster.redis.internal.command.session;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.command.ClientState.Replies;
import io.embeddedcluster.redis.internal.command.Clients;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.acl.Users;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Numbers;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiPredicate;

/** The subcommands of {@code CLIENT}. */
public final class ClientCommands {

    private static final String[] OWN = {"noscript", "loading", "stale"};
    private static final String[] ADMIN = {"admin", "noscript", "loading", "stale"};

    private final Clients clients;
    private final ClientList list;
    private final Users users;
    private final BiPredicate<ClientState, Optional<Reply>> unblock;

    /**
     * Makes the commands.
     *
     * @param clients of the server
     * @param unblock ends the wait of a client with this reply, or as at a timeout. Returns whether the client was waiting
     */
    public ClientCommands(
            Clients clients, ClientList list, Users users, BiPredicate<ClientState, Optional<Reply>> unblock) {
        this.users = users;
        this.clients = clients;
        this.list = list;
        this.unblock = unblock;
    }

    /** Adds the commands. */
    public void addTo(CommandTable table) {
        table.add(CommandSpec.keyless("client|getname", 2, OWN), ClientCommands::getName);
        table.add(
                CommandSpec.keyless("client|id", 2, OWN),
                call -> Reply.of(call.client().id()));
        table.add(
                CommandSpec.keyless("client|info", 2, OWN),
                call -> new Reply.Verbatim(list.line(call.client(), call.nowMillis())));
        table.add(CommandSpec.keyless("client|kill", -3, ADMIN), this::kill);
        table.add(CommandSpec.keyless("client|list", -2, ADMIN), this::list);
        table.add(CommandSpec.keyless("client|no-evict", 3, ADMIN), ClientCommands::acceptSwitch);
        table.add(CommandSpec.keyless("client|no-touch", 3, OWN), ClientCommands::ignoreUse);
        table.add(CommandSpec.keyless("client|reply", 3, OWN), ClientCommands::selectReplies);
        table.add(CommandSpec.keyless("client|setinfo", 4, OWN), ClientCommands::setInfo);
        table.add(CommandSpec.keyless("client|setname", 3, OWN), ClientCommands::setName);
        table.add(CommandSpec.keyless("client|unblock", -3, ADMIN), this::unblock);
    }

    private static Reply getName(Call call) {
        String name = call.client().name();
        return name.isEmpty() ? Reply.NULL : Reply.of(name);
    }

    private static Reply setName(Call call) {
        call.client().setName(ConnectionCommands.clientName(call.argument(2)));
        return Reply.OK;
    }

    private static Reply setInfo(Call call) {
        boolean isName = call.isWord(2, "lib-name");
        if (!isName && !call.isWord(2, "lib-ver")) {
            throw new CommandException("ERR Unrecognized option '" + call.argument(2) + "'");
        }
        if (!ConnectionCommands.isPrintable(call.argument(3))) {
            throw new CommandException(
                    "ERR " + call.argument(2) + " cannot contain spaces, newlines or special characters.");
        }
        String value = call.argument(3).text();
        if (isName) {
            call.client().setLibraryName(value);
        } else {
            call.client().setLibraryVersion(value);
        }
        return Reply.OK;
    }

    private static Reply ignoreUse(Call call) {
        acceptSwitch(call);
        call.client().setTouching(call.isWord(2, "off"));
        return Reply.OK;
    }

    /** Accepts a switch for the eviction of clients. This server does not evict clients. */
    private static Reply acceptSwitch(Call call) {
        if (!call.isWord(2, "on") && !call.isWord(2, "off")) {
            throw CommandException.syntax();
        }
        return Reply.OK;
    }

    private static Reply selectReplies(Call call) {
        Replies wanted = switch (call.argument(2).text().toLowerCase(Locale.ROOT)) {
            case "on" -> Replies.ON;
            case "off" -> Replies.OFF;
            case "skip" -> Replies.SKIP_THIS;
            default -> throw CommandException.syntax();
        };
        call.client().setReplies(wanted);
        return Reply.OK;
    }

    private Reply unblock(Call call) {
        if (call.count() > 4) {
            throw call.wrongForm();
        }
        boolean isError = call.isWord(3, "error");
        if (call.count() == 4 && !isError && !call.isWord(3, "timeout")) {
            throw new CommandException("ERR CLIENT UNBLOCK reason should be TIMEOUT or ERROR");
        }
        Optional<Reply> reply =
                isError ? Optional.of(Reply.error("UNBLOCKED client unblocked via CLIENT UNBLOCK")) : Optional.empty();
        return Reply.of(clients.find(call.whole(2))
                .filter(client -> unblock.test(client, reply))
                .isPresent());
    }

    private Reply list(Call call) {
        if (call.count() == 2) {
            return listed(List.copyOf(clients.all()), call);
        }
        if (call.count() == 4 && call.isWord(2, "type")) {
            String type = type(call.argument(3));
            return listed(
                    clients.all().stream()
                            .filter(client -> list.type(client).equals(type))
                            .toList(),
                    call);
        }
        if (call.count() > 3 && call.isWord(2, "id")) {
            List<Long> ids = call.argumentsFrom(3).stream()
                    .map(id -> Numbers.whole(id).orElseThrow(() -> new CommandException("ERR Invalid client ID")))
                    .toList();
            return listed(ids.stream().flatMap(id -> clients.find(id).stream()).toList(), call);
        }
        throw CommandException.syntax();
    }

    private Reply listed(List<ClientState> shown, Call call) {
        StringBuilder lines = new StringBuilder();
        shown.forEach(client -> lines.append(list.line(client, call.nowMillis())));
        return new Reply.Verbatim(lines.toString());
    }

    private static String type(Bytes given) {
        String type = given.text().toLowerCase(Locale.ROOT);
        return switch (type) {
            case "normal", "pubsub", "master", "replica" -> type;
            case "slave" -> "replica";
            default -> throw new CommandException("ERR Unknown client type '" + given + "'");
        };
    }

    private Reply kill(Call call) {
        KillFilter filter = new KillFilter(call);
        int count = clients.close(filter::matches, call.client());
        if (call.count() > 3) {
            return Reply.of(count);
        }
        if (count == 0) {
            throw new CommandException("ERR No such client");
        }
        return Reply.OK;
    }

    /** Selects the clients whose connections {@code CLIENT KILL} closes. */
    private final class KillFilter {

        private final Call call;
        private String address = "";
        private String localAddress = "";
        private String type = "";
        private String user = "";
        private long id;
        private long leastAgeSeconds;
        private boolean isCallerSafe = true;

        KillFilter(Call call) {
            this.call = call;
            if (call.count() == 3) {
                address = call.argument(2).text();
                isCallerSafe = false;
                return;
            }
            for (int i = 2; i < call.count(); i += 2) {
                if (i + 1 == call.count()) {
                    throw CommandException.syntax();
                }
                readOption(call.argument(i).text().toLowerCase(Locale.ROOT), i + 1);
            }
        }

        private void readOption(String option, int index) {
            Bytes value = call.argument(index);
            switch (option) {
                case "id" ->
                    id = Numbers.whole(value).stream()
                            .filter(number -> number > 0)
                            .findFirst()
                            .orElseThrow(() -> new CommandException("ERR client-id should be greater than 0"));
                case "type" -> type = ClientCommands.type(value);
                case "addr" -> address = value.text();
                case "laddr" -> localAddress = value.text();
                case "maxage" -> leastAgeSeconds = call.wholeFrom(1, index, "ERR maxage should be greater than 0");
                case "user" -> {
                    user = value.text();
                    if (users.find(user).isEmpty()) {
                        throw new CommandException("ERR No such user '" + value + "'");
                    }
                }
                case "skipme" -> {
                    isCallerSafe = value.isWord("yes");
                    if (!isCallerSafe && !value.isWord("no")) {
                        throw CommandException.syntax();
                    }
                }
                default -> throw CommandException.syntax();
            }
        }

        boolean matches(ClientState client) {
            return (address.isEmpty() || address.equals(client.address()))
                    && (localAddress.isEmpty() || localAddress.equals(ClientList.localAddress(client)))
                    && (type.isEmpty() || type.equals(list.type(client)))
                    && (user.isEmpty() || user.equals(client.user()))
                    && (leastAgeSeconds == 0
                            || (call.nowMillis() - client.connectedMillis()) / 1_000 >= leastAgeSeconds)
                    && (id == 0 || id == client.id())
                    && !(isCallerSafe && client.equals(call.client()));
        }
    }
}
