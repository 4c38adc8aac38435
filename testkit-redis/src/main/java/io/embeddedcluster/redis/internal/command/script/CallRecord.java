package io.embeddedcluster.redis.internal.command.script;

import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.HeapMeter;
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
    private long heapBytes;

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
        heapBytes = 0;
        hasDiverged = false;
    }

    /** {@return whether the heap has had room for all calls; otherwise the script cannot begin again} */
    boolean isComplete() {
        return heapBytes <= HeapMeter.MOST_BYTES / 2;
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
            Result result = new Result(function, texts(call), outcome(function, call));
            results.add(result);
            result.arguments.forEach(this::count);
            if (!isComplete()) {
                results.clear();
                isRecording = false;
            }
            return result.outcome.get();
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

    private void count(Object value) {
        heapBytes += LuaTable.ENTRY_HEAP_BYTES + (value instanceof Bytes text ? text.length() : 0);
        if (value instanceof LuaTable table) {
            table.forEach((_, content) -> count(content));
        }
    }

    private Supplier<Object[]> outcome(LuaFunction function, Arguments call) {
        try {
            Object[] values = function.run(call);
            Arrays.stream(values).forEach(this::count);
            return () -> values;
        } catch (LuaException failure) {
            return () -> {
                throw failure;
            };
        }
    }
}
