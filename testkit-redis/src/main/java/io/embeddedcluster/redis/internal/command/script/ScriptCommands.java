package io.embeddedcluster.redis.internal.command.script;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.Settings;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The commands for scripts. The server forgets all scripts when it ends.
 *
 * <p>Not modelled: {@code SCRIPT DEBUG}. A script that runs for too long ends with an error, so there is never a script for {@code SCRIPT KILL}.
 */
public final class ScriptCommands implements AutoCloseable {

    private static final int DIGEST_LENGTH = 40;
    private static final String LIBRARIES =
            "party.iroiro.luajava:lua51:4.0.2 and party.iroiro.luajava:lua51-platform:4.0.2:natives-desktop";
    private static final String[] FLAGS = {"noscript", "stale", "skip_monitor", "no_mandatory_keys", "movablekeys"};
    private static final String[] READER_FLAGS = {
        "readonly", "noscript", "stale", "skip_monitor", "no_mandatory_keys", "movablekeys"
    };

    private final Settings settings;
    private final ScriptServer server;
    private final Supplier<ScriptRunner> newRunner;
    private @Nullable ScriptRunner runner;
    private final Map<String, Script> scripts = new LinkedHashMap<>();

    /**
     * Makes the commands of one server.
     *
     * @param commands that scripts can call
     * @param millis the time of the machine, by which the server ends scripts that run for too long. Cluster time would stand still, because a
     *     script keeps the event loop busy
     */
    public ScriptCommands(Settings settings, CommandTable commands, ScriptServer server, LongSupplier millis) {
        this.settings = settings;
        this.server = server;
        this.newRunner = () -> new ScriptRunner(settings, commands, server, millis);
    }

    /** {@return the runner; most servers never need it} */
    private ScriptRunner runner() {
        ScriptRunner present = runner;
        if (present == null) {
            try {
                present = newRunner.get();
            } catch (LinkageError missing) {
                throw new CommandException("ERR Scripts need the libraries " + LIBRARIES + " on the class path");
            }
            runner = present;
        }
        return present;
    }

    /** Adds the commands. */
    public void addTo(CommandTable table) {
        table.add(CommandSpec.keyless("eval", -3, FLAGS), 2, call -> run(call, false));
        table.add(CommandSpec.keyless("eval_ro", -3, READER_FLAGS), 2, call -> run(call, true));
        table.add(CommandSpec.keyless("evalsha", -3, FLAGS), 2, call -> runKnown(call, false));
        table.add(CommandSpec.keyless("evalsha_ro", -3, READER_FLAGS), 2, call -> runKnown(call, true));
        table.add(CommandSpec.keyless("script|exists", -3, "noscript"), this::exist);
        table.add(CommandSpec.keyless("script|flush", -2, "noscript"), this::flush);
        table.add(CommandSpec.keyless("script|kill", 2, "noscript", "allow_busy"), call -> {
            throw new CommandException("NOTBUSY No scripts in execution right now.");
        });
        table.add(
                CommandSpec.keyless("script|load", 3, "noscript", "stale"),
                call -> Reply.of(load(call.argument(2)).digest()));
    }

    private Script load(Bytes text) {
        String digest = RedisLibrary.digest(text);
        return scripts.computeIfAbsent(digest, missing -> Script.of(runner().lua(), digest, text));
    }

    private Optional<Script> find(Bytes digest) {
        return Optional.ofNullable(scripts.get(digest.text().toLowerCase(Locale.ROOT)));
    }

    private Reply run(Call call, boolean isReadOnly) {
        List<Bytes> keys = keys(call);
        return run(call, load(call.argument(1)), keys, isReadOnly);
    }

    private Reply runKnown(Call call, boolean isReadOnly) {
        if (call.argument(1).length() != DIGEST_LENGTH) {
            throw unknown();
        }
        List<Bytes> keys = keys(call);
        return run(call, find(call.argument(1)).orElseThrow(ScriptCommands::unknown), keys, isReadOnly);
    }

    private static CommandException unknown() {
        return new CommandException("NOSCRIPT No matching script. Please use EVAL.");
    }

    private static List<Bytes> keys(Call call) {
        long count = call.whole(2);
        if (count > call.count() - 3) {
            throw new CommandException("ERR Number of keys can't be greater than number of args");
        }
        if (count < 0) {
            throw new CommandException("ERR Number of keys can't be negative");
        }
        return call.argumentsFrom(3).subList(0, (int) count);
    }

    private Reply run(Call call, Script script, List<Bytes> keys, boolean isReadOnly) {
        if (script.hasFlag(Script.NO_CLUSTER) && settings.isOn("cluster-enabled")) {
            throw new CommandException("ERR Can not run script on cluster, 'no-cluster' flag is set.");
        }
        if (script.flags().isPresent() && !script.hasFlag(Script.NO_WRITES)) {
            server.requireWritable();
            if (isReadOnly) {
                throw new CommandException("ERR Can not execute a script with write flag using *_ro command.");
            }
        }
        // The commands of the script leave their own effects.
        call.replaceEffects(List.of());
        return runner().run(
                        script,
                        call.client(),
                        keys,
                        call.argumentsFrom(3 + keys.size()),
                        isReadOnly || script.hasFlag(Script.NO_WRITES));
    }

    private Reply exist(Call call) {
        return Reply.of(call.argumentsFrom(2).stream()
                .map(digest -> Reply.of(find(digest).isPresent()))
                .toList());
    }

    private Reply flush(Call call) {
        if (call.count() > 3 || (call.count() == 3 && !call.isWord(2, "sync") && !call.isWord(2, "async"))) {
            throw new CommandException("ERR SCRIPT FLUSH only support SYNC|ASYNC option");
        }
        close();
        return Reply.OK;
    }

    /** Forgets all scripts, and frees the memory of the interpreter. */
    @Override
    public void close() {
        scripts.clear();
        if (runner != null) {
            runner.close();
            runner = null;
        }
    }
}
