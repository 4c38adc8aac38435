package io.embeddedcluster.redis.internal.command;

import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** All commands of a server, by name. */
public final class CommandTable {

    private static final int SHOWN_ARGUMENT_BYTES = 128;
    private static final int MOST_SPELLINGS = 1_000;

    private final NavigableMap<String, Entry> commands = new TreeMap<>();
    private final List<Group> laterGroups = new ArrayList<>();
    private Optional<Set<String>> served = Optional.empty();
    private RenamedCommands renamed = new RenamedCommands(Map.of());
    private RedisRelease release = new RedisRelease(RedisRelease.DEFAULT);

    /** The commands without subcommands that requests have named, as the requests spell them. */
    private final Map<Bytes, Entry> bySpelling = new LinkedHashMap<>();

    /** The server asks several times for the command of one request. */
    private Bytes lastSpelling = Bytes.EMPTY;

    private @Nullable Entry lastEntry;

    /** Adds a command whose keys are at fixed places. A subcommand has the name of its command before its own, as in {@code xgroup|create}. */
    public void add(CommandSpec spec, Command command) {
        add(spec, spec::keys, command);
    }

    /**
     * Adds a command whose request says how many keys it has, as in {@code ZUNION 2 a b}.
     *
     * @param countIndex the index of this number, which stands before the keys. The command can have other keys at fixed places
     */
    public void add(CommandSpec spec, int countIndex, Command command) {
        add(spec, request -> spec.keys(request, countIndex), command);
    }

    /**
     * Adds a command.
     *
     * @param keys finds the keys of a request
     */
    public void add(CommandSpec spec, Function<List<Bytes>, List<Bytes>> keys, Command command) {
        if (served.isPresent() && !served.get().contains(spec.name().split("\\|", 2)[0])) {
            return;
        }
        if (commands.put(spec.name(), new Entry(spec, keys, command)) != null) {
            throw new IllegalStateException("two commands have the name " + spec.name());
        }
        int end = spec.name().indexOf('|');
        if (end >= 0) {
            String parent = spec.name().substring(0, end);
            CommandSpec help = CommandSpec.keyless(parent + "|help", 2, "loading", "stale");
            commands.putIfAbsent(help.name(), new Entry(help, help::keys, call -> HelpTexts.of(parent)));
        }
    }

    /**
     * Adds a group of commands when a request names a command that the table does not have yet. A command that also runs without a subcommand must
     * be in one group with its subcommands.
     *
     * @param beginnings how the usual commands of the group begin, in lower case and with spaces between them. The table first adds the group with
     *     the longest beginning that suits the request, and then the other groups in the order of these calls
     * @param adding calls the other methods for each command of the group
     */
    public void addLater(String beginnings, Runnable adding) {
        laterGroups.add(new Group(beginnings.split(" "), adding));
    }

    /** From now on, the table takes only these commands and their subcommands. */
    public void takeOnly(Set<String> names) {
        served = Optional.of(names);
    }

    /** Sets which commands clients and scripts see, and under which names. */
    public void showAs(Settings settings) {
        renamed = settings.renamedCommands();
        release = settings.release();
    }

    /** {@return the release for clients and scripts} All other methods also know the commands of later releases. */
    public RedisRelease release() {
        return release;
    }

    /** {@return the error for a request of a client or a script, if its command has lost this name or needs a later release} */
    public Optional<CommandException> hidden(List<Bytes> request) {
        return renamed.hides(request)
                ? Optional.of(unknownCommand(request))
                : release.refusal(renamed.original(request));
    }

    /** {@return the names for clients and scripts} All other methods take the original names. */
    public RenamedCommands renamed() {
        return renamed;
    }

    /** Returns whether there are more commands now. */
    private boolean addGroupFor(String name) {
        if (laterGroups.isEmpty()) {
            return false;
        }
        String lowerCase = name.toLowerCase(Locale.ROOT);
        Group best = laterGroups.get(0);
        for (Group group : laterGroups) {
            best = group.sharedLength(lowerCase) > best.sharedLength(lowerCase) ? group : best;
        }
        laterGroups.remove(best);
        best.adding.run();
        return true;
    }

    private void addOthers() {
        while (!laterGroups.isEmpty()) {
            laterGroups.remove(0).adding.run();
        }
    }

    /**
     * Returns the command of a request.
     *
     * @throws CommandException if there is no such command, or if the request has too many or too few arguments
     */
    public Entry find(List<Bytes> request) {
        Optional<Entry> found = search(request);
        if (found.isEmpty()) {
            throw unknown(request);
        }
        Entry entry = found.get();
        if (!entry.spec.accepts(request.size())) {
            throw wrongCount(entry.spec.name());
        }
        return entry;
    }

    /** {@return the command of a request; empty if there is none, or if the request has too many or too few arguments to find its keys} */
    public Optional<Entry> searchComplete(List<Bytes> request) {
        return search(request).filter(entry -> entry.spec.accepts(request.size()));
    }

    /** {@return the command or subcommand that a request names} */
    @SuppressWarnings("ReferenceEquality") // the table has one entry for each command
    public Optional<Entry> search(List<Bytes> request) {
        Bytes spelling = request.get(0);
        Entry known = spelling.equals(lastSpelling) ? lastEntry : bySpelling.get(spelling);
        if (known == null) {
            return searchByName(request);
        }
        if (known != lastEntry) {
            lastSpelling = spelling;
            lastEntry = known;
        }
        return Optional.of(known);
    }

    private Optional<Entry> searchByName(List<Bytes> request) {
        String name = request.get(0).text();
        if (name.indexOf('|') >= 0) {
            return Optional.empty();
        }
        boolean hasSubcommands = !presentSubcommands(name).isEmpty();
        Optional<Entry> found = present(
                hasSubcommands && request.size() > 1
                        ? name + "|" + request.get(1).text()
                        : name);
        if (found.isPresent() && !hasSubcommands && bySpelling.size() < MOST_SPELLINGS) {
            bySpelling.put(request.get(0), found.get());
        }
        return found.isEmpty() && addGroupFor(name) ? search(request) : found;
    }

    private CommandException unknown(List<Bytes> request) {
        String name = request.get(0).text();
        boolean hasSubcommands = !subcommands(name).isEmpty();
        if (hasSubcommands && request.size() == 1) {
            return wrongCount(name.toLowerCase(Locale.ROOT));
        }
        CommandException error = hasSubcommands ? unknownSubcommand(request) : unknownCommand(request);
        return release.hasNewerCommands()
                ? new CommandException(error.getMessage() + " (the testkit has no command that is newer than Redis "
                        + RedisRelease.DEFAULT + ")")
                : error;
    }

    static CommandException unknownSubcommand(List<Bytes> request) {
        return new CommandException(
                "ERR unknown subcommand '" + shortened(request.get(1).text()) + "'. Try "
                        + request.get(0).text().toUpperCase(Locale.ROOT) + " HELP.");
    }

    /** {@return the error for a request whose first word is no command} */
    public static CommandException unknownCommand(List<Bytes> request) {
        return new CommandException("ERR unknown command '"
                + shortened(request.get(0).text()) + "', with args beginning with: " + beginning(request));
    }

    private static CommandException wrongCount(String name) {
        return new CommandException("ERR wrong number of arguments for '" + name + "' command");
    }

    private static String beginning(List<Bytes> request) {
        StringBuilder shown = new StringBuilder();
        for (Bytes argument : request.subList(1, request.size())) {
            if (shown.length() >= SHOWN_ARGUMENT_BYTES) {
                break;
            }
            shown.append('\'').append(shortened(argument.text())).append("' ");
        }
        return shown.toString();
    }

    private static String shortened(String text) {
        return text.length() <= SHOWN_ARGUMENT_BYTES ? text : text.substring(0, SHOWN_ARGUMENT_BYTES);
    }

    /** {@return the command or subcommand with this name} */
    public Optional<Entry> find(String name) {
        addOthers();
        return present(name);
    }

    private Optional<Entry> present(String name) {
        return Optional.ofNullable(commands.get(name.toLowerCase(Locale.ROOT)));
    }

    /** {@return the subcommands of a command, sorted by name} */
    public Collection<Entry> subcommands(String name) {
        addOthers();
        return presentSubcommands(name);
    }

    private Collection<Entry> presentSubcommands(String name) {
        String parent = name.toLowerCase(Locale.ROOT);
        return commands.subMap(parent + '|', parent + '}').values();
    }

    /** {@return all commands and subcommands, sorted by name} */
    public Collection<Entry> all() {
        addOthers();
        return Collections.unmodifiableCollection(commands.values());
    }

    /**
     * One command.
     *
     * @param keys finds the keys of a request
     */
    public record Entry(CommandSpec spec, Function<List<Bytes>, List<Bytes>> keys, Command command) {}

    private static final class Group {

        private final String[] beginnings;
        private final Runnable adding;

        Group(String[] beginnings, Runnable adding) {
            this.beginnings = beginnings;
            this.adding = adding;
        }

        /** {@return the length of the longest beginning that the name has, or 0} */
        int sharedLength(String name) {
            int longest = 0;
            for (String beginning : beginnings) {
                longest = name.startsWith(beginning) ? Math.max(longest, beginning.length()) : longest;
            }
            return longest;
        }
    }
}
