package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.explore.cause.UsualSteps;
import io.embeddedcluster.internal.explore.cause.UsualWays;
import io.embeddedcluster.internal.moment.MomentCounts;
import io.embeddedcluster.internal.moment.Occurrence;
import java.io.Serializable;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BiPredicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The two runs without faults from which an exploration plans. */
record Baselines(Baseline first, Baseline second) implements Serializable {

    List<MomentCounts.Moment> moments() {
        return first.counts().sharedWith(second.counts());
    }

    /** {@return the moments at which the application starts before the test method} Other requests of this time prepare the data of the test. */
    List<MomentCounts.Moment> momentsOfSetUp() {
        return first.countsOfSetUp() == null || second.countsOfSetUp() == null
                ? List.of()
                : first.countsOfSetUp().sharedWith(second.countsOfSetUp()).stream()
                        .filter(moment -> moment.role() == RequestRole.STARTS)
                        .toList();
    }

    /** {@return a test of the name of an occurrence} If the subjects of a request differ in each run, a new subject is usual too. */
    BiPredicate<String, Occurrence> usualMoments() {
        List<MomentCounts.Moment> shared = moments();
        return (name, occurrence) -> both().anyMatch(run -> run.counts().has(name))
                || shared.stream().anyMatch(moment -> occurrence.hasWideName(moment.name()));
    }

    UsualSteps usualSteps() {
        return first.steps().and(second.steps());
    }

    UsualWays usualWays() {
        return first.ways().and(second.ways());
    }

    /** A slow start of one run must not count. */
    Duration usualGap() {
        return Collections.min(List.of(first.longestGap(), second.longestGap()));
    }

    /** {@return the number, if both runs have the same number} */
    OptionalLong agreed(ToLongFunction<Baseline> number) {
        long ofFirst = number.applyAsLong(first);
        return ofFirst == number.applyAsLong(second) ? OptionalLong.of(ofFirst) : OptionalLong.empty();
    }

    long most(ToLongFunction<Baseline> number) {
        return Math.max(number.applyAsLong(first), number.applyAsLong(second));
    }

    long least(ToLongFunction<Baseline> number) {
        return Math.min(number.applyAsLong(first), number.applyAsLong(second));
    }

    Stream<Baseline> both() {
        return Stream.of(first, second);
    }

    boolean isBackground(String name) {
        return both().map(Baseline::background).anyMatch(names -> names != null && names.contains(name));
    }

    boolean knowsBackground() {
        return both().anyMatch(run -> run.background() != null);
    }

    /** {@return the kinds of faults that the test gives no chance, each with its reason} */
    List<String> untriedKinds(boolean skipsTime) {
        return Stream.of(
                        Stream.of("kills and pauses of the application, because " + second.withoutKills())
                                .filter(any -> !second.withoutKills().isEmpty()),
                        second.untriedLinks().stream().filter(first.untriedLinks()::contains),
                        Stream.of("long faults and faults at a start, because the cases run in real time")
                                .filter(any -> !skipsTime))
                .flatMap(some -> some)
                .toList();
    }

    Duration longestTime() {
        return Collections.max(List.of(first.time(), second.time()));
    }
}
