package io.embeddedcluster.redis.internal.command.script;

import io.embeddedcluster.internal.host.Clock;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.Settings;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Runs the scripts or the functions of one server. They share the global variables, which they cannot change.
 *
 * <p>Threading: the event loop of the node; for a long script, the thread of {@link Host#workAside}.
 */
final class ScriptRunner implements AutoCloseable {

    private static final String TIME_LIMIT = "busy-reply-threshold";
    private static final long LIBRARY_LIMIT_MILLIS = 500;

    /** A script leaves the event loop after this time and so many looks at the clock. So a short script stays, also on a slow machine. */
    private static final long LONG_MILLIS = 50;

    private static final int LONG_LOOK_COUNT = 5;

    private final Settings settings;
    private final Host host;
    private final Clock clock;
    private final RedisLibrary library;
    private final CallRecord calls = new CallRecord();
    private final LuaState lua;

    /** The time of the machine. Cluster time stands still while a script keeps the event loop busy. */
    private long startMillis;

    private long limitMillis;
    private long lookCount;
    private boolean mayMove;
    private boolean isRunning;
    private boolean isStopped;
    private boolean isClosed;

    /** @throws LinkageError if the class path lacks the interpreter */
    ScriptRunner(Settings settings, CommandTable commands, ScriptServer server, Host host) {
        this.host = host;
        this.settings = settings;
        this.clock = host.clock();
        this.library = new RedisLibrary(commands, server);
        LuaTable libraries = new LuaTable();
        libraries.set("bit", BitLibrary.table());
        libraries.set("cjson", JsonLibrary.table());
        libraries.set("cmsgpack", MessagePackLibrary.table());
        libraries.set("math", calls.around(RandomLibrary.table()));
        libraries.set("redis", calls.around(library.table()));
        libraries.set("struct", StructLibrary.table());
        this.lua = new LuaState(libraries, call -> new Object[] {mustStop()});
    }

    private boolean mustStop() {
        mayMove &= calls.isComplete();
        boolean isLong = mayMove && ++lookCount >= LONG_LOOK_COUNT && clock.wallMillis() - startMillis > LONG_MILLIS;
        isStopped |= isRunning && (isLong || isLate() || host.isAbandoned());
        return isRunning && isStopped;
    }

    // Reference redis#differences-in-scripts: If a script runs longer than `busy-reply-threshold`, our server ends it
    // with an error, and the writes of the script stay. Our server never answers `BUSY`, and `SCRIPT KILL` finds
    // nothing.
    private boolean isLate() {
        return limitMillis > 0 && clock.wallMillis() - startMillis > limitMillis;
    }

    LuaState lua() {
        return lua;
    }

    /** As {@link LuaState#runLibrary}, with Redis's limit for the time. */
    Map<Integer, LuaTable> runLibrary(int program) {
        begin(LIBRARY_LIMIT_MILLIS, false);
        return whileRunning(() -> lua.runLibrary(program));
    }

    /** {@return the reply of a script, which can be an error} A long script goes on beside the event loop, unless it belongs to a transaction. */
    Reply run(Script script, Call call, List<Bytes> keys, boolean isReadOnly) {
        begin(settings.number(TIME_LIMIT), call.client().transaction().isEmpty());
        library.begin(script, call.client(), keys, isReadOnly);
        Supplier<Reply> attempt = () -> {
            try {
                return reply(
                        script,
                        whileRunning(() -> lua.run(
                                script, LuaValues.table(keys), LuaValues.table(call.argumentsFrom(3 + keys.size())))));
            } catch (CommandException tooLong) {
                return tooLong.reply();
            }
        };
        Reply reply = attempt.get();
        // Reference redis#differences-in-scripts: A long script would block our other nodes. So our server stops a
        // script after 50 ms, unless it is in a transaction, and restarts it on another thread. Redis commands from the
        // first run are not repeated: the script gets their earlier replies. But the Lua code runs twice, so a Redis
        // function can change a variable of its library twice.
        if (isStopped && mayMove && !isLate()) {
            mayMove = false;
            calls.repeat();
            call.goOnAside(attempt);
            return Reply.NULL;
        }
        return reply;
    }

    private void begin(long mostMillis, boolean isMovable) {
        startMillis = clock.wallMillis();
        limitMillis = mostMillis;
        lookCount = 0;
        mayMove = isMovable;
        calls.begin(isMovable);
    }

    private <T> T whileRunning(Supplier<T> work) {
        isStopped = false;
        isRunning = true;
        try {
            return work.get();
        } finally {
            isRunning = false;
            if (isClosed) {
                lua.close();
            }
        }
    }

    private Reply reply(Script script, Object[] results) {
        if (isStopped) {
            return Reply.error("ERR The script has run for longer than " + TIME_LIMIT + " (" + limitMillis
                    + " ms), so the server has ended it. What it has written stays.");
        }
        if (calls.hasDiverged()) {
            return Reply.error(
                    "ERR This server begins a long script again, and the script has then made other calls. What it has written stays.");
        }
        if (Boolean.TRUE.equals(results[0])) {
            return LuaValues.reply(results[1], library.version());
        }
        LuaTable failure = (LuaTable) results[1];
        return Reply.error(LuaValues.error(failure.get("value")) + " script: " + script.name() + ", on "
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
