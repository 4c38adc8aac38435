package io.embeddedcluster.internal.config;

import io.embeddedcluster.internal.text.Shown;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds misspelled settings among the system properties, the environment variables and the lines of {@code junit-platform.properties}.
 *
 * <ul>
 *   <li>A name is refused if at most two letters differ from a setting, as in {@code embededcluster.explore}.
 *   <li>If "embedded" is a word of its own in such a name, as in {@code embedded.redis.server}, it gets a warning. Other libraries have such names.
 *   <li>Any other name behind one of our prefixes gets a warning. A test that declares the system of this prefix refuses it.
 * </ul>
 *
 * <p>Threading: any thread.
 */
public final class SettingNames {

    /** The file in which JUnit finds its parameters. */
    public static final String FILE = "junit-platform.properties";

    /** The settings of all modules. One build can pass a setting to tests that lack its module. */
    public static final List<String> ALL = List.of(
            "embeddedcluster.bootstrap.servers",
            "embeddedcluster.brokers",
            "embeddedcluster.client.properties",
            "embeddedcluster.dropIn",
            "embeddedcluster.dropIn.docker",
            "embeddedcluster.dropIn.ignore",
            "embeddedcluster.dropIn.links",
            "embeddedcluster.engine",
            "embeddedcluster.explore",
            "embeddedcluster.explore.also",
            "embeddedcluster.explore.minutes",
            "embeddedcluster.explore.context",
            "embeddedcluster.explore.except",
            "embeddedcluster.explore.fail",
            "embeddedcluster.explore.outside",
            "embeddedcluster.explore.seconds",
            "embeddedcluster.explore.shard",
            "embeddedcluster.explore.time",
            "embeddedcluster.explore.workers",
            "embeddedcluster.fault-at-start",
            "embeddedcluster.history",
            "embeddedcluster.kafka.home",
            "embeddedcluster.kafka.image",
            "embeddedcluster.quorum",
            "embeddedcluster.seed",
            "embeddedcluster.sql.links",
            "embeddedjms.artemis.home",
            "embeddedjms.classic.home",
            "embeddedjms.seed",
            "embeddedrabbit.engine",
            "embeddedrabbit.seed",
            "embeddedrabbit.server",
            "embeddedredis.engine",
            "embeddedredis.seed",
            "embeddedredis.server",
            "embeddedrocketmq.seed",
            "embeddedzeromq.seed");

    private static final String FIRST_WORD = "embedded";

    private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();

    private SettingNames() {}

    /**
     * Refuses the unmistakable typos, and warns of the other suspicious names.
     *
     * @throws IllegalArgumentException with the name and the settings that are most similar
     */
    public static void check() {
        List<Unknown> unknown = unknown(ALL, List.of());
        for (Unknown each : unknown) {
            if (each.isTypo()) {
                throw each.refusal();
            }
        }
        warnOf(unknown);
    }

    /**
     * As {@link #check()}, for a test that declares a system. It refuses each unknown property behind the prefix of this system.
     *
     * @param prefix as in {@code embeddedredis.}
     * @param settings of this system
     */
    public static void check(String prefix, Collection<String> settings) {
        for (Unknown each : unknown(settings, List.of())) {
            if (each.name().startsWith(prefix)) {
                throw each.refusal();
            }
        }
        check();
    }

    /**
     * Warns of all suspicious names, for a caller that cannot fail a test.
     *
     * @param further the names of parameters that a build tool has given to JUnit
     */
    public static void warn(Collection<String> further) {
        warnOf(unknown(ALL, further));
    }

    private static void warnOf(List<Unknown> unknown) {
        List<String> names = new ArrayList<>();
        for (Unknown each : unknown) {
            if (each.isSuspicious() && WARNED.add(each.name())) {
                names.add(each.name() + " (most similar: " + each.similar().get(0) + ")");
            }
        }
        if (!names.isEmpty()) {
            // Many tests have no logger, and scripts read the standard output of a program.
            System.err.println(Shown.line("The testkit has no setting of this name: " + String.join(", ", names)));
        }
    }

    private static List<Unknown> unknown(Collection<String> settings, Collection<String> further) {
        Set<String> properties = new TreeSet<>(System.getProperties().stringPropertyNames());
        properties.addAll(namesInFile());
        properties.addAll(further);
        List<Unknown> unknown = new ArrayList<>();
        for (String name : properties) {
            if (mayBeOurs(name) && !settings.contains(name)) {
                unknown.add(new Unknown(name, settings));
            }
        }
        for (String name : new TreeSet<>(System.getenv().keySet())) {
            if (mayBeOurs(name) && !System.getenv().getOrDefault(name, "").isBlank()) {
                List<String> variables =
                        settings.stream().map(JvmSettings::variable).toList();
                // Windows ignores the case of a variable.
                String upper = name.toUpperCase(Locale.ROOT);
                if (!variables.contains(upper) || System.getenv(upper) == null) {
                    unknown.add(new Unknown(name, variables));
                }
            }
        }
        return unknown;
    }

    /** Each start of a cluster looks at all names, so most of them must fail a cheap test: a typo leaves the m or the b of "embedded". */
    private static boolean mayBeOurs(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return lower.lastIndexOf('m', 3) >= 0 || lower.lastIndexOf('b', 3) >= 0;
    }

    private static Set<String> namesInFile() {
        ClassLoader loader = Objects.requireNonNullElseGet(
                Thread.currentThread().getContextClassLoader(), ClassLoader::getSystemClassLoader);
        try (InputStream file = loader.getResourceAsStream(FILE)) {
            return file == null
                    ? Set.of()
                    : PropertiesFile.parse(FILE, file.readAllBytes(), name -> false)
                            .keySet();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + FILE, e);
        }
    }

    /** A given name that is not among the known names of its kind. */
    private record Unknown(String name, Collection<String> known) {

        boolean isTypo() {
            return isClose() && !firstWord(name).equalsIgnoreCase(FIRST_WORD);
        }

        boolean isSuspicious() {
            return isClose()
                    || SimilarNames.isClose(
                            firstWord(name),
                            known.stream().map(Unknown::firstWord).distinct().toList());
        }

        private boolean isClose() {
            return SimilarNames.isClose(
                    JvmSettings.letters(name),
                    known.stream().map(JvmSettings::letters).toList());
        }

        private static String firstWord(String name) {
            return name.replace('-', '.').replace('_', '.').split("\\.", 2)[0];
        }

        List<String> similar() {
            return SimilarNames.sorted(name, known);
        }

        IllegalArgumentException refusal() {
            return new IllegalArgumentException(
                    name + " is not a parameter (expected: one of " + String.join(", ", similar()) + ")");
        }
    }
}
