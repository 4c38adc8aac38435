package io.embeddedcluster.jms.internal.library;

import io.embeddedcluster.internal.library.Jars;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The libraries of real brokers, and where their jars are. */
public enum Library {
    /** Apache Artemis. */
    ARTEMIS("Artemis", "artemis.ArtemisBroker", "artemis-server", "2.40"),
    /** Apache ActiveMQ Classic. */
    CLASSIC("ActiveMQ Classic", "classic.ClassicBroker", "activemq-broker", "6.1");

    /** Artemis has changed its group id with version 2.50. */
    private static final List<String> GROUPS = List.of("org.apache.artemis", "org.apache.activemq");

    private final String title;
    private final String adapter;
    private final String artifact;
    private final String oldestVersion;

    Library(String title, String adapter, String artifact, String oldestVersion) {
        this.title = title;
        this.adapter = adapter;
        this.artifact = artifact;
        this.oldestVersion = oldestVersion;
    }

    // Reference jms#another-release-of-the-broker: To run another release of the broker, set the system property
    // `embeddedjms.artemis.home` or `embeddedjms.classic.home` to its folder.
    /** {@return the setting that names a folder with the user's own release} */
    public String homeSetting() {
        return "embeddedjms." + name().toLowerCase(Locale.ROOT) + ".home";
    }

    /** {@return the name of the adapter's class below the package {@code internal}} */
    String adapter() {
        return adapter;
    }

    /**
     * Reads the jars that the artifact of this library carries.
     *
     * @throws IllegalStateException if the class path lacks the artifact
     */
    Jars readBundle(ClassLoader classPath) throws IOException {
        return Jars.ofBundle(classPath, bundle())
                .orElseThrow(() -> new IllegalStateException(
                        "the class path has no " + title + " (expected: the dependency io.embeddedcluster:" + bundle()
                                + ", or the folder of a release in " + homeSetting() + ")"));
    }

    private String bundle() {
        return "testkit-jms-" + name().toLowerCase(Locale.ROOT);
    }

    // Reference jms#another-release-of-the-broker: The release must be Artemis 2.40 or newer, or Classic 6.1 or newer.
    /**
     * Reads the jars of an unpacked release, or of a plain folder.
     *
     * @throws IllegalArgumentException if the folder has no such library, or an old one
     */
    Jars readHome(Path home) throws IOException {
        Jars jars = new Jars();
        Path lib = Files.isDirectory(home.resolve("lib")) ? home.resolve("lib") : home;
        for (Path folder : List.of(lib, lib.resolve("optional"))) {
            for (Path jar : jarsIn(folder)) {
                if (!jars.add(Files.readAllBytes(jar))) {
                    throw refusal(jar + " is not a jar");
                }
            }
        }
        String version = version(jars).orElseThrow(() -> refusal(home + " has no jar " + artifact));
        if (Arrays.compare(numbers(version), numbers(oldestVersion)) < 0) {
            throw refusal(home + " has version " + version);
        }
        return jars;
    }

    private static List<Path> jarsIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.isDirectory(folder) ? Files.list(folder) : Stream.empty()) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        }
    }

    private static int[] numbers(String version) {
        return Arrays.stream(version.split("\\D+")).mapToInt(Integer::parseInt).toArray();
    }

    private IllegalArgumentException refusal(String found) {
        return new IllegalArgumentException(homeSetting() + ": " + found + " (expected: the folder of " + title + " "
                + oldestVersion + " or newer)");
    }

    /** {@return the version of the broker in these jars} */
    Optional<String> version(Jars jars) {
        return GROUPS.stream()
                .flatMap(group -> jars.read("META-INF/maven/" + group + "/" + artifact + "/pom.properties").stream())
                .flatMap(file -> new String(file, StandardCharsets.ISO_8859_1).lines())
                .filter(line -> line.startsWith("version="))
                .map(line -> line.substring(line.indexOf('=') + 1))
                .findFirst();
    }
}
