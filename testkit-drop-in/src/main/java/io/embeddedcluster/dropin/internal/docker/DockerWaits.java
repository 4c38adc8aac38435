package io.embeddedcluster.dropin.internal.docker;

import io.embeddedcluster.internal.jvm.SkippedTime;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/** Keeps the clock of a worker from jumping while Testcontainers waits for a real container, which needs real time. Threading: any thread. */
final class DockerWaits {
    private static final Set<Thread> CALLERS = new HashSet<>();

    static {
        SkippedTime.keepRealTimeWhile(DockerWaits::exist);
    }

    private DockerWaits() {}

    // Reference drop-in#links-to-brokers-in-docker: speed of an exploration | The testkit cannot move the clock
    // forward, so each wait takes its full time. Each run of a test also starts the containers of its test class again.
    // With a real Kafka, give the exploration several minutes, as with `-Dembeddedcluster.explore.seconds=300`
    /** Notes that this thread calls Docker. Its wait lasts until it has left the methods of the container. */
    static void begin() {
        if (SkippedTime.isOn()) {
            synchronized (CALLERS) {
                CALLERS.add(Thread.currentThread());
            }
        }
    }

    private static boolean exist() {
        synchronized (CALLERS) {
            CALLERS.removeIf(caller -> Stream.of(caller.getStackTrace())
                    .noneMatch(frame -> frame.getClassName().startsWith("org.testcontainers.containers.")));
            return !CALLERS.isEmpty();
        }
    }
}
