package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.internal.explore.judge.Evidence;
import io.embeddedcluster.internal.explore.judge.FindKind;
import io.embeddedcluster.internal.explore.plan.count.LaterMoments;
import io.embeddedcluster.internal.explore.record.RunRecord;
import io.embeddedcluster.internal.moment.Hit;
import io.embeddedcluster.internal.source.CallLine;
import java.io.Serializable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The evidence of a run with faults, and what the search needs beside it.
 *
 * @param record null unless the order asks for it, because it can be large
 * @param hits the faults that have come
 * @param kindOfData the kind of the find that the data alone shows
 * @param kind of the find, if the run shows a bug. A user can accept each of the two kinds
 * @param signature equal for two failures that show one bug; empty if the test has passed
 * @param line of the application at the last fault; null if it is not known
 * @param warning a line of the application's log after the first fault; null if the run has seen no such line
 * @param notes the dead threads and the differences, each as a part of a sentence
 * @param time of the test on the clock of its JVM, without the time that its waits have not counted, unless the fault is long
 * @param longestHold for which the thread of the test has stood still
 * @param delayOfInput for which the last send of the test has waited for the fault; zero without late input
 * @param isInKeptContext whether the run has used the application context of an earlier run
 * @param secondFaults the faults that a further case can add
 */
public record RunReport(
        @Nullable RunRecord record,
        Evidence evidence,
        List<Hit> hits,
        FindKind kindOfData,
        FindKind kind,
        String signature,
        @Nullable CallLine line,
        @Nullable String warning,
        List<String> notes,
        Duration time,
        Duration longestHold,
        Duration delayOfInput,
        boolean isInKeptContext,
        List<LaterMoments.SecondFault> secondFaults)
        implements Serializable {

    /** {@return whether the testkit has held the test after a fault} */
    public boolean wasHeld() {
        return !longestHold.isZero();
    }

    /** {@return the line of the application whose own call has met the last fault} */
    public Optional<String> lineAtFault() {
        return Optional.ofNullable(line)
                .filter(known -> known.relation() == CallLine.Relation.AT_FAULT)
                .map(CallLine::place);
    }

    /** {@return texts of which two failures share one if they show one bug} Different faults can lead one line of the application to the same harm. */
    public List<String> signatures() {
        return line == null ? List.of(signature) : List.of(signature, kind + " " + line.place());
    }
}
