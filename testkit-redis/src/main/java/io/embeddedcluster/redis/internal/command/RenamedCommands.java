package io.embeddedcluster.redis.internal.command;

import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The commands that {@code rename-command} has renamed or disabled. Only clients and scripts use the new names. Inside a server, each command
 * keeps its original name.
 *
 * @param newNames by the original names, all in upper case; the new name of a disabled command is empty
 */
public record RenamedCommands(Map<String, String> newNames) {

    // Reference redis#renamed-commands: The config `rename-command` takes pairs of a command and its new name. So
    // `config = "rename-command=KEYS '' CONFIG tune"` disables `KEYS`, and renames `CONFIG`.
    public static final String SETTING = "rename-command";

    /** Configs from production often disable these commands of Redis, which our servers do not have. */
    private static final Set<String> UNSERVED =
            Set.of("DEBUG", "LATENCY", "LOLWUT", "MODULE", "PFDEBUG", "PFSELFTEST", "SHUTDOWN", "SYNC");

    // Reference redis#renamed-commands: You cannot rename `INFO`, `ROLE`, `CLUSTER`, the commands for subscriptions, or
    // commands that replicas need.
    /** Redis sends these commands to other servers and to its append-only file under their original names, and would lose data without them. */
    private static final Set<String> OF_REPLICATION =
            Set.of(("AUTH DEL EXEC HDEL HPEXPIREAT HSET LMOVE LPOP MULTI PERSIST PEXPIREAT PING PSYNC REPLCONF"
                            + " RESTORE RESTORE-ASKING RPOP RPOPLPUSH SELECT SET SREM UNLINK XCLAIM XGROUP ZADD ZPOPMAX ZPOPMIN")
                    .split(" "));

    /** The testkit reads these commands on the wire, to translate ports and to tell messages from replies. */
    private static final Set<String> OF_TESTKIT = Set.of(
            "CLUSTER",
            "INFO",
            "PSUBSCRIBE",
            "PUNSUBSCRIBE",
            "ROLE",
            "SSUBSCRIBE",
            "SUBSCRIBE",
            "SUNSUBSCRIBE",
            "UNSUBSCRIBE");

    /**
     * Reads pairs of a command and its new name, as in {@code KEYS "" CONFIG tune}.
     *
     * @throws IllegalArgumentException if a pair is wrong. The message has no new name, because such a name serves as a password
     */
    public static RenamedCommands parse(String text) {
        String[] words = text.isBlank()
                ? new String[0]
                : text.strip().toUpperCase(Locale.ROOT).split("\\s+", -1);
        require(
                words.length % 2 == 0,
                "an odd number of words",
                "pairs of a command and its new name, as in KEYS \"\" CONFIG tune");
        Map<String, String> newNames = new LinkedHashMap<>();
        for (int index = 0; index < words.length; index += 2) {
            String command = unquoted(words[index]);
            String name = unquoted(words[index + 1]);
            require(!OF_REPLICATION.contains(command), command, "a command that Redis does not need for its replicas");
            require(!OF_TESTKIT.contains(command), command, "a command that the testkit does not need");
            require(
                    isCommand(command) && !newNames.containsKey(command),
                    "word " + (index + 1),
                    "a command of Redis, and each command once");
            require(
                    name.isEmpty() || !(isCommand(name) || newNames.containsValue(name)),
                    command,
                    "a new name that no command has");
            newNames.put(command, name);
        }
        return new RenamedCommands(Collections.unmodifiableMap(newNames));
    }

    private static String unquoted(String word) {
        return word.replaceFirst("^([\"'])(.*)\\1$", "$2");
    }

    private static boolean isCommand(String name) {
        return CommandNames.all().contains(name) || UNSERVED.contains(name);
    }

    private static void require(boolean isMet, String given, String expected) {
        if (!isMet) {
            throw new IllegalArgumentException(SETTING + ": " + given + " (expected: " + expected + ")");
        }
    }

    /** {@return the name that a client must send for a command; empty if the command is disabled} */
    public String nameOf(String command) {
        return newNames.getOrDefault(command.toUpperCase(Locale.ROOT), command);
    }

    /** {@return whether a request uses a name that its command has lost} */
    public boolean hides(List<Bytes> request) {
        return !newNames.isEmpty() && newNames.containsKey(request.get(0).text().toUpperCase(Locale.ROOT));
    }

    // Reference redis#renamed-commands: Faults, ACLs and the [recorded requests](../checks.md#histories) use the
    // original name of a renamed command. Unlike in Redis, `MONITOR` and the slow log show the original name too.
    /** {@return the request of a client with the original name of its command} */
    public List<Bytes> original(List<Bytes> request) {
        if (newNames.isEmpty() || request.get(0).length() == 0) {
            return request;
        }
        List<Bytes> original = new ArrayList<>(request);
        newNames.forEach((command, name) -> {
            if (name.equalsIgnoreCase(request.get(0).text())) {
                original.set(0, Bytes.of(command));
            }
        });
        return original;
    }
}
