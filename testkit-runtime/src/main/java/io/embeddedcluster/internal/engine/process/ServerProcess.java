package io.embeddedcluster.internal.engine.process;

import io.embeddedcluster.internal.engine.Polling;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The process of one server. It can be started again after its end.
 *
 * <p>Threading: any thread. Each method returns at once. The orders are carried out one after the other, so a start waits until the process
 * before it is dead.
 */
public final class ServerProcess {

    private static final Duration START_LIMIT = Duration.ofSeconds(30);

    private static final int SHOWN_LINES = 30;

    private final ChildProcesses processes;
    private final String name;
    private final List<String> command;
    private final Consumer<Process> askToStop;
    private final Path output;
    private @Nullable Process process;
    private Consumer<String> whenEnded = reason -> {};

    /**
     * Makes a process that does not run yet.
     *
     * @param command starts a server that writes its process id and a line feed into its {@link ChildProcesses#pidFile}, perhaps in a
     *     container that shows the process ids of this machine
     * @param askToStop tells the process to stop in order
     */
    ServerProcess(ChildProcesses processes, String name, List<String> command, Consumer<Process> askToStop) {
        this.askToStop = askToStop;
        this.processes = processes;
        this.name = name;
        this.command = List.copyOf(command);
        this.output = processes.folder().resolve(name + ".log");
    }

    /**
     * Starts the process.
     *
     * @param whenDead receives the reason if the process ends without an order
     * @param whenStarted runs when the process before this one is dead, and this process exists
     */
    void start(Consumer<String> whenDead, Runnable whenStarted) {
        processes.execute(() -> {
            try {
                Files.deleteIfExists(processes.pidFile(name));
                Process started = new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(Redirect.appendTo(output.toFile()))
                        .start();
                process = started;
                whenEnded = whenDead;
                started.onExit().thenRun(() -> processes.execute(() -> ended(started)));
                whenStarted.run();
            } catch (IOException e) {
                whenDead.accept("the process of " + name + " cannot start: " + e.getMessage());
            }
        });
    }

    @SuppressWarnings("ReferenceEquality") // only the same object counts
    private void ended(Process dead) {
        if (process == dead) {
            forget();
            whenEnded.accept("the process of " + name + " has ended with exit code " + dead.exitValue());
        }
    }

    private void forget() {
        process = null;
        try {
            Files.deleteIfExists(processes.pidFile(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Kills the process as {@code kill -9} does. Does nothing if the process has ended. */
    void kill() {
        processes.execute(() -> {
            Process present = process;
            if (present != null) {
                server(present).ifPresent(ProcessHandle::destroyForcibly);
                forget();
                present.onExit().join();
            }
        });
    }

    /** Asks the process to stop in order, and runs the callback when it has ended. */
    void stop(Runnable whenStopped) {
        processes.execute(() -> {
            Process present = process;
            if (present == null) {
                whenStopped.run();
            } else {
                whenEnded = reason -> whenStopped.run();
                askToStop.accept(present);
            }
        });
    }

    /** Freezes the process. */
    void pause() {
        signal("STOP");
    }

    /** Lets the process go on. */
    void resume() {
        signal("CONT");
    }

    private void signal(String signal) {
        processes.execute(() -> {
            Process present = process;
            if (present != null) {
                server(present)
                        .filter(server -> !PauseSignals.send(signal, server.pid()) && server.isAlive())
                        .ifPresent(server -> whenEnded.accept("the process of " + name + " did not get " + signal));
            }
        });
    }

    /** {@return the server, unless it has ended; it is not the process that Java knows, if this process has started a container} */
    private Optional<ProcessHandle> server(Process present) {
        Path file = processes.pidFile(name);
        boolean hasStarted = Polling.await(
                name + " has written its process id",
                START_LIMIT,
                () -> !present.isAlive() || read(file).endsWith("\n"));
        if (!hasStarted) {
            present.destroyForcibly();
        }
        return hasStarted && present.isAlive()
                ? ProcessHandle.of(Long.parseLong(read(file).strip()))
                : Optional.empty();
    }

    private static String read(Path file) {
        try {
            return Files.exists(file) ? Files.readString(file) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** {@return the last lines that the process has written} */
    String lastLines() {
        try {
            List<String> lines = new String(Files.readAllBytes(output), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            return String.join("\n", lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size()));
        } catch (IOException e) {
            return "(no output: " + e.getMessage() + ")";
        }
    }
}
