package io.embeddedcluster.internal.junit;

import io.embeddedcluster.internal.bridge.JunitExplorer;
import io.embeddedcluster.internal.config.JvmSettings;
import io.embeddedcluster.internal.config.SettingNames;
import io.embeddedcluster.internal.junit.platform.PlatformFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/**
 * JUnit's configuration parameters of one system: a seed, some numbers that an annotation may leave open, and settings of the system. The
 * parameters come from {@code -D}, from environment variables, or from {@code junit-platform.properties}, in this order.
 */
public final class ConfigurationParameters {

    /** The seed of the clusters of all systems, unless the parameter of a system has another seed. */
    public static final String WORLD_SEED = "embeddedcluster.seed";

    /** Whether the testkit explores each ordinary test that has a cluster. */
    public static final String EXPLORE = "embeddedcluster.explore";

    /** Whether testkit-drop-in serves containers and {@code @EmbeddedKafka}. */
    public static final String DROP_IN = "embeddedcluster.dropIn";

    /** The images that always run in Docker. */
    public static final String DROP_IN_DOCKER = DROP_IN + ".docker";

    /** The parts of containers that have no effect, and the images that start empty without Docker. */
    public static final String DROP_IN_IGNORE = DROP_IN + ".ignore";

    /** Whether the brokers in Docker get links. */
    public static final String DROP_IN_LINKS = DROP_IN + ".links";

    /** Whether databases get their links without a request of the test. */
    public static final String SQL_LINKS = "embeddedcluster.sql.links";

    /** The parameters of a cluster that no annotation has declared. */
    static final ConfigurationParameters OF_WORLD = new ConfigurationParameters("embeddedcluster");

    private final String prefix;
    private final String seed;
    private final List<String> numbers;
    private final Supplier<Set<String>> settings;

    /**
     * Names the parameters.
     *
     * @param system the first part of each name, such as {@code embeddedcluster}; no other system uses it
     * @param numbers the rest of the names, except that of {@code seed}
     */
    public ConfigurationParameters(String system, String... numbers) {
        this(system, Set::of, numbers);
    }

    /**
     * Names the parameters.
     *
     * @param system as for the other constructor
     * @param settings returns the full names of the settings, whose values the system itself checks
     * @param numbers as for the other constructor
     */
    public ConfigurationParameters(String system, Supplier<Set<String>> settings, String... numbers) {
        this.prefix = system + ".";
        this.seed = prefix + "seed";
        this.numbers = List.of(numbers);
        this.settings = settings;
    }

    /** {@return the parameter that repeats a run with the same seed} */
    public String seed() {
        return seed;
    }

    /** {@return the other parameters that are set outside of the project's files, by name; without them, another run would differ} */
    Map<String, String> ofThisRun() {
        Map<String, String> properties = new TreeMap<>();
        for (String name : names()) {
            if (!name.equals(seed)) {
                JvmSettings.value(name).ifPresent(value -> properties.put(name, value));
            }
        }
        return properties;
    }

    /** {@return the names of all parameters that the tests of this system read} */
    public Set<String> names() {
        return names(settings.get());
    }

    private Set<String> names(Set<String> settingNames) {
        Set<String> names = new TreeSet<>(settingNames);
        names.addAll(List.of(seed, DROP_IN, DROP_IN_DOCKER, DROP_IN_IGNORE, DROP_IN_LINKS, SQL_LINKS, EXPLORE));
        names.addAll(JunitExplorer.get().settings());
        numbers.forEach(number -> names.add(prefix + number));
        return names;
    }

    /**
     * Reads the parameters without JUnit's help.
     *
     * @throws ExtensionConfigurationException as for {@link #read}
     */
    public ClusterDefaults readFromJvm() {
        return read(name -> Optional.empty());
    }

    /**
     * Reads the parameters.
     *
     * @param ofJunit JUnit's lookup, which also has the parameters that an IDE or a build tool gives to JUnit itself
     * @throws ExtensionConfigurationException for a value that is not a number, for an unknown name, and for a malformed file
     */
    public ClusterDefaults read(Function<String, Optional<String>> ofJunit) {
        Set<String> settingNames = settings.get();
        try {
            PlatformFile file = PlatformFile.read(prefix);
            requireKnown(names(settingNames), file);
            return read(
                    settingNames,
                    name -> ofJunit.apply(name)
                            .filter(value -> !file.explains(name, value))
                            .map(String::strip)
                            .or(() -> JvmSettings.value(name))
                            .or(() -> Optional.ofNullable(file.values().get(name))));
        } catch (IllegalArgumentException e) {
            throw new ExtensionConfigurationException(String.valueOf(e.getMessage()), e);
        }
    }

    private ClusterDefaults read(Set<String> settingNames, Function<String, Optional<String>> values) {
        List<String> given = new ArrayList<>();
        Map<String, Integer> read = new HashMap<>();
        for (String number : numbers) {
            String name = prefix + number;
            values.apply(name).ifPresent(value -> {
                given.add(name + "=" + value);
                read.put(number, parse(name, value, Integer::valueOf));
            });
        }
        Map<String, String> readSettings = new TreeMap<>();
        for (String name : settingNames) {
            values.apply(name).ifPresent(value -> {
                given.add(name + "=" + value);
                readSettings.put(name, value);
            });
        }
        String seedName = values.apply(seed).isPresent() ? seed : WORLD_SEED;
        Optional<String> seedGiven = values.apply(seedName);
        seedGiven.ifPresent(value -> given.add(seedName + "=" + value));
        return new ClusterDefaults(
                read,
                readSettings,
                seedGiven.map(value -> parse(seedName, value, Long::valueOf)).orElse(0L),
                given);
    }

    private static <N extends Number> N parse(String name, String value, Function<String, N> parser) {
        try {
            return parser.apply(value);
        } catch (NumberFormatException e) {
            throw new ExtensionConfigurationException(name + ": \"" + value + "\" (expected: a number)", e);
        }
    }

    private void requireKnown(Set<String> names, PlatformFile file) {
        names.forEach(
                name -> JvmSettings.refuseOtherSpellings(name, file.values().keySet()));
        SettingNames.check(prefix, names);
    }
}
