package io.embeddedcluster.internal.explore.trial;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.explore.plan.Baselines;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.moment.Hit;
import io.embeddedcluster.internal.moment.StepLog;
import io.embeddedcluster.world.Instance;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Relates the time of a failure to the faults and the steps of its run.
 *
 * @param nanos when the test has failed, as {@link System#nanoTime} has it
 * @param fired the faults that have come, oldest first
 * @param reconnectPause of the usual clients
 * @param quiet for which the application had been at rest, less the time for which the testkit has held the test
 */
public record FailureTimes(
        long nanos, List<ArmedFault> fired, StepLog log, Baselines baselines, Duration reconnectPause, Duration quiet) {

    /** An error of a fault reaches a test sooner than this, even if a client first runs into its timeout of two seconds. */
    private static final Duration SHORTEST_WAIT = Duration.ofMillis(2_500);

    /** {@return the occurrences at which the faults have come, oldest first} */
    public Stream<Hit> hits() {
        return fired.stream().flatMap(fault -> fault.hit().stream());
    }

    /** {@return the time from the first fault to the failure} */
    public Duration sinceFault() {
        return until(hits().mapToLong(Hit::nanos).findFirst().orElse(nanos));
    }

    /** {@return for how long the servers had been whole again when the test failed; zero if a fault still lasted} */
    public Duration sinceRecovery() {
        return fired.stream()
                .map(fault -> until(fault.recoveredNanos().orElse(nanos)))
                .min(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    private Duration until(long earlierNanos) {
        return Duration.ofNanos(Math.max(0, nanos - earlierNanos));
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

    /** {@return whether a test without a hold has itself waited until rest} */
    boolean hasWaited() {
        return Collections.min(List.of(quiet, sinceRepeatedRead())).compareTo(leastStall()) >= 0;
    }

    /** If a fault breaks the connection of the test, the test can meet the error only after its usual pause. */
    private Duration leastStall() {
        boolean cutsConnection =
                hits().anyMatch(hit -> !hit.faultType().traits().contains(FaultType.Trait.NEEDS_NO_RECONNECT));
        return SHORTEST_WAIT
                .plus(cutsConnection ? reconnectPause : Duration.ZERO)
                .plus(hits().anyMatch(Hit::reachesOtherClients) ? baselines.usualGap() : Duration.ZERO);
    }

    /** {@return a sentence, if another instance has had an effect while a fault held an instance, and this instance has then had an effect too} */
    public Optional<String> zombieEffect() {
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

    /** {@return a write whose answer a fault has withheld, and that has come more often than without faults} */
    Optional<String> repeatedWrite() {
        List<String> withheld = hits().filter(Hit::withholdsAnswerToWrite)
                .flatMap(hit -> hit.steps().stream())
                .toList();
        return repeated(kind -> withheld.contains(kind.name()) && !kind.awaitsCommit());
    }

    /** {@return a kind of delivery that has come more often than without faults} */
    Optional<String> repeatedDelivery() {
        return repeated(kind -> kind.role() == RequestRole.DELIVERS);
    }

    private Optional<String> repeated(Predicate<StepLog.Kind> isWanted) {
        return log.kinds().stream()
                .filter(isWanted)
                .filter(kind -> baselines.least(run -> run.atRest().count(kind.name())) > 0
                        && !baselines.isBackground(kind.name())
                        && kind.count() > baselines.most(run -> run.atRest().count(kind.name())))
                .map(StepLog.Kind::name)
                .findFirst();
    }

    /** {@return whether a server has served a write again whose answer was lost} */
    public boolean mayHaveRepeatedWrite() {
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
}
