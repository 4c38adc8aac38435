package io.embeddedcluster.redis.internal.command;

import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The names of the events that the commands cause when they change keys. Most events have the name of their command. */
final class EventNames {

    /** These commands change no key of the client, or Redis has no event for them. */
    private static final Set<String> WITHOUT_EVENT =
            Set.of("flushall", "flushdb", "swapdb", "xack", "xautoclaim", "xclaim", "xgroup|create", "xreadgroup");

    /** If these commands delete a key, there is no other event. */
    private static final Set<String> REPLACED_BY_DELETION = Set.of("expire", "restore", "set", "sortstore");

    private static final Set<String> OF_STRINGS =
            Set.of("append", "incrby", "incrbyfloat", "pfadd", "set", "setbit", "setrange");
    private static final Set<String> OF_LISTS =
            Set.of("linsert", "lpop", "lpush", "lrem", "lset", "ltrim", "rpop", "rpush", "sortstore");
    private static final Set<String> OF_ALL_TYPES = Set.of(
            "copy_to", "del", "expire", "move_from", "move_to", "persist", "rename_from", "rename_to", "restore");

    private static final Set<String> LIST_MOVES = Set.of("blmove", "brpoplpush", "lmove", "rpoplpush");

    private static final Map<String, String> OTHER_NAMES = new LinkedHashMap<>();

    static {
        name("set", "bitop", "getset", "mset", "msetnx", "psetex", "set", "setex", "setnx");
        name("setbit", "bitfield");
        name("incrby", "decr", "decrby", "incr");
        name("pfadd", "pfmerge");
        name("del", "getdel", "unlink");
        name("expire", "expireat", "getex", "pexpire", "pexpireat");
        name("lpush", "lpushx");
        name("rpush", "rpushx");
        name("lpop", "blpop");
        name("rpop", "brpop");
        name("hset", "hmset", "hsetnx");
        name("zadd", "geoadd");
        name("zincr", "zincrby");
        name("zpopmin", "bzpopmin");
        name("zpopmax", "bzpopmax");
        name("copy_to", "copy");
        name("restore", "restore-asking");
        name("sortstore", "sort");
        name("georadiusstore", "georadius", "georadiusbymember");
    }

    private EventNames() {}

    private static void name(String event, String... commands) {
        for (String command : commands) {
            OTHER_NAMES.put(command, event);
        }
    }

    /**
     * Returns the events of one key that a command has changed.
     *
     * @param isSource whether the key is the first argument, and still in the database of the client
     * @param exists whether the key exists after the command
     */
    static List<String> of(String command, Call call, boolean isSource, boolean exists) {
        if (WITHOUT_EVENT.contains(command)) {
            return List.of();
        }
        String event = name(command, call, isSource);
        if (isListMove(command) && call.argument(1).equals(call.argument(2))) {
            return List.of(name(command, call, false), event);
        }
        boolean isReplaced = REPLACED_BY_DELETION.contains(event) || event.endsWith("store") || event.equals("del");
        if (!exists && !event.endsWith("_from")) {
            return isReplaced ? List.of("del") : List.of(event, "del");
        }
        return event.equals("set") && hasExpiry(command, call) ? List.of("set", "expire") : List.of(event);
    }

    /** {@return whether a command moves an element from its first key to its second} */
    static boolean isListMove(String command) {
        return LIST_MOVES.contains(command);
    }

    private static String name(String command, Call call, boolean isSource) {
        return switch (command) {
            case "rename", "renamenx" -> isSource ? "rename_from" : "rename_to";
            case "move" -> isSource ? "move_from" : "move_to";
            case "smove" -> isSource ? "srem" : "sadd";
            case "rpoplpush", "brpoplpush" -> isSource ? "rpop" : "lpush";
            case "lmove", "blmove" -> (call.isWord(isSource ? 3 : 4, "left") ? "l" : "r") + (isSource ? "pop" : "push");
            case "lmpop", "blmpop" -> hasWord(call, "left") ? "lpop" : "rpop";
            case "zmpop", "bzmpop" -> hasWord(call, "min") ? "zpopmin" : "zpopmax";
            case "zadd" -> hasWord(call, "incr") ? "zincr" : "zadd";
            case "hexpire", "hexpireat", "hpexpire", "hpexpireat" ->
                call.effects(true).get(0).get(0).isWord("hdel") ? "hdel" : "hexpire";
            case "getex" -> hasWord(call, "persist") ? "persist" : "expire";
            default -> OTHER_NAMES.getOrDefault(command, command.replace('|', '-'));
        };
    }

    private static boolean hasExpiry(String command, Call call) {
        return command.endsWith("setex")
                || (command.equals("set")
                        && call.argumentsFrom(3).stream()
                                .map(word -> word.text().toLowerCase(Locale.ROOT))
                                .anyMatch(Set.of("ex", "px", "exat", "pxat")::contains));
    }

    /** {@return whether an option stands behind the key} */
    private static boolean hasWord(Call call, String word) {
        for (Bytes argument : call.argumentsFrom(2)) {
            if (argument.isWord(word)) {
                return true;
            }
        }
        return false;
    }

    /** {@return the letter in {@code notify-keyspace-events} that turns on this event} */
    static char type(String event) {
        if (OF_ALL_TYPES.contains(event)) {
            return 'g';
        }
        if (OF_STRINGS.contains(event)) {
            return '$';
        }
        if (OF_LISTS.contains(event)) {
            return 'l';
        }
        return switch (event.charAt(0)) {
            case 'e' -> event.equals("evicted") ? 'e' : 'x';
            case 'k' -> 'm';
            case 'x' -> 't';
            case 'g' -> 'z';
            default -> event.charAt(0);
        };
    }
}
