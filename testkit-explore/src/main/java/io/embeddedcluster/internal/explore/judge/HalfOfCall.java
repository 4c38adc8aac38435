package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.explore.record.TestCalls;
import java.util.List;
import java.util.stream.Stream;

/**
 * The data has one part of the work of a failed call, and lacks another part.
 *
 * @param call its name, as in {@link TestCalls.Call}
 */
public record HalfOfCall(String call, PartOfWork done, PartOfWork missing) implements Difference.Decisive {

    @Override
    public Difference.Harm harm() {
        return Difference.Harm.HALF_DONE;
    }

    @Override
    public List<String> values() {
        return Stream.concat(done.values().stream(), missing.values().stream()).toList();
    }

    @Override
    public String signature() {
        return String.join("|", call, done.signature(), missing.signature());
    }

    @Override
    public String words() {
        return call + " has failed. " + Words.capitalized(done.place().toString()) + " " + done.asDone() + ", but "
                + (missing.place().equals(done.place()) ? "" : missing.place() + " ") + missing.asMissing();
    }
}
