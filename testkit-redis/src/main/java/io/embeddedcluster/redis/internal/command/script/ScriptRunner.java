package io.embeddedcluster.redis.internal.command.script;

import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.Settings;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.List;
import java.util.function.LongSupplier;

/** Runs the scripts of one server. They share the global variables, which they cannot change. */
final class ScriptRunner implements AutoCloseable {

    private static final String TIME_LIMIT = "busy-reply-threshold";

    private final Settings settings;
    private final LongSupplier millis;
    private final RedisLibrary library;
    private final LuaState lua;
    private long startMillis;
    private boolean isRunning;
    private boolean isLate;
    private boolean isClosed;

    /** @throws LinkageError if the class path lacks the interpreter */
    ScriptRunner(Settings settings, CommandTable commands, ScriptServer server, LongSupplier millis) {
        this.settings = settings;
        this.millis = millis;
        this.library = new RedisLibrary(commands, server);
        LuaTable libraries = new LuaTable();
        libraries.set("bit", BitLibrary.table());
        libraries.set("cjson", JsonLibrary.table());
        libraries.set("cmsgpack", MessagePackLibrary.table());
        libraries.set("math", RandomLibrary.table());
        libraries.set("redis", library.table());
        libraries.set("struct", StructLibrary.table());
        this.lua = new LuaState(libraries, call -> new Object[] {isLate()});
    }

    private boolean isLate() {
        long limit = settings.number(TIME_LIMIT);
        isLate |= isRunning && limit > 0 && millis.getAsLong() - startMillis > limit;
        return isRunning && isLate;
    }

    LuaState lua() {
        return lua;
    }

    /** {@return the reply of a script, which can be an error} */
    Reply run(Script script, ClientState client, List<Bytes> keys, List<Bytes> arguments, boolean isReadOnly) {
        startMillis = millis.getAsLong();
        isLate = false;
        isRunning = true;
        library.begin(script, client, keys, isReadOnly);
        Object[] results;
        try {
            results = lua.run(script.program(), LuaValues.table(keys), LuaValues.table(arguments));
        } finally {
            isRunning = false;
            if (isClosed) {
                lua.close();
            }
        }
        if (isLate) {
            throw new CommandException("ERR The script has run for longer than " + TIME_LIMIT + " ("
                    + settings.number(TIME_LIMIT)
                    + " ms), so the server has ended it. What it has written stays.");
        }
        if (Boolean.TRUE.equals(results[0])) {
            return LuaValues.reply(results[1], library.version());
        }
        LuaTable failure = (LuaTable) results[1];
        return Reply.error(LuaValues.error(failure.get("value")) + " script: " + script.digest() + ", on "
                + ((Bytes) failure.get("source")).text() + ":" + ((Double) failure.get("line")).longValue() + ".");
    }

    /** Frees the memory of the interpreter. If a script runs now, this happens at its end. */
    @Override
    public void close() {
        isClosed = true;
        if (!isRunning) {
            lua.close();
        }
    }
}
