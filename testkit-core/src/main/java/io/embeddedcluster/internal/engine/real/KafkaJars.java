package io.embeddedcluster.internal.engine.real;

import io.embeddedcluster.internal.engine.process.ChildProcesses;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The jars of a Kafka server on this machine.
 *
 * @param entries the class path of its process
 * @param version of Kafka, as in {@code 4.4.0}
 */
record KafkaJars(List<Path> entries, String version) implements KafkaCode {

    /** The setting with the folder of an unpacked Kafka distribution. */
    static final String HOME = "embeddedcluster.kafka.home";

    private static final Pattern SERVER_JAR = Pattern.compile("kafka_2\\.\\d+-(\\d+\\.\\d+\\.\\d+.*)\\.jar");

    /** The other jars of a server, which must come from the same release. */
    private static final Pattern PART_JAR = Pattern.compile(
            "kafka-(?:clients|server|server-common|metadata|raft|storage|storage-api)-(\\d+\\.\\d+\\.\\d+.*)\\.jar");

    // Reference kafka#the-engine-kafka: The engine needs Kafka 3.9 or newer, and kafka-clients 3.7 or newer. Share
    // groups need kafka-clients 4.2.
    private static final Version OLDEST_VERSION = Version.parse("3.9");

    // Reference kafka#the-engine-kafka: Set the system property `embeddedcluster.kafka.home` to the folder of an
    // unpacked release, or add the test dependency `org.apache.kafka:kafka_2.13`. This dependency must have the same
    // version as `kafka-clients`. Under Spring Boot, omit both versions, because Spring Boot sets them.
    /**
     * Finds the jars in the folder of a distribution, or on the class path of this JVM.
     *
     * @param home the folder; empty if the user has set none
     * @throws IllegalArgumentException if there is no server, or if it is too old; the message says what to do
     */
    static KafkaJars find(Optional<String> home) {
        KafkaJars found = home.map(KafkaJars::inHome).orElseGet(KafkaJars::onClassPath);
        if (Version.parse(found.version).compareTo(OLDEST_VERSION) < 0) {
            throw new IllegalArgumentException(
                    "Kafka " + found.version + " is too old (expected: " + OLDEST_VERSION + " or newer)");
        }
        return found;
    }

    @Override
    public List<String> java(Path folder) {
        return List.of(ChildProcesses.java());
    }

    /** Writes a jar whose manifest lists the entries, because Windows limits a command to 32,767 characters. */
    @Override
    public String classPath(Path folder) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes()
                .put(
                        Attributes.Name.CLASS_PATH,
                        entries.stream()
                                .map(entry -> entry.toUri().toASCIIString())
                                .collect(Collectors.joining(" ")));
        Path jar = folder.resolve("kafka.jar");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        return jar.toString();
    }

    @Override
    public Optional<String> suspectedFlaw() {
        return matching(PART_JAR, entries)
                .filter(part -> !part.group(1).equals(version))
                .findFirst()
                .map(part -> "the Kafka server has the version " + version + ", but its class path has " + part.group()
                        + " (expected: one version for all jars of Kafka). Spring Boot sets the versions of these jars:"
                        + " remove the version of kafka_2.13, set the property kafka.version of your build, or set "
                        + HOME + " to the folder of a Kafka distribution");
    }

    private static KafkaJars inHome(String home) {
        Path libraries = Path.of(home, "libs");
        if (!Files.isDirectory(libraries)) {
            throw noServerIn(home);
        }
        try (Stream<Path> files = Files.list(libraries)) {
            return of(files.filter(file -> file.toString().endsWith(".jar")).sorted())
                    .orElseThrow(() -> noServerIn(home));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + libraries, e);
        }
    }

    private static IllegalArgumentException noServerIn(String home) {
        return new IllegalArgumentException(
                HOME + ": " + home + " has no Kafka server (expected: a folder with libs/kafka_2.13-….jar)");
    }

    private static KafkaJars onClassPath() {
        String classPath = System.getProperty("java.class.path", "");
        return of(Stream.of(classPath.split(File.pathSeparator)).map(Path::of))
                .orElseThrow(() -> new IllegalArgumentException("there is no Kafka server on the class path"
                        + " (expected: org.apache.kafka:kafka_2.13 as a dependency of the test, or the folder of a Kafka"
                        + " distribution in " + HOME + ")"));
    }

    private static Optional<KafkaJars> of(Stream<Path> classPath) {
        List<Path> entries = classPath.map(Path::toAbsolutePath).toList();
        return matching(SERVER_JAR, entries).findFirst().map(server -> new KafkaJars(entries, server.group(1)));
    }

    private static Stream<Matcher> matching(Pattern name, List<Path> entries) {
        return entries.stream()
                .map(entry -> name.matcher(String.valueOf(entry.getFileName())))
                .filter(Matcher::matches);
    }
}
