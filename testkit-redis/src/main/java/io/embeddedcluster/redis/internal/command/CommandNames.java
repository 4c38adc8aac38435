package io.embeddedcluster.redis.internal.command;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;

/** The names of all commands, for a test that selects a command while no server runs. A test compares the file with the table of a server. */
public final class CommandNames {

    private static final String WITH_KEYS = "keys";
    private static final String READS_KEYS = "reads";

    /** For each name, whether its requests can name keys, and whether they only read these keys. */
    private static final Properties KINDS = read();

    private CommandNames() {}

    private static Properties read() {
        try (InputStream file = CommandNames.class.getResourceAsStream("commands.properties")) {
            Properties kinds = new Properties();
            kinds.load(Objects.requireNonNull(file));
            return kinds;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** {@return the first words of all commands, in upper case} */
    public static Set<String> all() {
        return KINDS.stringPropertyNames();
    }

    /** {@return whether a command or one of its subcommands can name a key} */
    public static boolean hasKeys(String name) {
        return WITH_KEYS.equals(KINDS.getProperty(name)) || onlyReads(name);
    }

    /** {@return whether a command can name keys, and has the flag {@code readonly}} */
    public static boolean onlyReads(String name) {
        return READS_KEYS.equals(KINDS.getProperty(name));
    }
}
