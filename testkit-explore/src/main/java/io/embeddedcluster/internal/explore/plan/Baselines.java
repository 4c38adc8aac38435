package io.embeddedcluster.internal.explore.plan;

import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.WorkKind;
import io.embeddedcluster.internal.explore.plan.count.MomentCounts;
import io.embeddedcluster.internal.explore.record.TestCalls;
import io.embeddedcluster.internal.explore.record.Usual;
import io.embeddedcluster.internal.explore.record.Work;
import io.embeddedcluster.internal.explore.run.hold.Hold;
import io.embeddedcluster.internal.moment.MomentNames;
import io.embeddedcluster.internal.moment.Occurrence;
import io.embeddedcluster.internal.moment.Progress;
import java.io.Serializable;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The two runs without faults from which an exploration plans, and the hold that the test bears.
 *
 * @param calls of two further runs; empty if no runs have shown the calls of the test
 */
public record Baselines(Baseline first, Baseline second, Hold hold, List<TestCalls> calls) implements Serializable {

    /** So many steps of a retry loop still count as progress. */
    private static final int SPARE_STEPS = 5;

    /** Joins two runs whose calls are not known. */
    public Baselines(Baseline first, Baseline second, Hold hold) {
        this(first, second, hold, List.of());
    }

    /** {@return the same runs with another hold} */
    public Baselines with(Hold other) {
        return new Baselines(first, second, other, calls);
    }

    /** {@return the same runs with the calls of their test} */
    public Baselines with(List<TestCalls> observed) {
        return new Baselines(first, second, hold, observed);
    }

    /** {@return the {@link Baseline#calledMethods} that both runs have} */
    public Set<String> calledMethods() {
        return first.calledMethods().stream()
                .filter(second.calledMethods()::contains)
                .collect(Collectors.toSet());
    }

    /** {@return the moments of the application that both runs have} */
    public List<MomentCounts.Moment> moments() {
        return first.counts().sharedWith(second.counts());
    }

    // Reference exploration#whose-call-it-is: The reads and writes in `@BeforeEach`, and during the start of Spring,
    // only prepare the test. So they usually get no faults. They get faults only if the test method itself causes no
    // request, for example because it only waits for an election.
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
                || shared.stream().anyMatch(moment -> occurrence.hasWideName(MomentNames.withoutMethod(moment.name())));
    }

    /** {@return what both runs have observed} */
    public Usual usual() {
        List<Set<WorkKind>> backgrounds =
                both().flatMap(run -> Stream.ofNullable(run.background())).toList();
        return new Usual(
                both().map(run -> new Work(run.atRest().counts(), run.atEnd().due()))
                        .toList(),
                backgrounds.isEmpty() ? null : union(backgrounds.stream()),
                union(both().map(run -> run.traces().findings().keySet())),
                least(run -> run.traces().givenUpCount()),
                both().flatMap(run -> run.states().stream()).distinct().toList(),
                Collections.min(List.of(first.longestGap(), second.longestGap())),
                first.counts().ownCalls(),
                first.counts().inputCount(),
                hold.lineAfterLoops(),
                first.reads().stream().filter(second.reads()::contains).collect(Collectors.toSet()),
                calls.isEmpty() ? null : calls);
    }

    private static <T> Set<T> union(Stream<Set<T>> sets) {
        return sets.flatMap(Set::stream).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** An application can do all its work again after a fault. If its heartbeats are not known, each further write can be a heartbeat. */
    public Progress.Rule progressRule() {
        Usual usual = usual();
        return (step, kind, number) -> {
            int count = usual.countsOf(kind).getMax();
            boolean mayRepeat =
                    usual.background() != null || step.isEffect() || step.role().isReceipt();
            return !usual.isBackground(kind) && number <= (mayRepeat ? 2L * count + SPARE_STEPS : count);
        };
    }

    /** {@return the lower number of the two runs} */
    public long least(ToLongFunction<Baseline> number) {
        return Math.min(number.applyAsLong(first), number.applyAsLong(second));
    }

    /** {@return the two runs} */
    public Stream<Baseline> both() {
        return Stream.of(first, second);
    }

    /** {@return the kinds of faults that the test gives no chance, each with its reason} */
    public List<String> untriedKinds(Timing timing) {
        return Stream.of(
                        Stream.of("kills and pauses of the application, because " + second.withoutKills())
                                .filter(any -> !second.withoutKills().isEmpty()),
                        second.untriedLinks().stream().filter(first.untriedLinks()::contains),
                        timing.untriedKinds().stream())
                .flatMap(some -> some)
                .toList();
    }

    /** {@return the time of the slower test method} */
    public Duration longestTime() {
        return Collections.max(List.of(first.time(), second.time()));
    }
}
