package io.embeddedcluster.internal.explore.plan;

import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.explore.state.UsualState;
import io.embeddedcluster.internal.moment.MomentCounts;
import io.embeddedcluster.internal.moment.Occurrence;
import io.embeddedcluster.internal.rest.Hold;
import java.io.Serializable;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.LongUnaryOperator;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The two runs without faults from which an exploration plans, and the hold that the test bears. */
public record Baselines(Baseline first, Baseline second, Hold hold) implements Serializable {

    /** So many steps of a retry loop still count as progress. */
    private static final int SPARE_STEPS = 5;

    /** {@return the same runs with another hold} */
    public Baselines with(Hold other) {
        return new Baselines(first, second, other);
    }

    /** {@return the moments of the application that both runs have} */
    public List<MomentCounts.Moment> moments() {
        return first.counts().sharedWith(second.counts());
    }

    /** {@return the moments at which the application starts before the test method} Other requests of this time prepare the data of the test, unless the method itself has no work. */
    public List<MomentCounts.Moment> momentsOfSetUp() {
        boolean hasWorkInMethod =
                moments().stream().anyMatch(moment -> moment.role().isWork());
        return first.countsOfSetUp() == null || second.countsOfSetUp() == null
                ? List.of()
                : first.countsOfSetUp().sharedWith(second.countsOfSetUp()).stream()
                        .filter(moment -> moment.role() == RequestRole.STARTS
                                || (!hasWorkInMethod && moment.role().isWork()))
                        .toList();
    }

    /** {@return a test of the name of an occurrence} If the subjects of a request differ in each run, a new subject is usual too. */
    public BiPredicate<String, Occurrence> usualMoments() {
        List<MomentCounts.Moment> shared = moments();
        return (name, occurrence) -> both().anyMatch(run -> run.counts().has(name))
                || shared.stream().anyMatch(moment -> occurrence.hasWideName(moment.name()));
    }

    /** {@return the states of both runs} */
    public UsualState usualState() {
        return new UsualState(both().flatMap(run -> run.states().stream()).toList());
    }

    /** {@return the kinds of work of which a run has done less, in the order of a run without faults} */
    public List<String> missingWork(Work work) {
        return missingWork(work, LongUnaryOperator.identity());
    }

    /** {@return the same, if only a share of each number is due} */
    public List<String> missingWork(Work work, LongUnaryOperator share) {
        return second.atEnd().due().keySet().stream()
                .filter(kind -> !isBackground(kind) && work.count(kind) < share.applyAsLong(dueCount(kind)))
                .toList();
    }

    /** A number counts only if both runs agree on it. */
    private long dueCount(String kind) {
        ToLongFunction<Baseline> due = run -> run.atEnd().due().getOrDefault(kind, 0);
        return least(due) == most(due) ? least(due) : Math.min(1, least(due));
    }

    /** {@return the findings of a run that no run without faults has, each with its story} */
    public Map<String, String> newFindings(Traces traces) {
        Map<String, String> findings = new LinkedHashMap<>(traces.findings());
        both().forEach(run ->
                findings.keySet().removeAll(run.traces().findings().keySet()));
        return findings;
    }

    /** An application can do all its work again after a fault. If its heartbeats are not known, each further write can be a heartbeat. */
    public boolean isProgress(Occurrence step, String kind, int number) {
        long usual = most(run -> run.atRest().count(kind));
        boolean mayRepeat = knowsBackground() || step.isEffect() || step.role().isReceipt();
        return !isBackground(kind) && number <= (mayRepeat ? 2 * usual + SPARE_STEPS : usual);
    }

    /** A slow start of one run must not count. */
    public Duration usualGap() {
        return Collections.min(List.of(first.longestGap(), second.longestGap()));
    }

    /** {@return the higher number of the two runs} */
    public long most(ToLongFunction<Baseline> number) {
        return Math.max(number.applyAsLong(first), number.applyAsLong(second));
    }

    /** {@return the lower number of the two runs} */
    public long least(ToLongFunction<Baseline> number) {
        return Math.min(number.applyAsLong(first), number.applyAsLong(second));
    }

    /** {@return the two runs} */
    public Stream<Baseline> both() {
        return Stream.of(first, second);
    }

    /** {@return whether an idle application adds to this kind of step, topic or queue} */
    public boolean isBackground(String name) {
        return both().map(Baseline::background).anyMatch(names -> names != null && names.contains(name));
    }

    boolean knowsBackground() {
        return both().anyMatch(run -> run.background() != null);
    }

    /** {@return the kinds of faults that the test gives no chance, each with its reason} */
    public List<String> untriedKinds(boolean skipsTime) {
        return Stream.of(
                        Stream.of("kills and pauses of the application, because " + second.withoutKills())
                                .filter(any -> !second.withoutKills().isEmpty()),
                        second.untriedLinks().stream().filter(first.untriedLinks()::contains),
                        Stream.of("long faults and faults at a start, because the cases run in real time")
                                .filter(any -> !skipsTime))
                .flatMap(some -> some)
                .toList();
    }

    /** {@return the time of the slower test method} */
    public Duration longestTime() {
        return Collections.max(List.of(first.time(), second.time()));
    }
}
