package io.embeddedcluster.internal.engine.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * A process with all processes that it starts. A child loses its parent when the parent ends, as after {@code (server &)} in a shell. On Linux, a
 * variable of its environment still shows its family. If this JVM ends first, the {@link Janitor} kills the family.
 *
 * <p>Threading: any thread.
 */
public final class ProcessFamily {
    static final String VARIABLE = "TESTKIT_PROCESS_FAMILY";

    private final String id = UUID.randomUUID().toString();
    private final String mark = VARIABLE + "=" + id;
    private final Path order = Janitor.newOrder(CleanupMain.FAMILY_FILE_ENDING, List.of(mark));
    private final Set<ProcessHandle> known = ConcurrentHashMap.newKeySet();
    private final Process first;

    /** Starts the first process. */
    public ProcessFamily(ProcessBuilder command) throws IOException {
        command.environment().put(VARIABLE, id);
        first = command.start();
        note(first.toHandle());
    }

    /** {@return the process of the command} */
    public Process first() {
        return first;
    }

    /** Remembers the present children, for the time when they have lost their parent. */
    public void noteChildren() {
        first.descendants().forEach(this::note);
    }

    private void note(ProcessHandle member) {
        try {
            if (known.add(member)) {
                Files.write(order, List.of(CleanupMain.identity(member)), StandardOpenOption.APPEND);
            }
        } catch (IOException isKilled) {
            // The janitor has no more work with this family.
        }
    }

    /** {@return the processes that live, the first process first} */
    public List<ProcessHandle> all() {
        noteChildren();
        Stream<ProcessHandle> marked = ProcessHandle.allProcesses().filter(each -> CleanupMain.hasVariable(each, mark));
        return Stream.of(Stream.of(first.toHandle()), known.stream(), marked)
                .flatMap(some -> some)
                .distinct()
                .filter(ProcessFamily::lives)
                .toList();
    }

    /** {@return false also for a dead process that waits to be reaped} In a container, no process may ever reap an orphan. */
    public static boolean lives(ProcessHandle process) {
        String status = CleanupMain.readOfLinux(process, "stat");
        return process.isAlive() && !status.startsWith(" Z", status.lastIndexOf(')') + 1);
    }

    /** As {@code kill -9} for each process. Returns when the first process has ended. */
    public void kill() {
        all().forEach(ProcessHandle::destroyForcibly);
        first.onExit().join();
        CleanupMain.delete(order.toFile());
    }
}
