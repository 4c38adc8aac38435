package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.moment.Hit;
import io.embeddedcluster.internal.moment.Moments;
import io.embeddedcluster.internal.worker.SkippedTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps a test from judging during a long fault, or during a fault at a start. The waits of the test do not count this time, and if no client can work, the
 * thread of the test also stands still. This lasts until the application is back, so the test then has its whole wait. Without an agent, nothing happens.
 *
 * <p>Threading: the thread of the test, in the middle of a wait of any library. So the task after a wait must not throw an exception.
 */
final class HeldTest implements AutoCloseable {

    /** After a long fault, the pause between two tries of a client can have grown to this time. */
    static final Duration LONGEST_BACKOFF = Duration.ofMinutes(1);

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

    private final Thread test = Thread.currentThread();
    private final Moments moments;
    private final List<ArmedFault> armed;
    private final int population;
    private final Map<ArmedFault, Long> releaseNanos = new HashMap<>();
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
                afterFault.ifPresent(Runnable::run);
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
            if (hit.isAtStart() || afterFault.isPresent() || hit.faultType().has(FaultType.Trait.HOLDS_TEST)) {
                fault.awaitEnd();
                boolean unusedIsBack = Polling.askEvery(
                        BETWEEN_LOOKS,
                        "the application is back",
                        LONGEST_BACKOFF,
                        () -> isOver(fault),
                        isOver -> isOver);
                fault.awaitRest();
            }
            if (isOver(fault)) {
                releaseNanos.put(fault, System.nanoTime());
            }
        }
    }

    private boolean isOver(ArmedFault fault) {
        if (!fault.hasEnded() || fault.recoveredNanos().isEmpty()) {
            return fault.hasEnded();
        }
        Duration sinceRecovery =
                Duration.ofNanos(System.nanoTime() - fault.recoveredNanos().getAsLong());
        return sinceRecovery.compareTo(LONGEST_BACKOFF) >= 0
                || (population > 0
                        ? moments.areBack(population)
                        : moments.sinceProgress().compareTo(sinceRecovery) < 0);
    }

    /** {@return from when a wait of the test has counted again, as {@link System#nanoTime} has it; empty if no fault has stopped the waits} */
    OptionalLong releaseNanos() {
        return stopping()
                .mapToLong(fault -> releaseNanos.getOrDefault(
                        fault, fault.recoveredNanos().orElseGet(System::nanoTime) + LONGEST_BACKOFF.toNanos()))
                .max();
    }

    @Override
    public void close() {
        SkippedTime.afterNextWait(test, () -> {});
        SkippedTime.showAllTime();
    }
}
