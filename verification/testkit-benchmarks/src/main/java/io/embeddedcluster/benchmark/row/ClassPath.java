package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The jars on the class path of a project's tests, with the client and a logger. */
final class ClassPath implements Measurement {

    private static final double BYTES_PER_MEBIBYTE = 1 << 20;

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        List<Path> jars = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> entry.endsWith(".jar"))
                .map(Path::of)
                .toList();
        long bytes = 0;
        for (Path jar : jars) {
            bytes += Files.size(jar);
        }
        figures.add("jars on the class path", Unit.COUNT, jars.size());
        figures.add("size of these jars", Unit.MEBIBYTES, bytes / BYTES_PER_MEBIBYTE);
    }
}
