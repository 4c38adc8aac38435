package io.embeddedcluster.redis.internal.command.script;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.data.Glob;
import io.embeddedcluster.redis.internal.effect.ValuePayload;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Numbers;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The commands for functions. In contrast to scripts, functions are data: replicas and the disk get them. */
public final class FunctionCommands {

    private final Interpreter interpreter;
    private Map<String, FunctionLibrary> libraries = Map.of();

    /** Makes the commands of one server. */
    public FunctionCommands(Interpreter interpreter) {
        this.interpreter = interpreter;
    }

    /** Adds the commands. */
    public void addTo(CommandTable table) {
        Interpreter.addCommands(table, "fcall", this::run);
        Interpreter.addKill(table, "function");
        table.add(CommandSpec.keyless("function|delete", 3, "write", "noscript"), this::delete);
        table.add(
                CommandSpec.keyless("function|dump", 2, "noscript"),
                call -> Reply.of(ValuePayload.of(List.of(code()))));
        table.add(CommandSpec.keyless("function|flush", -2, "write", "noscript"), this::flush);
        table.add(CommandSpec.keyless("function|list", -2, "noscript"), this::list);
        table.add(CommandSpec.keyless("function|load", -3, "write", "denyoom", "noscript"), this::load);
        table.add(CommandSpec.keyless("function|restore", -3, "write", "denyoom", "noscript"), this::restore);
        table.add(CommandSpec.keyless("function|stats", 2, "noscript", "allow_busy"), call -> count());
    }

    /** {@return the code of each library} */
    public List<Bytes> code() {
        return libraries.values().stream().map(FunctionLibrary::code).toList();
    }

    /** {@return whether a request runs a function that has the flag {@code no-writes}} */
    public boolean readsOnly(List<Bytes> request) {
        return request.get(0).isWord("fcall")
                && find(request.get(1))
                        .filter(function -> function.hasFlag(Script.NO_WRITES))
                        .isPresent();
    }

    private Optional<Script> find(Bytes name) {
        return libraries.values().stream()
                .flatMap(library -> Optional.ofNullable(library.functions().get(name.text())).stream())
                .map(FunctionLibrary.Registered::script)
                .findFirst();
    }

    private Reply run(Call call, boolean isReadOnly) {
        Script function = find(call.argument(1)).orElseThrow(() -> new CommandException("ERR Function not found"));
        if (Numbers.whole(call.argument(2)).isEmpty()) {
            throw new CommandException("ERR Bad number of keys provided");
        }
        return interpreter.run(call, function, Interpreter.keys(call), isReadOnly);
    }

    private Reply load(Call call) {
        for (Bytes option : call.argumentsFrom(2).subList(0, call.count() - 3)) {
            if (!option.isWord("replace")) {
                throw new CommandException("ERR Unknown option given: " + option);
            }
        }
        Bytes code = call.argument(call.count() - 1);
        String name = FunctionLibrary.nameIn(code);
        if (call.count() == 3 && libraries.containsKey(name)) {
            throw new CommandException("ERR Library '" + name + "' already exists");
        }
        Map<String, FunctionLibrary> next = new TreeMap<>(libraries);
        next.put(name, FunctionLibrary.of(interpreter.runner(), code));
        replaceAll(call, next);
        return Reply.of(name);
    }

    private Reply restore(Call call) {
        if (call.count() > 4) {
            throw call.wrongForm();
        }
        if (call.count() == 4 && !call.isWord(3, "append") && !call.isWord(3, "replace") && !call.isWord(3, "flush")) {
            throw new CommandException(
                    "ERR Wrong restore policy given, value should be either FLUSH, APPEND or REPLACE.");
        }
        Map<String, FunctionLibrary> next = new TreeMap<>(call.isWord(3, "flush") ? Map.of() : libraries);
        List<List<Bytes>> payload = ValuePayload.read(call.argument(2))
                .orElseThrow(() -> new CommandException("ERR DUMP payload version or checksum are wrong"));
        for (Bytes code : payload.stream().flatMap(List::stream).toList()) {
            FunctionLibrary library = FunctionLibrary.of(interpreter.runner(), code);
            if (next.put(library.name(), library) != null && !call.isWord(3, "replace")) {
                throw new CommandException("ERR Library " + library.name() + " already exists");
            }
        }
        replaceAll(call, next);
        return Reply.OK;
    }

    private Reply delete(Call call) {
        Map<String, FunctionLibrary> next = new TreeMap<>(libraries);
        if (next.remove(call.argument(2).text()) == null) {
            throw new CommandException("ERR Library not found");
        }
        replaceAll(call, next);
        return Reply.OK;
    }

    private Reply flush(Call call) {
        if (call.count() > 3) {
            throw call.wrongForm();
        }
        if (call.count() == 3 && !call.isWord(2, "sync") && !call.isWord(2, "async")) {
            throw new CommandException("ERR FUNCTION FLUSH only supports SYNC|ASYNC option");
        }
        replaceAll(call, Map.of());
        interpreter.clear();
        return Reply.OK;
    }

    /** Changes all libraries, or none of them. */
    private void replaceAll(Call call, Map<String, FunctionLibrary> next) {
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        List<Script> kept = functions(next);
        for (Script function : kept) {
            if (!names.add(function.name())) {
                throw new CommandException("ERR Function " + function.name() + " already exists");
            }
        }
        functions(libraries).stream()
                .filter(function -> !kept.contains(function))
                .forEach(function -> interpreter.runner().lua().forget(function.program()));
        libraries = next;
        call.replaceEffects(List.of(call.argumentsFrom(0)));
    }

    private static List<Script> functions(Map<String, FunctionLibrary> some) {
        return some.values().stream()
                .flatMap(library -> library.functions().values().stream())
                .map(FunctionLibrary.Registered::script)
                .toList();
    }

    private Reply list(Call call) {
        Optional<Glob> pattern = Optional.empty();
        boolean withCode = false;
        for (int i = 2; i < call.count(); i++) {
            if (!withCode && call.isWord(i, "withcode")) {
                withCode = true;
            } else if (pattern.isPresent() || !call.isWord(i, "libraryname")) {
                throw new CommandException("ERR Unknown argument " + call.argument(i));
            } else if (++i == call.count()) {
                throw new CommandException("ERR library name argument was not given");
            } else {
                pattern = Optional.of(new Glob(Bytes.of(call.argument(i).text().toLowerCase(Locale.ROOT))));
            }
        }
        List<Reply> listed = new ArrayList<>();
        for (FunctionLibrary library : libraries.values()) {
            if (pattern.isEmpty()
                    || pattern.get().matches(Bytes.of(library.name().toLowerCase(Locale.ROOT)))) {
                listed.add(library.describe(withCode));
            }
        }
        return Reply.of(listed);
    }

    private Reply count() {
        Reply counts = Reply.fields(
                "libraries_count",
                libraries.size(),
                "functions_count",
                functions(libraries).size());
        return Reply.fields("running_script", Reply.NULL, "engines", Reply.fields("LUA", counts));
    }
}
