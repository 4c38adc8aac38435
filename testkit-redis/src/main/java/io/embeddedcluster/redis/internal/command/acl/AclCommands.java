package io.embeddedcluster.redis.internal.command.acl;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.command.Clients;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.Subscriptions;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * The subcommands of {@code ACL}.
 *
 * @param clientLine describes a client at a time, as {@code CLIENT LIST} does
 */
public record AclCommands(
        Users users,
        Clients clients,
        Subscriptions subscriptions,
        BiFunction<ClientState, Long, String> clientLine,
        RandomGenerator random) {

    private static final int USUAL_PASSWORD_BITS = 256;
    private static final int MOST_PASSWORD_BITS = 4_096;
    private static final int USUAL_LOG_ENTRIES = 10;

    /** Adds the commands. */
    public void addTo(CommandTable table) {
        String[] own = {"noscript", "loading", "stale"};
        String[] admin = {"admin", "noscript", "loading", "stale"};
        table.add(CommandSpec.keyless("acl|cat", -2, own), call -> categories(call, table));
        table.add(CommandSpec.keyless("acl|deluser", -3, admin), this::delete);
        table.add(CommandSpec.keyless("acl|dryrun", -4, admin), call -> dryRun(call, table));
        table.add(CommandSpec.keyless("acl|genpass", -2, own), this::password);
        table.add(
                CommandSpec.keyless("acl|getuser", 3, admin),
                call -> users.find(call.argument(2).text()).map(User::describe).orElse(Reply.NULL));
        table.add(
                CommandSpec.keyless("acl|list", 2, admin),
                call -> each(user -> "user " + user.name() + " " + String.join(" ", user.rules())));
        table.add(CommandSpec.keyless("acl|load", 2, admin), call -> withoutFile());
        table.add(CommandSpec.keyless("acl|log", -2, admin), this::log);
        table.add(CommandSpec.keyless("acl|save", 2, admin), call -> withoutFile());
        table.add(CommandSpec.keyless("acl|setuser", -3, admin), this::set);
        table.add(CommandSpec.keyless("acl|users", 2, admin), call -> each(User::name));
        table.add(
                CommandSpec.keyless("acl|whoami", 2, own),
                call -> Reply.of(call.client().user()));
    }

    private Reply each(Function<User, String> text) {
        return Reply.texts(users.all().stream().map(text).toList());
    }

    private Reply set(Call call) {
        String name = call.argument(2).text();
        User user = users.find(name)
                .orElseGet(() -> new User(name, List.of()))
                .with(call.argumentsFrom(3).stream().map(Bytes::text).toList());
        users.put(user);
        clients.close(client -> client.user().equals(name) && hasForbiddenChannel(client, user), call.client());
        return Reply.OK;
    }

    private boolean hasForbiddenChannel(ClientState client, User user) {
        return Arrays.stream(Subscriptions.Kind.values())
                .anyMatch(kind -> subscriptions.ofClient(kind, client).stream()
                        .anyMatch(channel -> !user.allowsChannel(channel, kind == Subscriptions.Kind.PATTERN)));
    }

    private Reply delete(Call call) {
        List<String> names = call.argumentsFrom(2).stream().map(Bytes::text).toList();
        if (names.contains(Users.DEFAULT)) {
            throw new CommandException("ERR The 'default' user cannot be removed");
        }
        clients.close(client -> names.contains(client.user()), call.client());
        return Reply.of(names.stream().filter(users::remove).count());
    }

    private Reply dryRun(Call call, CommandTable table) {
        User user = users.find(call.argument(2).text())
                .orElseThrow(() -> new CommandException("ERR User '" + call.argument(2) + "' not found"));
        List<Bytes> request = call.argumentsFrom(3);
        if (table.search(request).isEmpty()) {
            throw new CommandException("ERR Command '" + request.get(0) + "' not found");
        }
        return user.denial(table.find(request), request)
                .map(denial -> Reply.of(denial.full(user.name())))
                .orElse(Reply.OK);
    }

    private static Reply categories(Call call, CommandTable table) {
        if (!hasArgument(call)) {
            return Reply.texts(Categories.ALL);
        }
        String category = call.argument(2).text().toLowerCase(Locale.ROOT);
        if (!Categories.ALL.contains(category)) {
            throw new CommandException("ERR Unknown category '" + call.argument(2) + "'");
        }
        return Reply.texts(table.all().stream()
                .map(CommandTable.Entry::spec)
                .filter(spec -> Categories.contains(category, spec))
                .map(CommandSpec::name)
                .toList());
    }

    private Reply password(Call call) {
        long bits = hasArgument(call) ? call.whole(2) : USUAL_PASSWORD_BITS;
        if (bits <= 0 || bits > MOST_PASSWORD_BITS) {
            throw new CommandException(
                    "ERR ACL GENPASS argument must be the number of bits for the output password, a positive number up to "
                            + MOST_PASSWORD_BITS);
        }
        return Reply.of(random.ints((bits + 3) / 4, 0, 16)
                .mapToObj(Integer::toHexString)
                .collect(Collectors.joining()));
    }

    private Reply log(Call call) {
        if (hasArgument(call) && call.isWord(2, "reset")) {
            users.log().clear();
            return Reply.OK;
        }
        return users.log().newest(hasArgument(call) ? call.whole(2) : USUAL_LOG_ENTRIES, clientLine);
    }

    private static boolean hasArgument(Call call) {
        if (call.count() > 3) {
            throw call.wrongForm();
        }
        return call.count() == 3;
    }

    private static Reply withoutFile() {
        return Reply.error(
                "ERR This Redis instance is not configured to use an ACL file. You may want to specify users via the ACL SETUSER command and"
                        + " then issue a CONFIG REWRITE (assuming you have a Redis configuration file set) in order to store users in the Redis configuration.");
    }
}
