package io.embeddedcluster.redis.internal.command.script;

import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The functions that one {@code FUNCTION LOAD} has registered.
 *
 * @param functions by their names, whose case does not matter
 */
record FunctionLibrary(String name, Bytes code, Map<String, Registered> functions) {

    private static final String WRONG_NAME =
            "ERR Library names can only contain letters, numbers, or underscores(_) and must be at least one character long";
    private static final String NOT_REGISTERED = "ERR Error registering functions: ";

    /** @param description a value, or no value */
    record Registered(Script script, Reply description) {}

    /** @throws CommandException if the first line of the code is wrong */
    static String nameIn(Bytes code) {
        String text = Values.latin(code);
        if (!text.startsWith("#!") || !text.contains("\n")) {
            throw new CommandException("ERR " + (text.startsWith("#!") ? "Invalid" : "Missing") + " library metadata");
        }
        List<String> words =
                List.of(text.substring(2, text.indexOf('\n')).stripTrailing().split("\\s+", -1));
        for (String word : words.subList(1, words.size())) {
            if (!word.toLowerCase(Locale.ROOT).startsWith("name=")) {
                throw new CommandException("ERR Invalid metadata value given: " + word);
            }
        }
        if (words.size() != 2) {
            throw new CommandException(
                    words.size() < 2
                            ? "ERR Library name was not given"
                            : "ERR Invalid metadata value, name argument was given multiple times");
        }
        String name = words.get(1).substring("name=".length()).replaceAll("^([\"'])(.*)\\1$", "$2");
        if (!name.matches("\\w+")) {
            throw new CommandException(WRONG_NAME);
        }
        if (!words.get(0).equalsIgnoreCase("lua")) {
            throw new CommandException("ERR Engine '" + words.get(0) + "' not found");
        }
        return name;
    }

    /** @throws CommandException if the code is wrong */
    static FunctionLibrary of(ScriptRunner runner, Bytes code) {
        FunctionLibrary library = new FunctionLibrary(nameIn(code), code, new TreeMap<>(String.CASE_INSENSITIVE_ORDER));
        int program = compile(runner, code.slice(Values.latin(code).indexOf('\n'), code.length()));
        try {
            runner.runLibrary(program).forEach(library::add);
        } catch (LuaException failure) {
            throw new CommandException(NOT_REGISTERED + LuaValues.error(failure.value()));
        }
        if (library.functions.isEmpty()) {
            throw new CommandException("ERR No functions registered");
        }
        return library;
    }

    private static int compile(ScriptRunner runner, Bytes program) {
        try {
            return runner.lua().compile(program, "@user_function");
        } catch (LuaException refusal) {
            throw new CommandException("ERR Error compiling function: " + refusal.value());
        }
    }

    private void add(int program, LuaTable given) {
        String function = given.get("function_name").toString();
        Set<String> flags = new TreeSet<>();
        if (given.get("flags") instanceof LuaTable table) {
            table.forEach((index, flag) -> flags.add(flag.toString().toLowerCase(Locale.ROOT)));
        }
        if (!Script.FLAGS.containsAll(flags)) {
            throw new CommandException(NOT_REGISTERED + "ERR unknown flag given");
        }
        if (!function.matches("\\w+")) {
            throw new CommandException(NOT_REGISTERED + WRONG_NAME);
        }
        Reply description = given.get("description") instanceof Bytes text ? Reply.of(text) : Reply.NULL;
        if (functions.put(
                        function, new Registered(new Script(function, program, Optional.of(flags), true), description))
                != null) {
            throw new CommandException(NOT_REGISTERED + "ERR Function already exists in the library");
        }
    }

    /** {@return its part of the reply to {@code FUNCTION LIST}} */
    Reply describe(boolean withCode) {
        List<Object> fields = new ArrayList<>(List.of(
                "library_name",
                name,
                "engine",
                "LUA",
                "functions",
                Reply.of(functions.values().stream()
                        .map(each -> Reply.fields(
                                "name",
                                each.script.name(),
                                "description",
                                each.description,
                                "flags",
                                Reply.set(Script.FLAGS.stream()
                                        .filter(each.script::hasFlag)
                                        .map(Reply.Status::new)
                                        .toList())))
                        .toList())));
        if (withCode) {
            fields.addAll(List.of("library_code", Reply.of(code)));
        }
        return Reply.fields(fields.toArray());
    }
}
