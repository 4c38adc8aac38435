package io.embeddedcluster.internal.junit.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.junit.chaos.Shrinker.Conclusion;
import io.embeddedcluster.internal.junit.chaos.Shrinker.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The search for the smallest schedule, with a clock on which each run takes a second. */
class ShrinkerTest {

    private static final Duration RUN = Duration.ofSeconds(1);
    private static final Duration NO_HURRY = Duration.ofDays(1);
    private static final Candidate WHOLE =
            new Candidate(IntStream.rangeClosed(1, 12).boxed().toList(), 320);
    private static final List<Integer> CAUSE = List.of(3, 10);
    private static final int SEEDS = 500;

    private final List<Candidate> runs = new ArrayList<>();
    private long nowNanos;

    private Result shrink(Duration limit, Predicate<Candidate> fails) {
        Shrinker.Test test = (candidate, timeLeft) -> {
            runs.add(candidate);
            nowNanos += Math.min(RUN.toNanos(), timeLeft.toNanos());
            return fails.test(candidate);
        };
        return new Shrinker(test, () -> nowNanos, WHOLE, limit).shrink();
    }

    private static boolean hasCause(Candidate candidate) {
        return candidate.faults().containsAll(CAUSE) && candidate.everyMillis() >= 80;
    }

    @Test
    void onlyTheCauseRemains() {
        Result result = shrink(NO_HURRY, ShrinkerTest::hasCause);

        assertThat(result).isEqualTo(new Result(Conclusion.SMALLEST, new Candidate(CAUSE, 80), new Tally(10, 0)));
        assertThat(runs).hasSizeLessThan(45);
    }

    @Test
    void aFaultThatOnlyLongTimesNeedIsLeftOutAfterShortening() {
        Result result = shrink(
                NO_HURRY,
                candidate -> candidate.faults().contains(3)
                        && (candidate.faults().contains(10) || candidate.everyMillis() < 100));

        assertThat(result.candidate()).isEqualTo(new Candidate(List.of(3), 10));
    }

    @Test
    void aTestThatAlwaysFailsNeedsNoSearch() {
        Result result = shrink(NO_HURRY, candidate -> true);

        assertThat(result.conclusion()).isEqualTo(Conclusion.FAILS_WITHOUT_FAULTS);
        assertThat(result.tally()).isEqualTo(new Tally(10, 0));
        assertThat(runs).hasSize(10).allMatch(candidate -> candidate.faults().isEmpty());
    }

    @Test
    void aFailureThatDoesNotComeAgainIsNotShrunk() {
        assertThat(shrink(NO_HURRY, candidate -> false))
                .isEqualTo(new Result(Conclusion.TOO_RARE, WHOLE, new Tally(0, 9)));
    }

    @Test
    void aFailureInHalfOfTheRunsKeepsItsCause() {
        List<Result> results = withEachSeed((candidate, random) -> hasCause(candidate) && random.nextBoolean());

        assertThat(results).allMatch(result -> hasCause(result.candidate()));
        assertThat(results)
                .filteredOn(result -> result.candidate().faults().equals(CAUSE))
                .hasSizeGreaterThan(SEEDS * 9 / 10);
    }

    @Test
    void aTestThatIsFlakyByItselfIsSeldomBlamedOnAFault() {
        List<Result> results = withEachSeed((candidate, random) -> random.nextInt(10) < 4);

        assertThat(results)
                .filteredOn(result -> result.conclusion() == Conclusion.SMALLEST)
                .hasSizeLessThan(SEEDS / 50);
    }

    private interface FlakyTest {
        boolean fails(Candidate candidate, SplittableRandom random);
    }

    private List<Result> withEachSeed(FlakyTest test) {
        return IntStream.range(0, SEEDS)
                .mapToObj(SplittableRandom::new)
                .map(random -> shrink(NO_HURRY, candidate -> test.fails(candidate, random)))
                .toList();
    }

    @Test
    void aCandidateThatFailedOnlyByChanceIsGivenUp() {
        Candidate lucky = new Candidate(CAUSE, 40);

        Result result = shrink(
                NO_HURRY,
                candidate -> hasCause(candidate)
                        || (candidate.equals(lucky)
                                && runs.stream().filter(lucky::equals).count() <= 2));

        assertThat(runs).filteredOn(lucky::equals).hasSize(12);
        assertThat(result).isEqualTo(new Result(Conclusion.SMALLEST, new Candidate(CAUSE, 80), new Tally(10, 0)));
    }

    @Test
    void theSearchKeepsTimeForTenRuns() {
        Result result = shrink(Duration.ofSeconds(25), ShrinkerTest::hasCause);

        assertThat(result.conclusion()).isEqualTo(Conclusion.OUT_OF_TIME);
        assertThat(result.candidate().faults()).containsAll(CAUSE).hasSizeLessThan(12);
        assertThat(result.tally()).isEqualTo(new Tally(10, 0));
        assertThat(runs).hasSizeLessThanOrEqualTo(25);
    }

    @Test
    void aRunThatIsCutOffDoesNotCount() {
        assertThat(shrink(Duration.ofMillis(500), candidate -> true))
                .isEqualTo(new Result(Conclusion.OUT_OF_TIME, WHOLE, Tally.NONE));
    }
}
