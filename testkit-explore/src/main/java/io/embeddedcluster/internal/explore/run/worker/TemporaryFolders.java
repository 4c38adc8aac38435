package io.embeddedcluster.internal.explore.run.worker;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Gives each run of a worker an empty {@code java.io.tmpdir}. The runs of one application context share it. Threading: the thread that takes the orders. */
public final class TemporaryFolders {

    /** The system property that names the folder of all workers. This folder ends with the test's JVM. */
    static final String PARENT = TemporaryFolders.class.getName();

    /** The stores of Kafka Streams are large. Other files can belong to a static field, so they stay. */
    private static final String OF_STREAMS = "kafka-streams";

    private static final String PROPERTY = "java.io.tmpdir";

    private final List<Path> folders = new ArrayList<>();

    /** Makes no folder before the first run. */
    public TemporaryFolders() {}

    /** Sets the property, and deletes the old stores of Kafka Streams. The application of the last run must have closed. */
    public void beginRun() {
        try {
            if (folders.isEmpty() || hasData()) {
                folders.add(0, Files.createTempDirectory(Path.of(System.getProperty(PARENT)), "run-"));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        storesOfStreams().forEach(TemporaryFolders::delete);
        System.setProperty(PROPERTY, folders.get(0).toString());
        StreamsDefault.moveTo(folders.get(0).resolve(OF_STREAMS));
    }

    /** {@return whether the present run has left data} */
    public boolean hasData() {
        return dataIn(folders.get(0).toFile()).findAny().isPresent()
                || storesOfStreams().anyMatch(File::exists);
    }

    /** A copy of Kafka Streams in another class loader stays with the folder of its first run. */
    private Stream<File> storesOfStreams() {
        return folders.stream().map(folder -> folder.resolve(OF_STREAMS).toFile());
    }

    /** {@return the size and the time of each file of the present run, by names such as {@code the temporary file shop/orders.db}} */
    public static Map<String, Object> files() {
        Path folder = Path.of(System.getProperty(PROPERTY));
        Map<String, Object> files = new TreeMap<>();
        dataIn(folder.toFile())
                .flatMap(TemporaryFolders::filesBelow)
                .forEach(file -> files.put(
                        "the temporary file " + folder.relativize(file.toPath()),
                        List.of(file.length(), file.lastModified())));
        return files;
    }

    private static Stream<File> filesBelow(File file) {
        return Files.isSymbolicLink(file.toPath()) || !file.isDirectory()
                ? Stream.of(file)
                : inside(file).flatMap(TemporaryFolders::filesBelow);
    }

    private static Stream<File> dataIn(File folder) {
        return inside(folder).filter(file -> !file.getName().startsWith("embedded-cluster-"));
    }

    private static Stream<File> inside(File folder) {
        return Stream.ofNullable(folder.listFiles()).flatMap(Stream::of);
    }

    /** Deletes as much of a file or folder as the system allows, and follows no link. */
    static void delete(File file) {
        if (!Files.isSymbolicLink(file.toPath())) {
            inside(file).forEach(TemporaryFolders::delete);
        }
        boolean unusedIsDeleted = file.delete();
    }
}
