package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.history.RecordText;
import java.io.Serializable;
import java.util.List;
import java.util.stream.Stream;

/**
 * The data has one part of the work of a failed call, and lacks another part.
 *
 * @param call its name, as in {@link TestCalls.Call}
 */
public record HalfOfCall(String call, Part done, Part missing) implements Difference.Decisive {

    /**
     * One change that the whole call makes.
     *
     * @param value empty if the testkit does not know it
     * @param isExample whether each run has the value in another form, as with a generated id
     * @param isAdded false if the call removes the value
     */
    public record Part(Place place, String value, boolean isExample, boolean isAdded) implements Serializable {
        private String shownValue() {
            return value.isEmpty()
                    ? "a value of this call"
                    : (isExample ? "a value like " : "") + RecordText.quoted(value);
        }

        private String signature() {
            return (isAdded ? "+" : "-") + place;
        }
    }

    @Override
    public Difference.Harm harm() {
        return Difference.Harm.HALF_DONE;
    }

    @Override
    public List<String> values() {
        return Stream.of(done.value(), missing.value())
                .filter(value -> !value.isEmpty())
                .toList();
    }

    /** Each fault gives the call another error, and each call has other values. */
    @Override
    public String signature() {
        return String.join("|", call, done.signature(), missing.signature());
    }

    @Override
    public String words() {
        String first = done.place() + (done.isAdded() ? " has " : " no longer has ") + done.shownValue();
        String second = (missing.place().equals(done.place()) ? "" : missing.place() + " ")
                + (missing.isAdded() ? "lacks " : "still has ")
                + missing.shownValue();
        return call + " has failed. " + Character.toUpperCase(first.charAt(0)) + first.substring(1) + ", but " + second;
    }
}
