package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.catalog.StepName;
import io.embeddedcluster.internal.explore.record.TestReads;
import io.embeddedcluster.internal.moment.Hit;
import java.util.List;
import java.util.Optional;

/** Only a read has failed, and the application has written another value to the place of this read. So it has lost the value that was there. */
public record Overwrite(StepName read, Difference.OtherValue value) implements Difference.Decisive {

    // Reference exploration#a-fallback: The application must not store a default value in the same place that it has
    // failed to read. For example, it must not assume an empty cart after a failed read, and then save this cart. Such
    // a write destroys the stored data, so the testkit reports the bug `LOST`.
    static Optional<Overwrite> of(FailedTest failed) {
        List<Hit> hits = failed.run().hits();
        return hits.stream()
                .filter(_ -> hits.stream().allMatch(Hit::failsRead))
                .flatMap(hit -> hit.call().steps().stream())
                .flatMap(read -> failed.askedDifferences().stream()
                        .filter(Difference.OtherValue.class::isInstance)
                        .map(Difference.OtherValue.class::cast)
                        .filter(value -> TestReads.isSame(read.target(), value.place()))
                        .map(value -> new Overwrite(read, value)))
                .findFirst();
    }

    @Override
    public Difference.Harm harm() {
        return Difference.Harm.SILENT_LOSS;
    }

    @Override
    public List<String> values() {
        return value.values();
    }

    @Override
    public String signature() {
        return harm() + "|" + read;
    }

    @Override
    public String words() {
        return "each call has returned as usual, but " + value.words();
    }
}
