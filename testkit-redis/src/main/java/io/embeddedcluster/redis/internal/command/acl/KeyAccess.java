package io.embeddedcluster.redis.internal.command.acl;

import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.List;

/** Whether a command shows the value of a key, changes it, or does both. A command such as {@code EXISTS} does neither. */
record KeyAccess(boolean reads, boolean writes) {

    static final KeyAccess ALL = new KeyAccess(true, true);
    static final KeyAccess READ = new KeyAccess(true, false);
    private static final KeyAccess WRITE = new KeyAccess(false, true);

    /** {@return what a request does to its first key, or to any other key} */
    static KeyAccess of(CommandSpec command, List<Bytes> request, boolean isFirst) {
        return switch (command.name()) {
            case "set" -> new KeyAccess(hasWord(request, 3, "get"), true);
            case "bitfield" -> new KeyAccess(true, hasWord(request, 2, "set") || hasWord(request, 2, "incrby"));
            case "blmpop",
                    "blpop",
                    "brpop",
                    "bzmpop",
                    "bzpopmax",
                    "bzpopmin",
                    "decr",
                    "decrby",
                    "eval",
                    "evalsha",
                    "fcall",
                    "getdel",
                    "getex",
                    "getset",
                    "hincrby",
                    "hincrbyfloat",
                    "incr",
                    "incrby",
                    "incrbyfloat",
                    "lmpop",
                    "lpop",
                    "migrate",
                    "move",
                    "rpop",
                    "setbit",
                    "spop",
                    "zincrby",
                    "zmpop",
                    "zpopmax",
                    "zpopmin" -> ALL;
            case "blmove", "brpoplpush", "lmove", "rename", "renamenx", "rpoplpush", "smove" -> isFirst ? ALL : WRITE;
            case "bitop",
                    "geosearchstore",
                    "sdiffstore",
                    "sinterstore",
                    "sunionstore",
                    "zdiffstore",
                    "zinterstore",
                    "zrangestore",
                    "zunionstore" -> isFirst ? WRITE : READ;
            case "copy", "georadius", "georadiusbymember", "sort" -> isFirst ? READ : WRITE;
            case "pfmerge" -> isFirst ? ALL : READ;
            case "xreadgroup" -> READ;
            case "exists",
                    "hexists",
                    "hlen",
                    "hstrlen",
                    "llen",
                    "memory|usage",
                    "object|encoding",
                    "object|freq",
                    "object|idletime",
                    "object|refcount",
                    "scard",
                    "sismember",
                    "strlen",
                    "touch",
                    "type",
                    "watch",
                    "xlen",
                    "zcard" -> new KeyAccess(false, false);
            default -> command.isWrite() ? WRITE : READ;
        };
    }

    private static boolean hasWord(List<Bytes> request, int firstIndex, String word) {
        return request.stream().skip(firstIndex).anyMatch(argument -> argument.isWord(word));
    }

    boolean covers(KeyAccess needed) {
        return (reads || !needed.reads) && (writes || !needed.writes);
    }

    KeyAccess plus(KeyAccess other) {
        return new KeyAccess(reads || other.reads, writes || other.writes);
    }

    /** {@return the beginning of a rule for keys} */
    String prefix() {
        return equals(ALL) ? "~" : reads ? "%R~" : "%W~";
    }
}
