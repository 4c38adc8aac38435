package io.embeddedcluster.dropin.internal.served;

import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.internal.bridge.WorldCollector;
import io.embeddedcluster.internal.junit.ConfigurationParameters;
import io.embeddedcluster.internal.junit.platform.PlatformFile;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The settings that concern this module. */
public final class Settings {
    /** How a user gets the real servers back. */
    public static final String SWITCH_OFF = "-D" + ConfigurationParameters.DROP_IN + "=false";

    // Reference drop-in#what-you-can-ignore: `version` | If the testkit cannot imitate the release of an image, it
    // takes its closest release. `@EmbeddedKafka` starts Kafka 4.4, whichever release is on your class path. The
    // testkit also replaces all releases of Redis and Valkey, including the releases that would [otherwise stay in
    // Docker](#containers-that-run-in-docker)
    /** If the user ignores this name, each image gets the closest release, and the version of the project does not choose the server. */
    public static final String VERSION = "version";

    /** The setting that gives the brokers in Docker their links in an ordinary build. */
    public static final String LINKS_ON = ConfigurationParameters.DROP_IN_LINKS + "=true";

    /** The variable with which one container asks for a number of brokers. */
    public static final String BROKERS_OF_CONTAINER = "EMBEDDEDCLUSTER_BROKERS";

    private static final String BROKERS = "embeddedcluster.brokers";
    private static final int EXPLORED_BROKERS = 3;

    private Settings() {}

    /**
     * Returns whether this module serves anything.
     *
     * @throws IllegalArgumentException if the setting is wrong
     */
    public static boolean isOn() {
        return mode().equals("true") || (mode().equals("explore") && isSwitchOn());
    }

    private static String mode() {
        String value = PlatformFile.setting(ConfigurationParameters.DROP_IN).orElse("true");
        if (!value.matches("true|false|explore")) {
            throw new IllegalArgumentException(
                    ConfigurationParameters.DROP_IN + ": " + value + " (expected: true or false, or explore)");
        }
        return value;
    }

    /** {@return whether the build explores its ordinary tests} */
    public static boolean isSwitchOn() {
        return PlatformFile.setting(ConfigurationParameters.EXPLORE).equals(Optional.of("true"));
    }

    /** {@return the setting without which an ordinary test lacks this module} */
    static Optional<String> neededByOrdinaryTest() {
        return Optional.of(ConfigurationParameters.DROP_IN + "=true").filter(any -> mode().equals("explore"));
    }

    /** {@return the images that always run in Docker} */
    public static List<String> dockerImages() {
        return list(ConfigurationParameters.DROP_IN_DOCKER);
    }

    /** {@return the names of the variables, configs, files, commands and images that have no effect} */
    public static List<String> ignored() {
        return list(ConfigurationParameters.DROP_IN_IGNORE);
    }

    // Reference drop-in#what-you-can-ignore: `network:` and an image, such as `network:redis` | If you have Docker, a
    // container with a Testcontainers `Network` usually stays in Docker. With this entry, the testkit's server replaces
    // it anyway. Containers in Docker then cannot reach this server
    /** {@return the name with which the user ignores the network of an image} */
    public static String networkOf(String repository) {
        return "network:" + repository;
    }

    // Reference drop-in#what-you-can-ignore: `version:` and an image, such as `version:rabbitmq` | If the testkit
    // cannot imitate [the release that the tag of this image names](#releases), it imitates the closest release that it
    // has
    /** {@return the name with which the user accepts another release for an image} */
    public static String versionOf(String repository) {
        return VERSION + ":" + repository;
    }

    /** {@return whether the user accepts that a part has no effect} */
    public static boolean ignores(String name) {
        return ignored().contains(name);
    }

    /** {@return the setting, as {@code name=value}, that ignores some further parts} */
    public static String ignoring(Collection<String> names) {
        return ConfigurationParameters.DROP_IN_IGNORE + "=" + ignoredWith(names);
    }

    /** {@return the setting, as {@code name=value}, that leaves a further image to Docker} */
    public static String leavingToDocker(String image) {
        return ConfigurationParameters.DROP_IN_DOCKER + "="
                + withMore(ConfigurationParameters.DROP_IN_DOCKER, List.of(image));
    }

    /** {@return the value of the setting that ignores some further parts} */
    public static String ignoredWith(Collection<String> names) {
        return withMore(ConfigurationParameters.DROP_IN_IGNORE, names);
    }

    private static String withMore(String setting, Collection<String> more) {
        return Stream.concat(list(setting).stream(), more.stream()).distinct().collect(Collectors.joining(","));
    }

    private static List<String> list(String setting) {
        return PlatformFile.setting(setting).stream()
                .flatMap(text -> Stream.of(text.split(",")))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    /** {@return whether the brokers in Docker get links; empty if the user has not chosen} */
    public static Optional<Boolean> linksBrokers() {
        return PlatformFile.setting(ConfigurationParameters.DROP_IN_LINKS)
                .map(any -> PlatformFile.isOn(ConfigurationParameters.DROP_IN_LINKS));
    }

    /** {@return whether the database of a container gets a link} */
    public static boolean linksDatabases() {
        return PlatformFile.isOn(ConfigurationParameters.SQL_LINKS);
    }

    /** {@return the seed for a new cluster; 0 for any seed} */
    public static long seed() {
        return Bridge.undeclaredRun()
                .map(WorldCollector::seed)
                .filter(seed -> seed != 0)
                .orElseGet(() -> number("embeddedcluster.seed").orElse(0L));
    }

    // Reference drop-in#kafka: the setting `embeddedcluster.brokers` | If your test has only one broker, the testkit
    // starts this many brokers instead, also in an exploration. The setting does not apply to a container in a
    // Testcontainers `Network`
    /** {@return how many Kafka brokers stand for one broker} An exploration needs three, so that leaders can fail. */
    public static int brokersForOne() {
        return number(BROKERS).map(Math::toIntExact).orElseGet(() -> {
            Optional<WorldCollector> explored = Bridge.undeclaredRun().filter(run -> !run.keepsClusters());
            explored.ifPresent(run -> run.needSetting(() -> Optional.of(BROKERS + "=" + EXPLORED_BROKERS)));
            return explored.isPresent() ? EXPLORED_BROKERS : 1;
        });
    }

    private static Optional<Long> number(String name) {
        return PlatformFile.setting(name).map(value -> {
            if (!value.matches("-?\\d{1,19}")) {
                throw new IllegalArgumentException(name + ": \"" + value + "\" (expected: a number)");
            }
            return Long.valueOf(value);
        });
    }

    /** {@return whether the project has a class} */
    public static boolean has(String className) {
        return Settings.class.getClassLoader().getResource(className.replace('.', '/') + ".class") != null;
    }

    /** {@return the failure if a release of a library has other classes or fields than this module knows} */
    public static IllegalStateException misfit(String library, Throwable cause) {
        return new IllegalStateException(
                "testkit-drop-in does not fit this release of " + library + ": " + cause
                        + " (expected: a newer testkit, or " + SWITCH_OFF + ")",
                cause);
    }

    /** {@return whether the brokers in Docker get their links in all tests of this build} */
    public static boolean linksAllBrokers() {
        return linksBrokers().orElseGet(Settings::isSwitchOn);
    }
}
