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
            // Reference settings#settings: `embeddedcluster.bootstrap.servers`, `embeddedcluster.client.properties` |
            // To test on a [Kafka cluster that is already running](kafka.md#the-engine-existing), set
            // `embeddedcluster.bootstrap.servers` to its address, or `embeddedcluster.client.properties` to a file of
            // client properties
            "embeddedcluster.bootstrap.servers",
            // Reference settings#settings: `embeddedcluster.brokers`, `embeddedcluster.quorum` | `brokers` is the
            // number of Kafka brokers. `quorum` is the number of ZooKeeper servers
            "embeddedcluster.brokers",
            "embeddedcluster.client.properties",
            // Reference settings#settings: `embeddedcluster.dropIn` | whether [`testkit-drop-in`](../drop-in.md)
            // replaces containers and `@EmbeddedKafka` by the testkit's servers. `false` turns this off. The value
            // `explore` turns it on only in a build with `embeddedcluster.explore=true`
            "embeddedcluster.dropIn",
            // Reference settings#settings: `embeddedcluster.dropIn.docker` | images that
            // [`testkit-drop-in`](../drop-in.md) does not replace, so they run in Docker, such as
            // `redis,confluentinc/cp-kafka:7.6.1`
            "embeddedcluster.dropIn.docker",
            // Reference settings#settings: `embeddedcluster.dropIn.ignore` | [the parts of a container's
            // configuration](drop-in.md#what-you-can-ignore), such as an environment variable, that the testkit may
            // ignore when it replaces the container by its own server
            "embeddedcluster.dropIn.ignore",
            // Reference settings#settings: `embeddedcluster.dropIn.links` | whether the testkit puts a proxy in front
            // of [brokers that run in Docker](drop-in.md#links-to-brokers-in-docker), so that it can inject faults. By
            // default, it does so in a build with `embeddedcluster.explore=true`, and for [some releases of Redis and
            // Valkey](drop-in.md#links-to-brokers-in-docker) in every build
            "embeddedcluster.dropIn.links",
            // Reference settings#settings: `embeddedcluster.engine`, `embeddedredis.engine`, `embeddedrabbit.engine` |
            // runs the tests on real servers instead of the testkit's servers. See the values for
            // [Kafka](kafka.md#engines), [Redis](redis.md#real-servers) and [RabbitMQ](rabbitmq.md#real-nodes)
            "embeddedcluster.engine",
            // Reference settings#settings: `embeddedcluster.explore` | `true` [explores each ordinary
            // test](../explore.md)
            "embeddedcluster.explore",
            // Reference settings#settings: `embeddedcluster.explore.also` | the optional faults that each exploration
            // tries, in addition to [the attribute `also` of `@ExploreTest`](../explore.md#choose-the-faults). Put
            // commas between several names
            "embeddedcluster.explore.also",
            // Reference settings#settings: `embeddedcluster.explore.minutes` | [one time limit for all explorations of
            // a test JVM](../ci.md#explore-each-night). By default, there is no such limit
            "embeddedcluster.explore.minutes",
            // Reference settings#settings: `embeddedcluster.explore.context` | `fresh` gives each run of an exploration
            // a new Spring context. By default, the runs [reuse the context](spring.md#reuse-of-a-context), which is
            // faster
            "embeddedcluster.explore.context",
            // Reference settings#settings: `embeddedcluster.explore.except` | the faults that each exploration leaves
            // out, in addition to [the attribute `except` of `@ExploreTest`](../explore.md#choose-the-faults). Put
            // commas between several names
            "embeddedcluster.explore.except",
            // Reference settings#settings: `embeddedcluster.explore.fail` | [the results that fail the
            // build](#what-fails-the-build)
            "embeddedcluster.explore.fail",
            // Reference settings#settings: `embeddedcluster.explore.outside` | [the servers outside the test that an
            // exploration may reach](exploration.md#your-own-stores)
            "embeddedcluster.explore.outside",
            // Reference settings#settings: `embeddedcluster.explore.seconds` | [how long each exploration tries
            // faults](../explore.md#choose-the-faults). The exploration can last longer, because the testkit always
            // finishes the repeats that confirm its first bug
            "embeddedcluster.explore.seconds",
            // Reference settings#settings: `embeddedcluster.explore.shard` | [splits an exploration among several CI
            // jobs](../ci.md#explore-each-night). With `2/8`, this job runs the second of eight parts
            "embeddedcluster.explore.shard",
            // Reference settings#settings: `embeddedcluster.explore.time` | With `skipped`, the default, an exploration
            // lets the clock jump forward while all threads wait. With `real`, each wait takes its full time
            "embeddedcluster.explore.time",
            // Reference settings#settings: `embeddedcluster.explore.workers` | the number of [extra
            // JVMs](exploration.md#slower-modes) in which an exploration runs your test. With `0`, all runs take place
            // in the JVM of the test
            "embeddedcluster.explore.workers",
            // Reference settings#settings: `embeddedcluster.fault-at-start` | injects [a fault while the Spring context
            // starts](faults-by-name.md#faults-by-name). Set it as a property of the Spring test
            "embeddedcluster.fault-at-start",
            // Reference settings#settings: `embeddedcluster.history` | `true` lets all clusters record the requests of
            // their clients in a [history](../checks.md#histories)
            "embeddedcluster.history",
            // Reference settings#settings: `embeddedcluster.kafka.home`, `embeddedcluster.kafka.image` | If the tests
            // run on a [real Kafka](kafka.md#engines), `home` names its installation folder, or `image` names its
            // Docker image
            "embeddedcluster.kafka.home",
            "embeddedcluster.kafka.image",
            "embeddedcluster.quorum",
            // Reference settings#settings: `embeddedcluster.seed`, `embeddedredis.seed`, `embeddedrabbit.seed`,
            // `embeddedjms.seed`, `embeddedrocketmq.seed`, `embeddedzeromq.seed` | the seed for the random choices of a
            // cluster. Pass the seed of a failed test to repeat these choices. `embeddedcluster.seed` applies to all
            // systems. Each other setting overrides it for one system
            "embeddedcluster.seed",
            // Reference settings#settings: `embeddedcluster.sql.links` | `false` keeps the testkit from [putting a
            // proxy for faults in front of your databases](../databases.md#where-the-link-comes-from)
            "embeddedcluster.sql.links",
            // Reference settings#settings: `embeddedjms.artemis.home`, `embeddedjms.classic.home` | the installation
            // folder, if the tests must use [your own release of ActiveMQ](jms.md#another-release-of-the-broker)
            "embeddedjms.artemis.home",
            "embeddedjms.classic.home",
            "embeddedjms.seed",
            "embeddedrabbit.engine",
            "embeddedrabbit.seed",
            "embeddedrabbit.server",
            "embeddedredis.engine",
            "embeddedredis.seed",
            // Reference settings#settings: `embeddedredis.server`, `embeddedrabbit.server` | the server program to
            // start, if the tests run on a real Redis or RabbitMQ
            "embeddedredis.server",
            "embeddedrocketmq.seed",
            "embeddedzeromq.seed");

    private static final String FIRST_WORD = "embedded";

    private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();

    private SettingNames() {}

    // Reference settings#misspelled-settings: differs from a setting in at most two letters | `embeddedcluster.explor`,
    // `EMBEDEDREDIS_SEED` | It fails with an error as soon as a test starts a cluster, whether by an annotation, a
    // builder or `testkit-drop-in`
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

    // Reference settings#misspelled-settings: begins with the prefix of one system, such as `embeddedredis.` |
    // `embeddedredis.port` | It prints a warning. Each test with this system's annotation, here `@EmbeddedRedis`, also
    // fails, unless the name is an environment variable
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

    // Reference settings#misspelled-settings: is misspelled, and comes through Surefire's `configurationParameters` |
    // `embeddedcluster.explor` | It prints a warning, but fails no test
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

        // Reference settings#misspelled-settings: resembles a setting, but has a separator after `embedded` |
        // `embedded.redis.servers` | It only prints a warning, because other libraries have such names. But if only the
        // separators are wrong, as in `embedded.redis.server` for `embeddedredis.server`, a test that needs this
        // setting fails
        boolean isTypo() {
            return isClose() && !firstWord(name).equalsIgnoreCase(FIRST_WORD);
        }

        // Reference settings#misspelled-settings: resembles none of the settings | `embedded.kafka.enabled` | It says
        // nothing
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
