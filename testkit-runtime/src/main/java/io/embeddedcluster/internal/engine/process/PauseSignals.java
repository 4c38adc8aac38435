package io.embeddedcluster.internal.engine.process;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.FileSystems;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Sends SIGSTOP and SIGCONT, which Java cannot send itself. Windows has no such signals.
 *
 * <p>Threading: any thread but an event loop.
 */
public final class PauseSignals {

    private static final int ANSWER_SECONDS = 30;

    /** Small Linux images have {@code kill} only as a command of their shell. */
    private static final List<List<String>> KILL_COMMANDS =
            List.of(List.of("kill"), List.of("sh", "-c", "kill \"$@\"", "kill"));

    /** A shell for Windows can bring a {@code kill}, but this program has process ids of its own. */
    private static final Optional<List<String>> KILL =
            FileSystems.getDefault().supportedFileAttributeViews().contains("posix")
                    ? KILL_COMMANDS.stream()
                            .filter(kill ->
                                    send(kill, "0", ProcessHandle.current().pid()))
                            .findFirst()
                    : Optional.empty();

    private PauseSignals() {}

    // Reference operating-systems#differences: On Windows, you cannot `pause()` a real Kafka broker, and such a broker
    // can die when it deletes files.
    /** {@return whether this machine can pause a process} */
    public static boolean areAvailable() {
        return KILL.isPresent();
    }

    /** Sends {@code STOP} or {@code CONT}, and returns whether the process got it. */
    public static boolean send(String signal, long pid) {
        return send(KILL.orElseThrow(), signal, pid);
    }

    private static boolean send(List<String> kill, String signal, long pid) {
        List<String> line = new ArrayList<>(kill);
        line.addAll(List.of("-s", signal, Long.toString(pid)));
        try {
            Process sender = new ProcessBuilder(line)
                    .redirectOutput(Redirect.DISCARD)
                    .redirectError(Redirect.DISCARD)
                    .start();
            // join() does not end with an interrupt.
            return sender.onExit()
                            .orTimeout(ANSWER_SECONDS, TimeUnit.SECONDS)
                            .join()
                            .exitValue()
                    == 0;
        } catch (IOException noSuchProgram) {
            return false;
        }
    }
}
