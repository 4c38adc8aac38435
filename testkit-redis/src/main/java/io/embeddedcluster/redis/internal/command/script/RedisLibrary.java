package io.embeddedcluster.redis.internal.command.script;

import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Numbers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The table {@code redis}, with which a script runs commands.
 *
 * <p>Not modelled: the log, the debugger, and writes that do not reach replicas.
 */
final class RedisLibrary {

    private static final String UNKNOWN = "ERR Unknown Redis command called from script";
    private static final String INVALID = "ERR Invalid command passed to redis.acl_check_cmd()";

    private static final int REPLICATE_ALL = 3;
    private static final int MOST_SERIOUS_LEVEL = 3;
    /** Replicas get these commands too, although they change no key. */
    private static final Set<String> REPLICATED = Set.of("pfcount", "publish", "spublish");

    private static final Set<String> STREAM_READERS = Set.of("xread", "xreadgroup");

    private final CommandTable commands;
    private final ScriptServer server;
    /** The client of the present script. Its database can differ from the one of the client that runs the script. */
    private ClientState client = new ClientState(0, "");

    private Set<Bytes> declaredKeys = Set.of();

    /** The first key that the script has declared or used. */
    private Optional<Bytes> firstKey = Optional.empty();

    private boolean mayCrossSlots;
    private boolean isReadOnly;
    private boolean hasWritten;

    /** The server asks for the memory of a script with flags before the script begins. */
    private boolean needsMemory;

    RedisLibrary(CommandTable commands, ScriptServer server) {
        this.commands = commands;
        this.server = server;
    }

    /** {@return the SHA-1 of a text, in hexadecimal digits} */
    static String digest(Bytes text) {
        return text.digest("SHA-1");
    }

    LuaTable table() {
        LuaTable redis = new LuaTable();
        redis.add("call", call -> {
            Object value = run(call);
            if (value instanceof LuaTable table && table.get("err") != Nil.NIL) {
                throw new LuaException(value);
            }
            return new Object[] {value};
        });
        redis.add("pcall", call -> new Object[] {run(call)});
        redis.add("error_reply", call -> new Object[] {single(call, "err")});
        redis.add("status_reply", call -> new Object[] {single(call, "ok")});
        redis.add("sha1hex", call -> {
            if (call.count() != 1) {
                throw failure("wrong number of arguments");
            }
            return new Object[] {Bytes.of(digest(Values.isText(call.get(1)) ? call.text(1) : Bytes.EMPTY))};
        });
        // Reference redis#differences-in-scripts: `redis.log` writes nothing, and `redis.set_repl` takes only
        // `REPL_ALL`.
        redis.add("log", RedisLibrary::log);
        redis.add("setresp", this::setVersion);
        redis.add("set_repl", RedisLibrary::setReplication);
        redis.add("replicate_commands", call -> new Object[] {true});
        redis.add("breakpoint", call -> new Object[] {false});
        redis.add("debug", call -> Values.NONE);
        redis.add("acl_check_cmd", this::checkAccess);
        List<String> levels = List.of("LOG_DEBUG", "LOG_VERBOSE", "LOG_NOTICE", "LOG_WARNING");
        levels.forEach(level -> redis.set(level, (double) levels.indexOf(level)));
        redis.set("REPL_NONE", 0.0);
        redis.set("REPL_AOF", 1.0);
        redis.set("REPL_SLAVE", 2.0);
        redis.set("REPL_REPLICA", 2.0);
        redis.set("REPL_ALL", (double) REPLICATE_ALL);
        redis.set("REDIS_VERSION", Bytes.of(commands.release().redisVersion()));
        int number = 0;
        for (String part : commands.release().redisVersion().split("\\.", -1)) {
            number = number << 8 | Integer.parseInt(part);
        }
        redis.set("REDIS_VERSION_NUM", (double) number);
        LuaTable ofRelease = new LuaTable();
        redis.forEach((name, value) ->
                ofRelease.set(name, commands.release().lacksInScripts(((Bytes) name).text()) ? Nil.NIL : value));
        return ofRelease;
    }

    /** Begins a script. */
    void begin(Script script, ClientState caller, List<Bytes> keys, boolean readsOnly) {
        client = caller.forScript();
        needsMemory = script.flags().isEmpty();
        declaredKeys = Set.copyOf(keys);
        mayCrossSlots = script.mayCrossSlots();
        firstKey = keys.stream().findFirst();
        isReadOnly = readsOnly;
        hasWritten = false;
    }

    /** {@return the version of the protocol whose replies the script gets} */
    int version() {
        return client.protocolVersion();
    }

    private Object run(Arguments call) {
        try {
            List<Bytes> request = original(request(call), UNKNOWN);
            require(request);
            return ReplyValues.of(server.run(client, request), version());
        } catch (CommandException refusal) {
            return ReplyValues.error(Bytes.of(String.valueOf(refusal.getMessage())));
        }
    }

    private List<Bytes> original(List<Bytes> request, String errorIfHidden) {
        if (commands.hidden(request).isPresent()) {
            throw new CommandException(errorIfHidden);
        }
        return commands.renamed().original(request);
    }

    private static List<Bytes> request(Arguments call) {
        if (call.count() == 0) {
            throw new CommandException("ERR Please specify at least one argument for this redis lib call");
        }
        List<Bytes> request = new ArrayList<>();
        for (Object argument : call.from(1)) {
            if (!Values.isText(argument)) {
                throw new CommandException("ERR Lua redis lib command arguments must be strings or integers");
            }
            request.add(argument instanceof Double number ? text(call, number) : (Bytes) argument);
        }
        return request;
    }

    /** {@return a number with all its digits, of which the script itself shows only 14} */
    private static Bytes text(Arguments call, double number) {
        return Double.isNaN(number) ? call.lua().text(number) : Bytes.of(Numbers.text(number));
    }

    /** Checks whether a script can run this command now. The order of the checks is the order of Redis. */
    private void require(List<Bytes> request) {
        CommandTable.Entry command = commands.search(request).orElseThrow(() -> new CommandException(UNKNOWN));
        CommandSpec spec = command.spec();
        if (!spec.accepts(request.size())) {
            throw new CommandException("ERR Wrong number of args calling Redis command from script");
        }
        if (spec.flags().contains("noscript")) {
            throw new CommandException("ERR This Redis command is not allowed from script");
        }
        if (server.refusesStaleData() && !spec.flags().contains("stale")) {
            throw new CommandException("ERR Can not execute the command on a stale replica");
        }
        server.users().require(client, command, request);
        if (isReadOnly && (spec.isWrite() || REPLICATED.contains(spec.name()))) {
            throw new CommandException("ERR Write commands are not allowed from read-only scripts.");
        }
        if (spec.isWrite() && !hasWritten) {
            server.requireWritable();
            if (needsMemory && spec.flags().contains("denyoom")) {
                server.requireMemory();
            }
            hasWritten = true;
        }
        List<Bytes> keys = command.keys().apply(request);
        if (!declaredKeys.containsAll(keys)) {
            server.requireLocal(client, request);
            firstKey = firstKey.or(() -> keys.stream().findFirst());
            if (!mayCrossSlots) {
                server.requireOneSlot(firstKey.orElseThrow(), keys);
            }
        }
        if (STREAM_READERS.contains(spec.name()) && hasBlockOption(request)) {
            throw new CommandException("ERR " + spec.name() + " command is not allowed with BLOCK option from scripts");
        }
    }

    private static boolean hasBlockOption(List<Bytes> request) {
        for (Bytes word : request) {
            if (word.isWord("block") || word.isWord("streams")) {
                return word.isWord("block");
            }
        }
        return false;
    }

    /** {@return an error of a function of this table, whose message names no line} */
    private static RuntimeException failure(String message) {
        return new LuaException(LuaValues.table("err", Bytes.of("ERR " + message)));
    }

    /** {@return the table for an error or a status} */
    private static LuaTable single(Arguments call, String field) {
        if (call.count() != 1 || !(call.get(1) instanceof Bytes text)) {
            return LuaValues.table("err", Bytes.of("ERR wrong number or type of arguments"));
        }
        if (field.equals("ok")) {
            return LuaValues.table(field, text);
        }
        String error = Values.latin(text).replaceAll("[\r\n]+$", "");
        String message = error.startsWith("-") ? error.substring(1) : error;
        // A text with several words begins with the code of the error.
        return LuaValues.table(field, Values.bytes(message.indexOf(' ') < 0 ? "ERR " + message : message));
    }

    private static Object[] log(Arguments call) {
        if (call.count() < 2) {
            throw failure("redis.log() requires two arguments or more.");
        }
        if (!(call.get(1) instanceof Double level)) {
            throw failure("First argument must be a number (log level).");
        }
        if (level < 0 || level > MOST_SERIOUS_LEVEL) {
            throw failure("Invalid debug level.");
        }
        return Values.NONE;
    }

    private Object[] setVersion(Arguments call) {
        if (call.count() != 1) {
            throw failure("redis.setresp() requires one argument.");
        }
        double version = Values.number(call.get(1)).orElse(0);
        if (version != 2 && version != 3) {
            throw failure("RESP version must be 2 or 3.");
        }
        client.setProtocolVersion((int) version);
        return Values.NONE;
    }

    private static Object[] setReplication(Arguments call) {
        if (call.count() != 1) {
            throw failure("redis.set_repl() requires one argument.");
        }
        double targets = Values.number(call.get(1)).orElse(0);
        if (targets < 0 || targets > REPLICATE_ALL) {
            throw failure("Invalid replication flags. Use REPL_AOF, REPL_REPLICA, REPL_ALL or REPL_NONE.");
        }
        if (targets != REPLICATE_ALL) {
            throw failure("This server only supports redis.set_repl(redis.REPL_ALL).");
        }
        return Values.NONE;
    }

    private Object[] checkAccess(Arguments call) {
        try {
            List<Bytes> request = original(request(call), INVALID);
            CommandTable.Entry command =
                    commands.searchComplete(request).orElseThrow(() -> new CommandException(INVALID));
            return new Object[] {server.users().allow(client, command, request)};
        } catch (CommandException refusal) {
            throw new LuaException(LuaValues.table("err", Bytes.of(String.valueOf(refusal.getMessage()))));
        }
    }
}
