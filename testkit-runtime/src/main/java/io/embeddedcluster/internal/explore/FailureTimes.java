package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.moment.Hit;
import io.embeddedcluster.internal.moment.StepLog;
import io.embeddedcluster.world.Instance;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Relates the time of a failure to the faults and the steps of its run.
 *
 * @param nanos when the test has failed, as {@link System#nanoTime} has it
 * @param fired the faults that have come, oldest first
 * @param reconnectPause of the usual clients
 * @param releaseNanos as in {@link HeldTest}
 */
record FailureTimes(
        long nanos,
        List<ArmedFault> fired,
        StepLog log,
        Baselines baselines,
        Duration reconnectPause,
        OptionalLong releaseNanos) {

    /** An error of a fault reaches a test sooner than this, even if a client first runs into its timeout of two seconds. */
    static final Duration SHORTEST_WAIT = Duration.ofMillis(2_500);

    Stream<Hit> hits() {
        return fired.stream().flatMap(fault -> fault.hit().stream());
    }

    Duration sinceFault() {
        return until(hits().mapToLong(Hit::nanos).findFirst().orElse(nanos));
    }

    /** {@return for how long the servers had been whole again when the test failed; zero if a fault still lasted} */
    Duration sinceRecovery() {
        return fired.stream()
                .map(fault -> until(fault.recoveredNanos().orElse(nanos)))
                .min(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    private Duration until(long earlierNanos) {
        return Duration.ofNanos(Math.max(0, nanos - earlierNanos));
    }

    Duration stall() {
        Duration waited = releaseNanos.isPresent() ? until(releaseNanos.getAsLong()) : sinceRecovery();
        return Collections.min(List.of(sinceRecovery(), sinceProgress(), waited, sinceRepeatedRead()));
    }

    /** A client can keep a read until it has connected again. The test has spent this time in a call, and not in a wait. */
    private Duration sinceRepeatedRead() {
        return hits().filter(hit -> hit.occurrence().role() == RequestRole.READS)
                .flatMap(hit -> log.kinds().stream()
                        .filter(kind -> hit.steps().contains(kind.moment()))
                        .flatMap(kind -> kind.firstNanos().stream())
                        .filter(time -> time - hit.nanos() > 0 && time - nanos <= 0)
                        .map(this::until)
                        .max(Comparator.naturalOrder())
                        .stream())
                .min(Comparator.naturalOrder())
                .orElseGet(this::sinceFault);
    }

    boolean hasResumed() {
        return sinceProgress().compareTo(sinceRecovery()) < 0;
    }

    /** A step is progress if it brings the run nearer to a run without faults. So a heartbeat or a loop soon stops to count. */
    private Duration sinceProgress() {
        Stream<Duration> sinceSteps = work().flatMap(kind ->
                        kind.firstNanos().stream().limit(usualCount(kind)).filter(time -> time - nanos <= 0))
                .map(this::until);
        return Stream.concat(Stream.of(sinceFault()), sinceSteps)
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** {@return how long after the fault and the last progress the test has begun a read with which it also ends without faults; empty if it has not} */
    Optional<Duration> pauseBeforeFinalRead() {
        long progressNanos = nanos - sinceProgress().toNanos();
        List<String> finalReads = baselines.second().atEnd().finalReads();
        return log.kinds().stream()
                .filter(kind -> finalReads.contains(kind.moment()))
                .map(kind -> kind.firstNanos().get(0))
                .filter(first -> first - nanos <= 0)
                .map(first -> Duration.ofNanos(first - progressNanos))
                .min(Comparator.naturalOrder())
                .filter(pause -> !pause.isNegative());
    }

    private Stream<StepLog.Kind> work() {
        return log.kinds().stream().filter(kind -> kind.isWork() && !baselines.isBackground(kind.name()));
    }

    private long usualCount(StepLog.Kind kind) {
        return baselines.least(run -> run.atEnd().count(kind.name()));
    }

    /** If a fault breaks the connection of the test, the test can meet the error only after its usual pause. */
    Duration leastStall() {
        boolean cutsConnection =
                hits().anyMatch(hit -> !hit.faultType().traits().contains(FaultType.Trait.NEEDS_NO_RECONNECT));
        return SHORTEST_WAIT
                .plus(cutsConnection ? reconnectPause : Duration.ZERO)
                .plus(hits().anyMatch(Hit::reachesOtherClients) ? baselines.usualGap() : Duration.ZERO);
    }

    boolean hasWaited() {
        return stall().compareTo(leastStall()) >= 0;
    }

    /** {@return a sentence, if another instance has had an effect while a fault held an instance, and this instance has then had an effect too} */
    Optional<String> zombieEffect() {
        return fired.stream().flatMap(fault -> zombieEffect(fault).stream()).findFirst();
    }

    private Optional<String> zombieEffect(ArmedFault fault) {
        Hit hit = fault.hit().orElseThrow();
        String held = hit.occurrence().instance().map(Instance::name).orElse("");
        if (log.hasStartedSince(held, hit.nanos())) {
            return Optional.empty(); // a new life has no stale state
        }
        List<StepLog.Effect> fromTakeover = log.effects().stream()
                .filter(effect -> effect.nanos() - hit.nanos() > 0 && effect.nanos() - nanos <= 0)
                .dropWhile(effect -> effect.instance().equals(held))
                .toList();
        return fromTakeover.stream()
                .findFirst()
                .filter(other -> other.nanos() - fault.recoveredNanos().orElse(nanos) <= 0
                        && fromTakeover.stream()
                                .anyMatch(effect -> effect.instance().equals(held)))
                .map(other -> other.instance() + " had an effect while the fault lasted, and " + held
                        + " had an effect after it");
    }

    boolean mayHaveRepeatedWrite() {
        return hits().anyMatch(Hit::withholdsAnswerToWrite) && hits().allMatch(this::isAnsweredLater);
    }

    /** {@return whether a server has served the request of a fault again, after the last fault and before the failure} */
    boolean isAnsweredLater(Hit hit) {
        long lastFaultNanos =
                hits().mapToLong(Hit::nanos).reduce((earlier, later) -> later).orElseThrow();
        return log.kinds().stream()
                .filter(kind -> hit.steps().contains(kind.moment()))
                .anyMatch(kind -> kind.countUntil(nanos) > kind.countUntil(lastFaultNanos));
    }

    /**
     * Returns whether work has come after the failure, and has then ended. Steps that go on into the last third of the watch are a heartbeat or a loop. A write
     * can also be a slow heartbeat, so it counts only if it was still due, or if the test has not waited and the heartbeats are known.
     */
    boolean hasLateWork(long watchedUntilNanos) {
        long lastThirdNanos = watchedUntilNanos - (watchedUntilNanos - nanos) / 3;
        boolean countsEachWrite = baselines.knowsBackground() && !hasWaited();
        return log.kinds().stream()
                .filter(kind -> kind.isWork() && kind.cameAfter(nanos) && !kind.cameAfter(lastThirdNanos))
                .anyMatch(kind -> kind.isEffect()
                        || kind.role().isReceipt()
                        || countsEachWrite
                        || kind.countUntil(nanos) < usualCount(kind));
    }
}
