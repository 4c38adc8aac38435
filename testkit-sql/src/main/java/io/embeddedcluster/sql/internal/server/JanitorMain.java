package io.embeddedcluster.sql.internal.server;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The process that stops the servers of a JVM, and deletes their files, when this JVM has ended. It starts itself a second time, so it is no child of
 * this JVM: the children of a worker die with the worker, and keep its clock from jumping.
 */
public final class JanitorMain {
    static final String DETACH = "detach";

    private static final long LOOK_MILLIS = 200;
    private static final long STOP_SECONDS = 30;

    private JanitorMain() {}

    /**
     * Starts itself again, or waits for the end of the JVM.
     *
     * @param arguments {@link #DETACH} and a command; or else the id of the JVM, its folder, and a command that stops the server of a data folder
     */
    public static void main(String[] arguments) throws IOException {
        List<String> all = List.of(arguments);
        if (all.get(0).equals(DETACH)) {
            start(all.subList(1, all.size()));
        } else {
            // Ctrl-C reaches this process too, and does not end a hook.
            Runtime.getRuntime()
                    .addShutdownHook(new Thread(
                            () -> clean(Long.parseLong(all.get(0)), new File(all.get(1)), all.subList(2, all.size()))));
        }
    }

    private static Process start(List<String> command) throws IOException {
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    private static void clean(long pid, File folder, List<String> stop) {
        try {
            Optional<ProcessHandle> jvm = ProcessHandle.of(pid);
            while (jvm.filter(ProcessHandle::isAlive).isPresent()) {
                Thread.sleep(LOOK_MILLIS);
            }
            for (File data : filesIn(folder)) {
                if (new File(data, "postmaster.pid").exists()) {
                    boolean unusedHasEnded = start(Stream.concat(stop.stream(), Stream.of(data.getPath()))
                                    .toList())
                            .waitFor(STOP_SECONDS, TimeUnit.SECONDS);
                }
            }
        } catch (IOException | InterruptedException e) {
            // A server also ends within a minute if its files are gone.
        }
        delete(folder);
    }

    /** It follows no symbolic link, because a tablespace can lead to files of the user. */
    static void delete(File file) {
        if (!file.delete() && !Files.isSymbolicLink(file.toPath())) {
            filesIn(file).forEach(JanitorMain::delete);
            boolean unusedIsGone = file.delete();
        }
    }

    private static List<File> filesIn(File folder) {
        return List.of(Objects.requireNonNullElse(folder.listFiles(), new File[0]));
    }
}
