package io.embeddedcluster.redis.internal.command.script;

import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A script or a function that the server knows.
 *
 * @param name of a function, or the SHA-1 of the text of a script
 * @param program its number in the interpreter
 * @param flags of its first line, as in {@code #!lua flags=no-writes}; empty if it has no such line
 */
record Script(String name, int program, Optional<Set<String>> flags, boolean isFunction) {

    static final String NO_WRITES = "no-writes";
    static final String NO_CLUSTER = "no-cluster";
    private static final String CROSS_SLOT = "allow-cross-slot-keys";

    static final String ALLOW_OOM = "allow-oom";
    static final String ALLOW_STALE = "allow-stale";
    static final List<String> FLAGS = List.of(NO_WRITES, ALLOW_OOM, ALLOW_STALE, NO_CLUSTER, CROSS_SLOT);

    /**
     * Reads a script.
     *
     * @throws CommandException if its text is wrong
     */
    static Script of(LuaState lua, String digest, Bytes text) {
        String latin = Values.latin(text);
        Optional<Set<String>> flags = Optional.empty();
        Bytes program = text;
        if (latin.startsWith("#!")) {
            int end = latin.indexOf('\n');
            if (end < 0) {
                throw new CommandException("ERR Invalid script shebang");
            }
            flags = Optional.of(flags(latin.substring(0, end)));
            program = text.slice(end, text.length());
        }
        try {
            return new Script(digest, lua.compile(program, "@user_script"), flags, false);
        } catch (LuaException refusal) {
            throw new CommandException(
                    "ERR Error compiling script (new function): " + Values.latin((Bytes) refusal.value()));
        }
    }

    private static Set<String> flags(String line) {
        List<String> words = Arrays.asList(line.trim().split("\\s+", -1));
        if (!words.get(0).equals("#!lua")) {
            throw new CommandException("ERR Unexpected engine in script shebang: " + words.get(0));
        }
        Set<String> flags = Set.of();
        for (String option : words.subList(1, words.size())) {
            if (!option.startsWith("flags=")) {
                throw new CommandException("ERR Unknown lua shebang option: " + option);
            }
            String names = option.substring("flags=".length());
            flags = names.isEmpty() ? Set.of() : Set.copyOf(Arrays.asList(names.split(",", -1)));
            for (String flag : flags) {
                if (!FLAGS.contains(flag)) {
                    throw new CommandException("ERR Unexpected flag in script shebang: " + flag);
                }
            }
        }
        return flags;
    }

    /** {@return whether the script may use keys of several slots of its node, as all scripts without flags may} */
    boolean mayCrossSlots() {
        return flags.isEmpty() || hasFlag(CROSS_SLOT);
    }

    boolean hasFlag(String flag) {
        return flags.isPresent() && flags.get().contains(flag);
    }
}
