package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.StepName;
import io.embeddedcluster.internal.explore.record.FailureRecord;
import io.embeddedcluster.internal.explore.record.FaultRecord;
import io.embeddedcluster.internal.explore.record.RunRecord;
import io.embeddedcluster.internal.explore.record.StepLog;
import io.embeddedcluster.internal.explore.record.Steps;
import io.embeddedcluster.internal.explore.record.Usual;
import io.embeddedcluster.internal.moment.Hit;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Relates the time of a failure to the faults and the steps of its run. */
public final class FailureTimes {

    /** An error of a fault reaches a test sooner than this, even if a client first runs into its timeout of two seconds. */
    private static final Duration SHORTEST_WAIT = Duration.ofMillis(2_500);

    private static final int LEAST_RETRIES = 3;

    private final long nanos;
    private final List<FaultRecord> fired;
    private final Steps steps;
    private final Usual usual;
    private final Duration reconnectPause;

    /** For which the application had been at rest, less the time for which the testkit has held the test. */
    private final Duration quiet;

    FailureTimes(RunRecord run, FailureRecord failure) {
        nanos = failure.thrown().nanos();
        fired = run.fired();
        steps = failure.steps();
        usual = run.usual();
        reconnectPause = failure.test().reconnectPause();
        quiet = failure.waits().quiet().minus(failure.waits().longestHold());
    }

    /** {@return the time of the failure} */
    public long nanos() {
        return nanos;
    }

    /** {@return the faults that have come, oldest first} */
    public Stream<Hit> hits() {
        return fired.stream().map(FaultRecord::requireHit);
    }

    private long endOf(FaultRecord fault) {
        return Objects.requireNonNullElse(fault.recoveredNanos(), nanos);
    }

    /** {@return the time from the first fault to the failure} */
    Duration sinceFault() {
        return until(hits().mapToLong(Hit::nanos).findFirst().orElse(nanos));
    }

    /** {@return for how long the servers had been whole again when the test failed; zero if a fault still lasted} */
    public Duration sinceRecovery() {
        return fired.stream()
                .map(fault -> until(endOf(fault)))
                .min(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    private Duration until(long earlierNanos) {
        return Duration.ofNanos(Math.max(0, nanos - earlierNanos));
    }

    /** A client can keep a read until it has connected again. The test has spent this time in a call, and not in a wait. */
    private Duration sinceRepeatedRead() {
        return hits().filter(hit -> hit.call().role() == RequestRole.READS)
                .flatMap(hit -> steps.kinds().stream()
                        .filter(kind -> hit.call().steps().contains(kind.moment()))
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
        boolean cutsConnection = hits().anyMatch(hit -> !hit.has(FaultType.Trait.NEEDS_NO_RECONNECT));
        return SHORTEST_WAIT
                .plus(cutsConnection ? reconnectPause : Duration.ZERO)
                .plus(hits().anyMatch(Hit::reachesOtherClients) ? usual.gap() : Duration.ZERO);
    }

    /** {@return a sentence, if another instance has had an effect while a fault held an instance, and this instance has then had an effect too} */
    public Optional<String> zombieEffect() {
        return fired.stream().flatMap(fault -> zombieEffect(fault).stream()).findFirst();
    }

    private Optional<String> zombieEffect(FaultRecord fault) {
        Hit hit = fault.requireHit();
        String held = hit.call().instance();
        if (hasStartedAgain(hit)) {
            return Optional.empty(); // a new life has no stale state
        }
        List<StepLog.Effect> fromTakeover = steps.effects().stream()
                .filter(effect -> effect.nanos() - hit.nanos() > 0 && effect.nanos() - nanos <= 0)
                .dropWhile(effect -> effect.instance().equals(held))
                .toList();
        return fromTakeover.stream()
                .findFirst()
                .filter(other -> other.nanos() - endOf(fault) <= 0
                        && fromTakeover.stream()
                                .anyMatch(effect -> effect.instance().equals(held)))
                .map(other -> other.instance() + " had an effect while the fault lasted, and " + held
                        + " had an effect after it");
    }

    /** {@return whether the instance of a fault has begun a new life after it} */
    public boolean hasStartedAgain(Hit hit) {
        return steps.startNanos().getOrDefault(hit.call().instance(), hit.nanos()) - hit.nanos() > 0;
    }

    /** {@return a write whose answer a fault has withheld, and that has come more often than without faults} */
    Optional<StepName> repeatedWrite() {
        List<StepName> withheld = hits().filter(Hit::withholdsAnswerToWrite)
                .flatMap(hit -> hit.call().steps().stream())
                .toList();
        return repeated(kind -> withheld.contains(kind.name()) && !kind.awaitsCommit());
    }

    /** {@return a kind of delivery that has come more often than without faults} */
    Optional<StepName> repeatedDelivery() {
        return repeated(kind -> kind.role() == RequestRole.DELIVERS);
    }

    /** {@return a delivery or a write that has come again and again, and still goes on} */
    Optional<StepLog.Kind> endlessRetry() {
        return steps.kinds().stream()
                .filter(kind ->
                        kind.role() == RequestRole.DELIVERS || kind.role().isWrite())
                .filter(kind -> usual.background() != null
                        && !usual.isBackground(kind.name())
                        && !usual.isBackground(kind.moment()))
                .filter(kind ->
                        kind.count() >= 2 * usual.countsOf(kind.name()).getMax() + LEAST_RETRIES && goesOn(kind))
                .findFirst();
    }

    /** {@return whether a kind of step still comes in the second half of the time between the first fault and the failure} */
    public boolean goesOn(StepLog.Kind kind) {
        return kind.cameAfter(nanos - sinceFault().toNanos() / 2);
    }

    private Optional<StepName> repeated(Predicate<StepLog.Kind> isWanted) {
        return steps.kinds().stream()
                .filter(isWanted)
                .filter(kind -> usual.countsOf(kind.name()).getMin() > 0
                        && !usual.isBackground(kind.name())
                        && kind.count() > usual.countsOf(kind.name()).getMax())
                .map(StepLog.Kind::name)
                .findFirst();
    }

    /** {@return whether a kind of write has had an empty answer or an error after a fault, and never without faults} */
    public boolean hasNewRefusal(StepName write, Hit hit) {
        return steps.kinds().stream()
                .anyMatch(kind -> kind.name().isRefusalOf(write)
                        && usual.countsOf(kind.name()).getMax() == 0
                        && kind.cameAfter(hit.nanos()));
    }

    /** {@return whether a server has served a write again whose answer was lost} */
    public boolean mayHaveRepeatedWrite() {
        return hits().anyMatch(Hit::withholdsAnswerToWrite) && hits().allMatch(this::isAnsweredLater);
    }

    /** {@return whether a server has served the request of a fault again, after the last fault and before the failure} */
    boolean isAnsweredLater(Hit hit) {
        long lastFaultNanos =
                hits().mapToLong(Hit::nanos).reduce((earlier, later) -> later).orElseThrow();
        return steps.kinds().stream()
                .filter(kind -> hit.call().steps().contains(kind.moment()))
                .anyMatch(kind -> kind.countUntil(nanos) > kind.countUntil(lastFaultNanos));
    }
}
