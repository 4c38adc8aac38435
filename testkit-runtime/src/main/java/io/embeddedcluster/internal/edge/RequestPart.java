package io.embeddedcluster.internal.edge;

import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/**
 * A piece of a request that the server can refuse while it serves the other pieces, such as the records for one partition.
 *
 * @param subjects what the piece is about, such as a topic and its partition
 */
public record RequestPart(Set<RequestSubject> subjects) {

    public RequestPart {
        subjects = Collections.unmodifiableSet(new TreeSet<>(subjects));
    }

    /** {@return whether this part is about all that the other part is about, as a partition lies within its topic} */
    public boolean isWithin(RequestPart other) {
        return subjects.containsAll(other.subjects);
    }
}
