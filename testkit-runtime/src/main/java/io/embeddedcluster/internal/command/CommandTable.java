package io.embeddedcluster.internal.command;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The available commands, by name. The name is the first word of a line. */
public final class CommandTable {

    private static final Pattern SPACE = Pattern.compile("\\s+");

    /**
     * One command.
     *
     * @param usage the name and its arguments, for messages
     * @param wordCount the number of arguments
     * @param tail whether more text can follow the arguments
     * @param action returns the answer for the arguments
     */
    private record Command(String usage, int wordCount, Tail tail, Function<List<String>, String> action) {

        List<String> words(String text) {
            if (text.isEmpty()) {
                return List.of();
            }
            return List.of(SPACE.split(text, tail == Tail.TEXT ? wordCount : 0));
        }

        String run(String line, String arguments) {
            List<String> words = words(arguments);
            if (!takes(words)) {
                throw new IllegalArgumentException(line + " (expected: " + usage + ")");
            }
            return action.apply(words);
        }

        boolean takes(List<String> words) {
            return tail == Tail.WORDS ? words.size() >= wordCount : words.size() == wordCount;
        }
    }

    private enum Tail {
        NOTHING,
        /** Any number of further words. */
        WORDS,
        /** The last argument is the rest of the line, including its spaces. */
        TEXT
    }

    private final String kind;
    private final Map<String, Command> commands = new LinkedHashMap<>();

    /**
     * Creates an empty table.
     *
     * @param kind what the entries are called in messages, such as "command"
     */
    public CommandTable(String kind) {
        this.kind = kind;
    }

    /** Adds a command that returns an answer. The usage is the name and the arguments, such as {@code kill <node>}. */
    public void ask(String usage, int wordCount, Function<List<String>, String> action) {
        add(new Command(usage, wordCount, Tail.NOTHING, action));
    }

    /** Adds a command that returns no text. */
    public void order(String usage, int wordCount, Consumer<List<String>> action) {
        ask(usage, wordCount, words -> {
            action.accept(words);
            return "";
        });
    }

    /** Adds a command that takes at least this many arguments. */
    public void askWithMore(String usage, int leastWords, Function<List<String>, String> action) {
        add(new Command(usage, leastWords, Tail.WORDS, action));
    }

    /** Adds a command whose last argument is the rest of the line, including its spaces. */
    public void askWithText(String usage, int wordCount, Function<List<String>, String> action) {
        add(new Command(usage, wordCount, Tail.TEXT, action));
    }

    /** Adds the commands of several systems. If some of them have the same name, the first system that accepts the arguments runs the command. */
    void addAll(List<CommandTable> systems) {
        Map<String, List<Command>> byName = new LinkedHashMap<>();
        systems.forEach(system -> system.commands.forEach((name, command) ->
                byName.computeIfAbsent(name, first -> new ArrayList<>()).add(command)));
        byName.forEach((name, same) -> add(
                same.size() == 1
                        ? same.get(0)
                        : new Command(
                                same.stream().map(Command::usage).distinct().collect(Collectors.joining("; ")),
                                1,
                                Tail.TEXT,
                                text -> runFirst(same, name + " " + text.get(0), text.get(0)))));
    }

    private static String runFirst(List<Command> same, String line, String arguments) {
        List<String> refusals = new ArrayList<>();
        for (Command command : same) {
            try {
                return command.run(line, arguments);
            } catch (IllegalArgumentException refusal) {
                refusals.add(OneLine.of(refusal));
            }
        }
        throw new IllegalArgumentException(String.join("; ", refusals));
    }

    private void add(Command command) {
        String name = SPACE.split(command.usage(), 2)[0];
        if (commands.putIfAbsent(name, command) != null) {
            throw new IllegalStateException("two commands are called " + name);
        }
    }

    /**
     * Runs a command.
     *
     * @param line without leading or trailing spaces
     * @throws IllegalArgumentException if the command is unknown, or the number of arguments is wrong
     */
    public String run(String line) {
        String[] parts = SPACE.split(line, 2);
        Command command = commands.get(parts[0]);
        if (command == null) {
            throw new IllegalArgumentException("unknown " + kind + ": " + parts[0] + " (expected: one of "
                    + String.join(", ", commands.keySet()) + ")");
        }
        return command.run(line, parts.length == 1 ? "" : parts[1]);
    }

    /** {@return the usage of each command, in the order in which they were added} */
    public Stream<String> usages() {
        return commands.values().stream().map(Command::usage);
    }
}
