package io.embeddedcluster.internal.config;

import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the settings of a whole run, such as {@code embeddedcluster.engine}. A system property comes first. An environment variable such as
 * {@code EMBEDDEDCLUSTER_ENGINE} comes second; it also reaches tests under Gradle, which does not pass on {@code -D}.
 *
 * <p>Threading: any thread.
 */
public final class JvmSettings {

    /** The names of all settings begin with these letters. */
    private static final String FIRST_LETTERS = "embedded";

    private JvmSettings() {}

    // Reference settings#settings: You can give a setting in three ways. A system property has the highest priority,
    // then an environment variable such as `EMBEDDEDCLUSTER_ENGINE`, and then a line of `junit-platform.properties`.
    // The testkit ignores an empty environment variable.
    // Reference settings#settings: If you start a cluster with a builder, such as `Cluster.builder()`, most settings do
    // not apply. Such a cluster reads only `embeddedcluster.history` and the settings that choose real servers. It does
    // not read `junit-platform.properties`.
    /**
     * Returns the value of a setting, without spaces around it. An empty environment variable counts as not set.
     *
     * @throws IllegalArgumentException if only another spelling of the name is set
     */
    public static Optional<String> value(String name) {
        Optional<String> value = Optional.ofNullable(System.getProperty(name))
                .or(() -> Optional.ofNullable(System.getenv(variable(name))).filter(text -> !text.isBlank()))
                .map(String::strip);
        if (value.isEmpty()) {
            refuseOtherSpellings(name, System.getProperties().stringPropertyNames());
            refuseOtherSpellings(variable(name), System.getenv().keySet());
        }
        return value;
    }

    /** As {@link #value(String)}, but these settings of the caller come first. */
    public static Optional<String> value(String name, Map<String, String> first) {
        return Optional.ofNullable(first.get(name)).map(String::strip).or(() -> value(name));
    }

    /** {@return the name of the environment variable for a setting} */
    public static String variable(String name) {
        return name.toUpperCase(Locale.ROOT).replace('.', '_');
    }

    /**
     * Refuses a name such as {@code embedded-cluster.engine}, which would have no effect.
     *
     * @throws IllegalArgumentException if a given name differs from the right name only in case, dots, hyphens and underscores
     */
    public static void refuseOtherSpellings(String name, Collection<String> given) {
        for (String other : given) {
            if (other.regionMatches(true, 0, FIRST_LETTERS, 0, FIRST_LETTERS.length())
                    && !other.equals(name)
                    && letters(other).equalsIgnoreCase(letters(name))) {
                throw new IllegalArgumentException(other + " is not a setting (expected: " + name + ")");
            }
        }
    }

    static String letters(String name) {
        return name.replace(".", "").replace("-", "").replace("_", "");
    }
}
