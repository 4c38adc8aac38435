package io.embeddedcluster.internal.agent;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** The processes that this JVM has started. They keep real time, so the clock does not jump while one of them runs. Threading: any thread. */
final class ChildProcesses {

    private static final Queue<Process> STARTED = new ConcurrentLinkedQueue<>();

    private ChildProcesses() {}

    static void add(Process child) {
        STARTED.add(child);
    }

    /** Only the timekeeper calls this method. */
    static boolean isAnyRunning() {
        STARTED.removeIf(child -> !child.isAlive());
        return !STARTED.isEmpty();
    }
}
