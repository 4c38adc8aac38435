package io.embeddedcluster.benchmark;

import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.row.Figure;
import io.embeddedcluster.benchmark.row.Figures;
import io.embeddedcluster.benchmark.row.Java;
import io.embeddedcluster.benchmark.row.Row;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Measures one row with one peer in a new JVM, which has the class path of this peer. */
final class FreshJvm {

    /** Three real Kafka brokers write 6 GB in the longest row. */
    private static final Duration LIMIT = Duration.ofMinutes(6);

    private final Path peers;
    private final String classes;

    /**
     * Finds the class paths.
     *
     * @param peers the directory with a class path for each peer
     * @param classes the first part of each class path: this program, and classes that are newer than the jar of the testkit
     */
    FreshJvm(Path peers, String classes) {
        this.peers = peers;
        this.classes = classes;
    }

    /**
     * Runs the JVM, and returns its figures.
     *
     * @throws IllegalStateException with the end of the output, if the JVM fails or takes too long
     */
    List<Figure> measure(Row row, Peer peer) throws IOException, InterruptedException {
        return run(row.jvmOptions(), peer.classPath(), peer == Peer.POSTGRES, FreshJvm.class, row.name(), peer.name())
                .stream()
                .map(Figure::parse)
                .flatMap(Optional::stream)
                .toList();
    }

    /**
     * Runs a main class, and returns the lines of its output.
     *
     * @param classPath the name of a POM in the folder {@code peers}, without its extension
     * @throws IllegalStateException with the end of the output, if the JVM fails or takes too long
     */
    List<String> run(List<String> options, String classPath, boolean hasPostgres, Class<?> main, String... arguments)
            throws IOException, InterruptedException {
        try (WorkFolder folder = WorkFolder.create()) {
            List<String> command = new ArrayList<>();
            command.add(Java.PROGRAM);
            command.addAll(options);
            command.addAll(List.of(
                    // PostgreSQL runs as another user than root, and removes its files after its JVM.
                    "-Djava.io.tmpdir=" + (hasPostgres ? folder.path().getParent() : folder.path()),
                    "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                    "-Drocketmq.namesrv.domain=127.0.0.1",
                    "-D" + Peer.FOLDER + "=" + peers.toAbsolutePath(),
                    "-classpath",
                    classes + File.pathSeparator + Files.readString(peers.resolve("peer-" + classPath + ".txt")),
                    main.getName()));
            command.addAll(List.of(arguments));
            return folder.run(new ProcessBuilder(command), LIMIT);
        }
    }

    /** Measures in this JVM. Arguments: the row and the peer. */
    public static void main(String[] arguments) {
        int status = 0;
        try {
            Row.valueOf(arguments[0])
                    .measure(Peer.valueOf(arguments[1]), new Figures(figure -> System.out.println(figure.toLine())));
        } catch (Throwable problem) { // also catches missing classes and a full heap
            problem.printStackTrace();
            status = 1;
        }
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        Runtime.getRuntime().halt(status); // also ends the servers and clients in this JVM
    }
}
