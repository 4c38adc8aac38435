package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.internal.moment.Occurrence;
import java.io.Serializable;
import java.util.List;

/**
 * One change that a whole call makes.
 *
 * @param value empty if the testkit does not know it
 * @param isExample whether each run has the value in another form, as with a generated id
 * @param isAdded false if the call removes the value
 */
public record PartOfWork(Place place, String value, boolean isExample, boolean isAdded) implements Serializable {

    /** {@return the words that follow the place, if it has this change} */
    String asDone() {
        return (isAdded ? "has " : "no longer has ") + shownValue();
    }

    /** {@return the same, if it lacks this change} */
    String asMissing() {
        return (isAdded ? "lacks " : "still has ") + shownValue();
    }

    private String shownValue() {
        return value.isEmpty() ? "a value of this call" : (isExample ? "a value like " : "") + RecordText.quoted(value);
    }

    List<String> values() {
        return value.isEmpty() ? List.of() : List.of(value);
    }

    /** Each fault gives the call another error, and each call has other values. */
    String signature() {
        return (isAdded ? "+" : "-") + Occurrence.general(place.toString());
    }
}
