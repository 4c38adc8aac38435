package io.embeddedcluster.redis.internal.command.server;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.acl.Categories;
import io.embeddedcluster.redis.internal.data.Glob;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code COMMAND}, which tells clients where the keys of each command are.
 *
 * <p>Not modelled: tips, key specifications, and {@code COMMAND DOCS}.
 */
public final class CommandCommands {

    private static final String[] READER = {"loading", "stale"};

    /** The order in which Redis names the flags of a command. */
    private static final List<String> FLAGS = List.of(
            "write",
            "readonly",
            "denyoom",
            "module",
            "admin",
            "pubsub",
            "noscript",
            "blocking",
            "loading",
            "stale",
            "skip_monitor",
            "skip_slowlog",
            "asking",
            "fast",
            "no_auth",
            "may_replicate",
            "no_mandatory_keys",
            "no_async_loading",
            "no_multi",
            "movablekeys",
            "allow_busy");

    private final CommandTable table;

    /** @param table of all commands of the server */
    public CommandCommands(CommandTable table) {
        this.table = table;
    }

    // Reference redis#single-commands: `COMMAND INFO`, `HELP` | the replies lack command tips and key specifications,
    // and are worded differently than in Redis
    /** Adds the commands. */
    public void addTo(CommandTable others) {
        others.add(CommandSpec.keyless("command", -1, READER), call -> describeAll());
        others.add(CommandSpec.keyless("command|count", 2, READER), call -> Reply.of(names().size()));
        others.add(CommandSpec.keyless("command|getkeys", -3, READER), this::findKeys);
        others.add(
                CommandSpec.keyless("command|info", -2, READER),
                call -> call.count() == 2
                        ? describeAll()
                        : Reply.of(call.argumentsFrom(2).stream()
                                .map(this::describeRenamed)
                                .toList()));
        others.add(CommandSpec.keyless("command|list", -2, READER), this::list);
    }

    /** {@return the names of all commands, without their subcommands} */
    private Set<String> names() {
        Set<String> names = new TreeSet<>();
        enabled().forEach(command -> names.add(firstWord(command)));
        return names;
    }

    private Stream<CommandSpec> enabled() {
        return table.all().stream()
                .map(CommandTable.Entry::spec)
                .filter(command -> !table.renamed().nameOf(firstWord(command)).isEmpty()
                        && !table.release().lacks(command.name()));
    }

    private static String firstWord(CommandSpec command) {
        return command.name().split("\\|", 2)[0];
    }

    private Reply describeRenamed(Bytes name) {
        List<Bytes> words =
                Stream.of(name.text().split("\\|", 2)).map(Bytes::of).toList();
        return table.renamed().hides(words)
                ? Reply.NULL
                : describe(table.renamed().original(words).stream()
                        .map(Bytes::text)
                        .collect(Collectors.joining("|")));
    }

    private Reply describeAll() {
        return Reply.of(names().stream().map(this::describe).toList());
    }

    private Reply describe(String name) {
        Collection<CommandTable.Entry> subcommands = table.subcommands(name);
        Optional<CommandSpec> own = table.find(name).map(CommandTable.Entry::spec);
        if ((own.isEmpty() && subcommands.isEmpty()) || table.release().lacks(name)) {
            return Reply.NULL;
        }
        CommandSpec spec = own.orElseGet(() -> CommandSpec.keyless(name, -2));
        return Reply.array(
                Reply.of(spec.name()),
                Reply.of(spec.arity()),
                Reply.set(spec.flags().stream()
                        .sorted(Comparator.comparingInt(FLAGS::indexOf))
                        .map(Reply.Status::new)
                        .toList()),
                Reply.of(spec.firstKey()),
                Reply.of(spec.lastKey()),
                Reply.of(spec.keyStep()),
                Reply.set(Categories.of(spec).stream()
                        .map(category -> new Reply.Status("@" + category))
                        .toList()),
                Reply.array(),
                Reply.array(),
                Reply.of(subcommands.stream()
                        .map(entry -> describe(entry.spec().name()))
                        .filter(known -> !known.equals(Reply.NULL))
                        .toList()));
    }

    private Reply findKeys(Call call) {
        List<Bytes> request = call.argumentsFrom(2);
        CommandTable.Entry entry = table.search(table.renamed().original(request))
                .filter(found -> !table.renamed().hides(request))
                .orElseThrow(() -> new CommandException("ERR Invalid command specified"));
        List<Bytes> keys = entry.keys().apply(request);
        boolean takesKeys = entry.spec().firstKey() > 0 || entry.spec().flags().contains("movablekeys");
        if (takesKeys && !entry.spec().accepts(request.size())) {
            throw new CommandException("ERR Invalid number of arguments specified for command");
        }
        if (keys.isEmpty() && !entry.spec().flags().contains("no_mandatory_keys")) {
            throw new CommandException("ERR The command has no key arguments");
        }
        return Reply.of(keys.stream().map(Reply::of).toList());
    }

    private Reply list(Call call) {
        Predicate<CommandSpec> isWanted = call.count() == 2 ? any -> true : filter(call);
        return Reply.texts(enabled().filter(isWanted).map(CommandSpec::name).toList());
    }

    private static Predicate<CommandSpec> filter(Call call) {
        if (call.count() != 5 || !call.isWord(2, "filterby")) {
            throw CommandException.syntax();
        }
        String value = call.argument(4).text().toLowerCase(Locale.ROOT);
        return switch (call.argument(3).text().toLowerCase(Locale.ROOT)) {
            case "module" -> any -> false;
            case "aclcat" -> command -> Categories.of(command).contains(value);
            case "pattern" -> {
                Glob pattern = new Glob(Bytes.of(value));
                yield command -> pattern.matches(Bytes.of(command.name()));
            }
            default -> throw CommandException.syntax();
        };
    }
}
