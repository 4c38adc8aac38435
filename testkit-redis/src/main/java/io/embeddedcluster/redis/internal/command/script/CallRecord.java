package io.embeddedcluster.redis.internal.command.script;

import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;

/**
 * Lets a script go on in another thread. Lua cannot move a running script, so the script begins again. Until the script has caught up, its
 * commands and random numbers then come from this record, and the server does nothing twice.
 */
final class CallRecord {

    private record Result(LuaFunction function, List<Object> arguments, Supplier<Object[]> outcome) {}

    private final Deque<Result> results = new ArrayDeque<>();
    private boolean isRecording;
    private boolean hasDiverged;

    /** {@return a table whose functions use this record} */
    LuaTable around(LuaTable library) {
        LuaTable recorded = new LuaTable();
        library.forEach((name, value) -> recorded.set(
                name, value instanceof LuaFunction function ? (LuaFunction) call -> run(function, call) : value));
        return recorded;
    }

    void begin(boolean mayMove) {
        results.clear();
        isRecording = mayMove;
        hasDiverged = false;
    }

    void repeat() {
        isRecording = false;
    }

    /** {@return whether the script has made other calls when it began again} */
    boolean hasDiverged() {
        return hasDiverged || (!isRecording && !results.isEmpty());
    }

    private Object[] run(LuaFunction function, Arguments call) {
        if (isRecording) {
            results.add(new Result(function, texts(call), outcome(function, call)));
            return results.getLast().outcome.get();
        }
        Result earlier = results.poll();
        hasDiverged |= earlier != null && !(earlier.function.equals(function) && earlier.arguments.equals(texts(call)));
        if (hasDiverged) {
            throw new LuaException(Bytes.of("another call than before"));
        }
        return earlier == null ? function.run(call) : earlier.outcome.get();
    }

    private static List<Object> texts(Arguments call) {
        return Arrays.stream(call.from(1)).filter(Values::isText).toList();
    }

    private static Supplier<Object[]> outcome(LuaFunction function, Arguments call) {
        try {
            Object[] values = function.run(call);
            return () -> values;
        } catch (LuaException failure) {
            return () -> {
                throw failure;
            };
        }
    }
}
