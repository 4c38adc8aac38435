package io.embeddedcluster.redis.internal.command.script;

import static io.embeddedcluster.redis.internal.command.script.Nil.NIL;

import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.HeapMeter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;

/** A copy of a table of a script, or the content of a new one. */
final class LuaTable {

    /** About how many bytes of the heap an entry needs beside the bytes of its strings. */
    static final int ENTRY_HEAP_BYTES = 112;

    private final Map<Object, Object> entries = new LinkedHashMap<>();

    /** {@return a meter for the values that one step of a script makes in the heap} */
    static HeapMeter meter() {
        return new HeapMeter("A value of the script");
    }

    /** {@return the value of a key, or nil} */
    Object get(Object key) {
        return entries.getOrDefault(key, NIL);
    }

    Object get(String key) {
        return get(Bytes.of(key));
    }

    Object get(int index) {
        return get((Object) (double) index);
    }

    void set(Object key, Object value) {
        if (value == NIL) {
            entries.remove(key);
        } else {
            entries.put(key, value);
        }
    }

    void set(String key, Object value) {
        set(Bytes.of(key), value);
    }

    void set(int index, Object value) {
        set((Object) (double) index, value);
    }

    void add(String name, LuaFunction function) {
        set(name, function);
    }

    /** {@return keys and values, in the order in which {@code pairs} gives them} */
    Iterable<Map.Entry<Object, Object>> entries() {
        return entries.entrySet();
    }

    void forEach(BiConsumer<Object, Object> action) {
        entries.forEach(action);
    }
}
