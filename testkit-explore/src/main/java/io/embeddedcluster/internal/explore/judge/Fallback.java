package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.catalog.StepName;
import io.embeddedcluster.internal.catalog.WorkKind;
import io.embeddedcluster.internal.explore.record.State;
import io.embeddedcluster.internal.moment.Hit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Only a read has failed, and the application has gone on with another value.
 *
 * @param value empty if only the answer to the test differs
 */
public record Fallback(StepName read, Difference.@Nullable OtherValue value) implements Difference.Decisive {

    // Reference exploration#a-fallback: If a read fails, your application may go on with a default value. For example,
    // it charges a flat rate if it cannot read the shipping rates. The test may then fail, because it expects the usual
    // value. The testkit still counts the run as passed, and prints a [note](../explore-results.md#read-the-summary),
    // provided that the application has made all its usual writes.
    /** @param hasOtherAnswer whether a call that has met the fault has given another answer than without faults, and no error */
    static Optional<Fallback> of(FailedTest failed, boolean hasOtherAnswer) {
        List<Hit> hits = failed.run().hits();
        List<Difference> differences = failed.askedDifferences();
        boolean hasDoneAllWrites = failed.askedWorkLeft().stream().noneMatch(work -> isWrite(failed, work))
                && differences.stream()
                        .allMatch(each ->
                                each instanceof Difference.OtherValue other && hasUsualCount(failed, other.place()));
        if (hits.isEmpty()
                || !hits.stream().allMatch(Hit::failsRead)
                || !hasDoneAllWrites
                || Overwrite.of(failed).isPresent()
                || !failed.findings().isEmpty()
                || failed.reordering().isPresent()
                || (differences.isEmpty() && !hasOtherAnswer)) {
            return Optional.empty();
        }
        return Optional.of(new Fallback(
                hits.getFirst().call().steps().getFirst(),
                differences.isEmpty() ? null : (Difference.OtherValue) differences.getFirst()));
    }

    private static boolean isWrite(FailedTest failed, WorkKind work) {
        return Objects.requireNonNull(failed.run().failure()).steps().kinds().stream()
                .noneMatch(kind -> kind.name().equals(work) && !kind.role().isWrite());
    }

    /** Another value hides the further losses of its place. */
    private static boolean hasUsualCount(FailedTest failed, Place place) {
        ToLongFunction<State> count =
                state -> state.places().getOrDefault(place, State.Contents.NONE).count();
        return count.applyAsLong(failed.run().state())
                == count.applyAsLong(failed.askedStates().getFirst());
    }

    @Override
    public Difference.Harm harm() {
        return Difference.Harm.FALLBACK;
    }

    @Override
    public String signature() {
        return harm() + "|" + read;
    }

    @Override
    public String words() {
        return "the test fails, because the application has gone on without " + read
                + (value == null ? ", and has given another answer" : ": " + value.words());
    }
}
