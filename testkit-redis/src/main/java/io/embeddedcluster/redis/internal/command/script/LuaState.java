package io.embeddedcluster.redis.internal.command.script;

import static io.embeddedcluster.redis.internal.command.script.Nil.NIL;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.redis.internal.lua.NativeLua;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.HeapMeter;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import party.iroiro.luajava.Lua;
import party.iroiro.luajava.Lua.LuaType;

/**
 * The interpreter of one server, and the conversion of values. Its memory is not in the heap of the JVM, so it must be closed.
 *
 * <p>An error that Lua raises outside a protected call ends the JVM. So this class only uses functions that raise no error, except in {@link
 * #call}.
 */
final class LuaState implements AutoCloseable {

    /** Raises the value on top of the stack. */
    private static final int ERROR = -1;

    /** Keeps all results. */
    private static final int ALL = -1;

    /**
     * The number of values that a function of {@code cmsgpack} or {@code struct} can return to a Lua script. With more values, the
     * script gets the error "stack overflow".
     */
    @Limit("Redis")
    static final int MOST_RESULTS = 7_900;

    /** The content of tables that are deeper in each other is missing. No function reads it. */
    private static final int MOST_LEVELS = 1_002;

    private final Lua lua = NativeLua.newInterpreter();
    /** Makes bytes of the text that the JVM gives to Lua. */
    private final int toBytes;

    private final int compile;
    private final int runLibrary;
    private final int run;
    private final int callInfo;
    private @Nullable Throwable defect;

    /** Counts the arguments of the present function, or the result of the script. */
    private HeapMeter meter = LuaTable.meter();

    /**
     * Makes an interpreter.
     *
     * @param libraries the global variables that Redis adds to those of Lua
     * @param isLate whether the present script must end
     * @throws LinkageError if the class path lacks the interpreter
     */
    LuaState(LuaTable libraries, LuaFunction isLate) {
        // Reference redis#differences-in-scripts: The library `coroutine` is missing.
        for (String library : new String[] {"", "string", "table", "math", "debug"}) {
            lua.openLibrary(library);
        }
        lua.getGlobal("loadstring");
        lua.push(source());
        lua.push("=[C]");
        lua.pCall(2, 1);
        lua.pCall(0, 2);
        toBytes = lua.ref();
        push(libraries);
        push(isLate);
        lua.push(state -> enclose());
        lua.pCall(3, 4);
        callInfo = lua.ref();
        run = lua.ref();
        runLibrary = lua.ref();
        compile = lua.ref();
    }

    /**
     * Makes a function of C that calls a function of Lua. If a script returns the result of a function of Lua, errors do not know the line of
     * the script.
     */
    private int enclose() {
        int function = lua.ref();
        lua.push(state -> {
            lua.refGet(function);
            lua.insert(1);
            return call(lua.getTop() - 1, ALL) ? lua.getTop() : ERROR;
        });
        return 1;
    }

    private static String source() {
        try (InputStream source = LuaState.class.getResourceAsStream("globals.lua")) {
            return new String(Objects.requireNonNull(source).readAllBytes(), StandardCharsets.US_ASCII);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Makes a function of a program.
     *
     * @return its number, for {@link #run}
     * @throws LuaException if the text is no program
     */
    int compile(Bytes program, String source) {
        lua.refGet(compile);
        push(program);
        lua.push(source);
        callForOneResult(2);
        return lua.ref();
    }

    private void callForOneResult(int arguments) {
        meter = LuaTable.meter();
        if (!call(arguments, 2) || lua.isNil(-2)) {
            try {
                throw new LuaException(value(-1));
            } finally {
                lua.setTop(0);
            }
        }
        lua.pop(1);
    }

    /**
     * Runs the program of a library, and forgets it.
     *
     * @return the arguments of each {@code redis.register_function}, by the number of the function for {@link #run}
     * @throws LuaException if the program fails
     */
    Map<Integer, LuaTable> runLibrary(int program) {
        lua.refGet(runLibrary);
        lua.refGet(program);
        forget(program);
        callForOneResult(1);
        Map<Integer, LuaTable> functions = new LinkedHashMap<>();
        for (int index = 1; index <= lua.rawLength(-1); index++) {
            lua.rawGetI(-1, index);
            lua.getField(-1, "callback");
            functions.put(lua.ref(), (LuaTable) pop());
        }
        lua.pop(1);
        return functions;
    }

    void forget(int program) {
        lua.unref(program);
    }

    /** {@return whether the program has ended without an error, and its first result or a table with the error} */
    Object[] run(Script script, LuaTable keys, LuaTable arguments) {
        lua.refGet(run);
        lua.refGet(script.program());
        push(keys);
        push(arguments);
        push(script.isFunction());
        boolean isDone = call(4, 2);
        meter = LuaTable.meter();
        Object[] results;
        try {
            results = isDone ? new Object[] {value(-2), value(-1)} : new Object[] {false, NIL};
        } finally {
            lua.setTop(0);
        }
        Throwable problem = defect;
        defect = null;
        if (problem != null) {
            throw new IllegalStateException("a function for scripts has failed: " + problem, problem);
        }
        return results;
    }

    private boolean call(int arguments, int results) {
        return lua.getLuaNatives().lua_pcall(lua.getPointer(), arguments, results, 0) == 0;
    }

    /** {@return the place of the caller of a Java function, as in {@code user_script:1: }} */
    String place() {
        lua.getLuaNatives().luaL_where(lua.getPointer(), 1);
        return Values.latin((Bytes) pop());
    }

    /** {@return how the script names the Java function that runs: the name, and its kind} */
    LuaTable callInfo() {
        lua.refGet(callInfo);
        lua.push(1);
        lua.push("n");
        call(2, 1);
        return (LuaTable) pop();
    }

    /** {@return a number as scripts show it} */
    Bytes text(double number) {
        meter = LuaTable.meter();
        lua.push(number);
        Bytes text = bytes(-1);
        lua.pop(1);
        return text;
    }

    private Object pop() {
        Object value = value(-1);
        lua.pop(1);
        return value;
    }

    @SuppressWarnings("ReferenceEquality") // only the same object counts
    private void push(Object value) {
        lua.checkStack(4);
        if (value instanceof Bytes text) {
            pushBytes(text);
        } else if (value instanceof Double number) {
            lua.push(number);
        } else if (value instanceof Boolean truth) {
            lua.push(truth.booleanValue());
        } else if (value instanceof LuaTable table) {
            lua.newTable();
            table.forEach((key, content) -> {
                push(key);
                push(content);
                lua.rawSet(-3);
            });
        } else if (value instanceof LuaFunction function) {
            lua.push(state -> run(function));
        } else if (value == JsonLibrary.NULL) {
            lua.getLuaNatives().lua_pushlightuserdata(lua.getPointer(), 0);
        } else {
            lua.pushNil();
        }
    }

    private int run(LuaFunction function) {
        try {
            meter = LuaTable.meter();
            Object[] values = new Object[lua.getTop()];
            // The arguments can fill the stack, so each argument leaves it at once.
            for (int i = values.length - 1; i >= 0; i--) {
                values[i] = pop();
            }
            Object[] results = function.run(new Arguments(this, values));
            if (results.length > MOST_RESULTS) {
                throw new LuaException(Bytes.of(place() + "stack overflow (too many results)"));
            }
            for (Object result : results) {
                push(result);
            }
            return results.length;
        } catch (LuaException failure) {
            push(failure.value());
        } catch (CommandException refusal) {
            meter = LuaTable.meter();
            push(LuaValues.table("err", Bytes.of(String.valueOf(refusal.getMessage()))));
        } catch (RuntimeException | Error problem) {
            defect = problem;
            lua.push(problem.toString());
        }
        return ERROR;
    }

    /** Pushes a string. The JVM gives text to Lua in a form of UTF-8, in which a byte above 127 and a zero have two bytes. */
    private void pushBytes(Bytes text) {
        String latin = Values.latin(text);
        if (isPlain(text)) {
            lua.push(latin);
        } else {
            lua.refGet(toBytes);
            lua.push(latin);
            call(1, 1);
        }
    }

    private static boolean isPlain(Bytes text) {
        for (byte each : text.array()) {
            if (each <= 0) {
                return false;
            }
        }
        return true;
    }

    private Bytes bytes(int index) {
        ByteBuffer buffer = Objects.requireNonNull(lua.toDirectBuffer(index));
        meter.add(buffer.remaining());
        byte[] content = new byte[buffer.remaining()];
        buffer.get(content);
        return Bytes.wrap(content);
    }

    private Object value(int index) {
        return value(index, new LinkedHashMap<>(), 0);
    }

    private Object value(int index, Map<Long, LuaTable> known, int level) {
        LuaType type = lua.type(index);
        if (type == null) {
            return NIL;
        }
        return switch (type) {
            case NIL, NONE -> NIL;
            case BOOLEAN -> lua.toBoolean(index);
            case NUMBER -> lua.toNumber(index);
            case STRING -> bytes(index);
            case TABLE -> table(index, known, level);
            case LIGHTUSERDATA -> JsonLibrary.NULL;
            default -> type;
        };
    }

    private LuaTable table(int index, Map<Long, LuaTable> known, int level) {
        long address = lua.getLuaNatives().lua_topointer(lua.getPointer(), index);
        LuaTable present = known.get(address);
        if (present != null) {
            return present;
        }
        LuaTable table = new LuaTable();
        known.put(address, table);
        if (level < MOST_LEVELS) {
            lua.checkStack(4);
            lua.pushValue(index);
            lua.pushNil();
            while (lua.next(-2) != 0) {
                meter.add(LuaTable.ENTRY_HEAP_BYTES);
                table.set(value(-2, known, level + 1), value(-1, known, level + 1));
                lua.pop(1);
            }
            lua.pop(1);
        }
        return table;
    }

    @Override
    public void close() {
        lua.close();
    }
}
