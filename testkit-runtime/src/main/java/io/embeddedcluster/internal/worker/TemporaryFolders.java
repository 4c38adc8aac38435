package io.embeddedcluster.internal.worker;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Gives each run of a worker an empty {@code java.io.tmpdir}. Threading: the thread that takes the orders. */
public final class TemporaryFolders {

    /** The system property that names the folder of all workers. The test's JVM deletes this folder at its end. */
    static final String PARENT = TemporaryFolders.class.getName();

    /** Kafka Streams reads the property only once. Other files can belong to a static field, so they stay. */
    private static final String OF_STREAMS = "kafka-streams";

    private final List<Path> folders = new ArrayList<>();

    /** Makes no folder before the first run. */
    public TemporaryFolders() {}

    /** Sets the property. */
    public void beginRun() {
        try {
            if (folders.isEmpty() || hasData()) {
                folders.add(0, Files.createTempDirectory(Path.of(System.getProperty(PARENT)), "run-"));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        System.setProperty("java.io.tmpdir", folders.get(0).toString());
    }

    /** Deletes the stores of Kafka Streams, and returns whether the run has left data. */
    public boolean endRun() {
        boolean hasData = hasData();
        for (Path folder : folders) {
            hasData |= delete(folder.resolve(OF_STREAMS).toFile());
        }
        return hasData;
    }

    private boolean hasData() {
        return inside(folders.get(0).toFile()).anyMatch(file -> !file.getName().startsWith("embedded-cluster-"));
    }

    private static Stream<File> inside(File folder) {
        return Stream.ofNullable(folder.listFiles()).flatMap(Stream::of);
    }

    /** Deletes as much of a file or folder as the system allows, and follows no link. Returns whether it has deleted all. */
    static boolean delete(File file) {
        if (!Files.isSymbolicLink(file.toPath())) {
            inside(file).forEach(TemporaryFolders::delete);
        }
        return file.delete();
    }
}
