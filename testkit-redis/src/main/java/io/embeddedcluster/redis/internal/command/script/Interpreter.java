package io.embeddedcluster.redis.internal.command.script;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.Settings;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Decides whether a script or a function can run now, and runs it. It loads Lua only then, because most servers never need Lua. */
public final class Interpreter {

    // Reference redis#lua-scripts: If your application runs Lua scripts, add two test dependencies:
    // `party.iroiro.luajava:lua51:4.0.2`, and `party.iroiro.luajava:lua51-platform:4.0.2` with the classifier
    // `natives-desktop`. Without them, each script gets an error that names these dependencies.
    // Reference redis#lua-scripts: The library LuaJava, which runs the scripts, has native code for Linux with glibc,
    // macOS and Windows.
    private static final String LIBRARIES =
            "party.iroiro.luajava:lua51:4.0.2 and party.iroiro.luajava:lua51-platform:4.0.2:natives-desktop";

    private final Settings settings;
    private final ScriptServer server;
    private final Supplier<ScriptRunner> newRunner;
    private @Nullable ScriptRunner runner;

    /** @param commands that scripts can call */
    public Interpreter(Host host, Settings settings, CommandTable commands, ScriptServer server) {
        this.settings = settings;
        this.server = server;
        this.newRunner = () -> new ScriptRunner(settings, commands, server, host);
        host.whenOver(this::clear);
    }

    /** Adds a command that runs a program, and its form for reading only. */
    static void addCommands(CommandTable table, String name, BiFunction<Call, Boolean, Reply> command) {
        table.add(
                CommandSpec.keyless(name, -3, "noscript", "stale", "skip_monitor", "no_mandatory_keys", "movablekeys"),
                2,
                call -> command.apply(call, false));
        table.add(
                CommandSpec.keyless(
                        name + "_ro",
                        -3,
                        "readonly",
                        "noscript",
                        "stale",
                        "skip_monitor",
                        "no_mandatory_keys",
                        "movablekeys"),
                2,
                call -> command.apply(call, true));
    }

    /** Adds a subcommand {@code KILL}. It never finds a program, because the server itself ends a program that runs for too long. */
    static void addKill(CommandTable table, String name) {
        table.add(
                CommandSpec.keyless(name + "|kill", 2, "noscript", "allow_busy"),
                call -> Reply.error("NOTBUSY No scripts in execution right now."));
    }

    static List<Bytes> keys(Call call) {
        long count = call.whole(2);
        if (count > call.count() - 3) {
            throw new CommandException("ERR Number of keys can't be greater than number of args");
        }
        if (count < 0) {
            throw new CommandException("ERR Number of keys can't be negative");
        }
        return call.argumentsFrom(3).subList(0, (int) count);
    }

    ScriptRunner runner() {
        if (runner == null) {
            try {
                runner = newRunner.get();
            } catch (LinkageError missing) {
                throw new CommandException("ERR Scripts need the libraries " + LIBRARIES + " on the class path");
            }
        }
        return runner;
    }

    Reply run(Call call, Script script, List<Bytes> keys, boolean isReadOnly) {
        if (script.hasFlag(Script.NO_CLUSTER) && settings.isOn("cluster-enabled")) {
            throw new CommandException("ERR Can not run script on cluster, 'no-cluster' flag is set.");
        }
        if (script.flags().isPresent() && !script.hasFlag(Script.NO_WRITES)) {
            if (!script.hasFlag(Script.ALLOW_OOM)) {
                server.requireMemory();
            }
            server.requireWritable();
            if (isReadOnly) {
                throw new CommandException("ERR Can not execute a script with write flag using *_ro command.");
            }
        }
        if (server.refusesStaleData() && !script.hasFlag(Script.ALLOW_STALE)) {
            throw CommandException.masterDown();
        }
        // The commands of the script leave their own effects.
        call.replaceEffects(List.of());
        return runner().run(script, call, keys, isReadOnly || script.hasFlag(Script.NO_WRITES));
    }

    /** Forgets all programs, and frees the memory of Lua. */
    void clear() {
        if (runner != null) {
            runner.close();
            runner = null;
        }
    }
}
