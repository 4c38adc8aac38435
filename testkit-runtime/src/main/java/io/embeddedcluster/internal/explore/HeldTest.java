package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.LongFaults;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.moment.Hit;
import io.embeddedcluster.internal.moment.Moments;
import io.embeddedcluster.internal.worker.SkippedTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps a test from judging during a long fault, or during a fault at a start. The waits of the test do not count this time, and if no client can work, the
 * thread of the test also stands still until the application is back. After a long fault, the waits stay stopped for a minute. Without an agent, nothing happens.
 *
 * <p>Threading: the thread of the test, in the middle of a wait of any library. So the task after a wait must not throw an exception.
 */
final class HeldTest implements AutoCloseable {

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

    private final Thread test = Thread.currentThread();
    private final Moments moments;
    private final List<ArmedFault> armed;
    private final int population;
    private final Map<ArmedFault, Long> releaseNanos = new HashMap<>();
    private final Set<ArmedFault> awaited = new HashSet<>();
    private List<StackTraceElement> place = List.of();
    private Optional<Runnable> afterFault = Optional.empty();

    /** @param population the members and sessions of a run without faults */
    HeldTest(Moments moments, List<ArmedFault> armed, int population) {
        this.moments = moments;
        this.armed = armed;
        this.population = population;
        SkippedTime.afterNextWait(test, this::afterWait);
    }

    /** Also holds the test during each long fault, and in its first wait after any fault for as long as a task runs. */
    void holdOnceFor(Runnable task) {
        afterFault = Optional.of(task);
    }

    private Stream<ArmedFault> stopping() {
        return armed.stream()
                .filter(fault -> SkippedTime.hasAgent()
                        && fault.hit()
                                .filter(hit -> hit.lastsLong() || hit.isAtStart())
                                .isPresent());
    }

    private List<ArmedFault> unreleased() {
        return stopping().filter(fault -> !releaseNanos.containsKey(fault)).toList();
    }

    private void afterWait() {
        try {
            if (!unreleased().isEmpty()) {
                stopWait();
            } else if (armed.stream().anyMatch(fault -> fault.hit().isPresent())) {
                afterFault.ifPresent(task -> {
                    place = List.of(test.getStackTrace());
                    task.run();
                });
                afterFault = Optional.empty();
            }
            SkippedTime.afterNextWait(test, this::afterWait);
        } catch (EngineException interrupted) {
            // The thread is still interrupted, so its own wait ends too.
        }
    }

    private void stopWait() {
        long beginNanos = SkippedTime.waitBeginNanos();
        Set<String> classes = moments.classesInWaitOfTest();
        if (!classes.isEmpty()) {
            hold();
            SkippedTime.hideTime(classes, System.nanoTime() - beginNanos);
        }
    }

    /** Waits for the faults that hold the test, and notes which other faults are over. */
    void hold() {
        for (ArmedFault fault : unreleased()) {
            Hit hit = fault.hit().orElseThrow();
            boolean holds =
                    hit.isAtStart() || afterFault.isPresent() || hit.faultType().has(FaultType.Trait.HOLDS_TEST);
            if (holds && awaited.add(fault)) {
                place = List.of(test.getStackTrace());
                fault.awaitEnd();
                boolean unusedIsBack = Polling.askEvery(
                        BETWEEN_LOOKS,
                        "the application is back",
                        LongFaults.AFTERMATH,
                        () -> isBack(fault),
                        isBack -> isBack);
                fault.awaitRest();
            }
            if (hit.isAtStart() || isLongOver(fault)) {
                releaseNanos.put(fault, System.nanoTime());
            }
        }
    }

    /** {@return the stack of the test in its last hold; empty if it was never held} */
    List<StackTraceElement> place() {
        return place;
    }

    private static Duration sinceRecovery(ArmedFault fault) {
        return Duration.ofNanos(System.nanoTime() - fault.recoveredNanos().orElseThrow());
    }

    /** A fault that has failed has no recovery. */
    private static boolean isLongOver(ArmedFault fault) {
        return fault.hasEnded()
                && (fault.recoveredNanos().isEmpty() || sinceRecovery(fault).compareTo(LongFaults.AFTERMATH) >= 0);
    }

    /** The application may only seem to be back, because a server that starts again also counts the members that have gone meanwhile. */
    private boolean isBack(ArmedFault fault) {
        return isLongOver(fault)
                || (fault.hasEnded()
                        && (population > 0
                                ? moments.areBack(population)
                                : moments.sinceProgress().compareTo(sinceRecovery(fault)) < 0));
    }

    /** {@return from when a wait of the test has counted again, as {@link System#nanoTime} has it; empty if no fault has stopped the waits} */
    OptionalLong releaseNanos() {
        return stopping()
                .mapToLong(fault -> releaseNanos.getOrDefault(
                        fault, fault.recoveredNanos().orElseGet(System::nanoTime) + LongFaults.AFTERMATH.toNanos()))
                .max();
    }

    @Override
    public void close() {
        SkippedTime.afterNextWait(test, () -> {});
        SkippedTime.showAllTime();
    }
}
