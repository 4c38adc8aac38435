package io.embeddedcluster.redis.internal.command;

import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Numbers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * What a server and its clients must know of a command before it runs. {@code COMMAND} answers it.
 *
 * @param name in lower case
 * @param arity how many arguments it has, with its name; if negative, at least so many
 * @param flags as in {@code write}, {@code readonly} and {@code blocking}
 * @param firstKey the index of the first key; 0 if the command has no key at a fixed place
 * @param lastKey the index of the last key; if negative, counted from the end
 * @param keyStep the distance from one key to the next
 * @param isWrite whether it has the flag {@code write}. The server needs this flag and the next two for each request
 * @param isReadOnly whether it has the flag {@code readonly}
 * @param needsMemory whether it has the flag {@code denyoom}, so that a server with a full memory refuses it
 */
public record CommandSpec(
        String name,
        int arity,
        Set<String> flags,
        int firstKey,
        int lastKey,
        int keyStep,
        boolean isWrite,
        boolean isReadOnly,
        boolean needsMemory) {

    public CommandSpec(String name, int arity, Set<String> flags, int firstKey, int lastKey, int keyStep) {
        this(
                name,
                arity,
                Set.copyOf(flags),
                firstKey,
                lastKey,
                keyStep,
                flags.contains("write"),
                flags.contains("readonly"),
                flags.contains("denyoom"));
    }

    /** {@return a command that changes the value of one key, its first argument} */
    public static CommandSpec write(String name, int arity) {
        return new CommandSpec(name, arity, Set.of("write", "denyoom"), 1, 1, 1);
    }

    /** {@return a command that reads the value of one key, its first argument} */
    public static CommandSpec read(String name, int arity) {
        return new CommandSpec(name, arity, Set.of("readonly"), 1, 1, 1);
    }

    /** {@return a command without keys} */
    public static CommandSpec keyless(String name, int arity, String... flags) {
        return new CommandSpec(name, arity, Set.of(flags), 0, 0, 0);
    }

    /** {@return this command with other flags} */
    public CommandSpec withFlags(String... others) {
        return new CommandSpec(name, arity, Set.of(others), firstKey, lastKey, keyStep);
    }

    /** {@return this command with keys at other places} */
    public CommandSpec withKeys(int first, int last, int step) {
        return new CommandSpec(name, arity, flags, first, last, step);
    }

    /** {@return whether a request can have this many arguments, with the name of the command} */
    public boolean accepts(int count) {
        return arity >= 0 ? count == arity : count >= -arity;
    }

    /** {@return the keys of a request at the fixed places} */
    public List<Bytes> keys(List<Bytes> request) {
        if (firstKey > 0 && firstKey == lastKey && firstKey < request.size()) {
            return List.of(request.get(firstKey));
        }
        List<Bytes> keys = new ArrayList<>();
        if (firstKey > 0) {
            int last = lastKey < 0 ? request.size() + lastKey : lastKey;
            for (int i = firstKey; i <= last && i < request.size(); i += keyStep) {
                keys.add(request.get(i));
            }
        }
        return Collections.unmodifiableList(keys);
    }

    /** {@return the keys of a request that also says how many keys follow the argument at this index} */
    public List<Bytes> keys(List<Bytes> request, int countIndex) {
        List<Bytes> keys = new ArrayList<>(keys(request));
        List<Bytes> others = request.subList(Math.min(countIndex, request.size()), request.size());
        long count = others.isEmpty() ? 0 : Numbers.whole(others.get(0)).orElse(0);
        if (count > 0 && count < others.size()) {
            keys.addAll(others.subList(1, (int) count + 1));
        }
        return keys;
    }
}
