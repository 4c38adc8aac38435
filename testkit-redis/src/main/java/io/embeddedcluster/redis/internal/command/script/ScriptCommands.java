package io.embeddedcluster.redis.internal.command.script;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The commands for scripts. The server forgets all scripts when it ends.
 *
 * <p>Not modelled: {@code SCRIPT DEBUG}.
 */
public final class ScriptCommands {

    private static final int DIGEST_LENGTH = 40;

    private final Interpreter interpreter;
    private final Map<String, Script> scripts = new LinkedHashMap<>();

    /** Makes the commands of one server. */
    public ScriptCommands(Interpreter interpreter) {
        this.interpreter = interpreter;
    }

    /** Adds the commands. */
    public void addTo(CommandTable table) {
        Interpreter.addCommands(table, "eval", this::run);
        Interpreter.addCommands(table, "evalsha", this::runKnown);
        Interpreter.addKill(table, "script");
        table.add(CommandSpec.keyless("script|exists", -3, "noscript"), this::exist);
        table.add(CommandSpec.keyless("script|flush", -2, "noscript"), this::flush);

        table.add(
                CommandSpec.keyless("script|load", 3, "noscript", "stale"),
                call -> Reply.of(load(call.argument(2)).name()));
    }

    /** {@return whether a request runs a script that has the flag {@code no-writes}} */
    public boolean readsOnly(List<Bytes> request) {
        if (request.get(0).isWord("evalsha")) {
            return find(request.get(1))
                    .filter(script -> script.hasFlag(Script.NO_WRITES))
                    .isPresent();
        }
        return request.get(0).isWord("eval")
                && request.get(1)
                        .text()
                        .lines()
                        .limit(1)
                        .anyMatch(line -> line.startsWith("#!") && line.contains(Script.NO_WRITES));
    }

    private Script load(Bytes text) {
        String digest = RedisLibrary.digest(text);
        return scripts.computeIfAbsent(
                digest, missing -> Script.of(interpreter.runner().lua(), digest, text));
    }

    private Optional<Script> find(Bytes digest) {
        return Optional.ofNullable(scripts.get(digest.text().toLowerCase(Locale.ROOT)));
    }

    private Reply run(Call call, boolean isReadOnly) {
        List<Bytes> keys = Interpreter.keys(call);
        return interpreter.run(call, load(call.argument(1)), keys, isReadOnly);
    }

    private Reply runKnown(Call call, boolean isReadOnly) {
        if (call.argument(1).length() != DIGEST_LENGTH) {
            throw unknown();
        }
        List<Bytes> keys = Interpreter.keys(call);
        return interpreter.run(call, find(call.argument(1)).orElseThrow(ScriptCommands::unknown), keys, isReadOnly);
    }

    private static CommandException unknown() {
        return new CommandException("NOSCRIPT No matching script. Please use EVAL.");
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
        scripts.clear();
        interpreter.clear();
        return Reply.OK;
    }
}
