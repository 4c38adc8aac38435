package io.embeddedcluster.internal.engine.process;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Ends the processes that this JVM has started, and deletes their files, however this JVM ends.
 *
 * <p>One {@link CleanupMain} does this work. It has its own process group, so it outlasts a kill of the whole build. And it is no child of this JVM,
 * because the children of a worker die with the worker, and keep its clock from jumping.
 *
 * <p>Threading: any thread but an event loop.
 */
public final class Janitor {
    /** macOS has no {@code setsid}, but its shell gives each job a process group. */
    private static final String IN_OWN_GROUP =
            "PATH=$PATH:/usr/bin:/bin; if command -v setsid; then setsid \"$@\" & else set -m; \"$@\" & fi";

    /** Options for the user's JVM could keep a second JVM from starting. And the end of a family that contains this JVM must spare its janitor. */
    private static final List<String> NOT_INHERITED =
            List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS", ProcessFamily.VARIABLE);

    private static final int START_SECONDS = 120;
    private static final AtomicInteger FOLDER_COUNT = new AtomicInteger();

    private static @Nullable Janitor shared;

    private final Path root = Files.createTempDirectory("embedded-cluster-").toAbsolutePath();

    @SuppressWarnings({"unused", "UnusedVariable"}) // The garbage collector would close the file, and so end the lock.
    private final FileLock untilEndOfJvm = FileChannel.open(
                    root.resolve(CleanupMain.LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE)
            .lock();

    private Janitor() throws IOException {
        // A server can run as another user.
        boolean unusedHasModes = root.toFile().setExecutable(true, false);
        copyClass(CleanupMain.class, root);
        ProcessBuilder starter = new ProcessBuilder(command())
                .directory(root.resolve("..").normalize().toFile())
                .redirectErrorStream(true)
                .redirectOutput(Redirect.DISCARD);
        NOT_INHERITED.forEach(starter.environment()::remove);
        int status = starter.start()
                .onExit()
                .orTimeout(START_SECONDS, TimeUnit.SECONDS)
                .join()
                .exitValue();
        if (status != 0) {
            throw new IOException("the process that cleans up has ended with status " + status);
        }
    }

    /** A first process starts the janitor, and ends at once. */
    private List<String> command() {
        List<String> janitor = List.of(
                ChildProcesses.java(),
                "-Xmx16m",
                "-Xint",
                "-XX:+UseSerialGC",
                "-cp",
                root.toString(),
                CleanupMain.class.getName());
        boolean hasShell = File.separatorChar == '/' && new File("/bin/sh").canExecute();
        List<String> command = new ArrayList<>(hasShell ? List.of("/bin/sh", "-c", IN_OWN_GROUP, "sh") : janitor);
        command.addAll(janitor);
        command.add(root.toString());
        return command;
    }

    /** Copies a main class that needs no other class into the folder of a class path. */
    static void copyClass(Class<?> main, Path classes) throws IOException {
        String file = main.getName().replace('.', '/') + ".class";
        Path target = classes.resolve(file);
        Files.createDirectories(target.getParent());
        try (InputStream code = main.getResourceAsStream("/" + file)) {
            Files.copy(Objects.requireNonNull(code), target);
        }
    }

    private static synchronized Path root() throws IOException {
        if (shared == null) {
            shared = new Janitor();
        }
        return shared.root;
    }

    /** {@return a new folder that only this user can read, and that ends at the latest with this JVM} Its name is short, because Windows limits paths. */
    public static Path newFolder(String prefix) throws IOException {
        Path folder = Files.createTempDirectory(root(), prefix);
        return Files.move(folder, folder.resolveSibling(prefix + FOLDER_COUNT.incrementAndGet()));
    }

    /** {@return a new file with orders for the end of this JVM; {@link CleanupMain} knows the endings} */
    static Path newOrder(String ending, List<String> lines) throws IOException {
        return Files.write(Files.createTempFile(root(), "", ending), lines);
    }

    /**
     * Runs a command when this JVM has ended, before the folders vanish.
     *
     * @return a file; its deletion cancels the command
     */
    public static Path runAtEnd(List<String> command) throws IOException {
        return newOrder(CleanupMain.STOP_FILE_ENDING, command);
    }
}
