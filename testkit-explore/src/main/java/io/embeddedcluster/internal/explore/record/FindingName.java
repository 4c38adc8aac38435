package io.embeddedcluster.internal.explore.record;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.internal.moment.Occurrence;
import java.io.Serializable;
import java.util.List;
import java.util.Set;

/**
 * Names the findings of one kind about one subject. Each run gives them the same name.
 *
 * @param kind a {@link Finding#name}, or a constant of this class
 * @param subject empty if the finding is about the whole run
 */
public record FindingName(String kind, String subject) implements Serializable {

    /** A client has replaced a value that another client had written since its read. */
    public static final String STALE_WRITE = "stale-write";

    /** The messages of one key lie in several queues. */
    public static final String SCATTERED_KEY = "scattered-key";

    /** An instance has had an effect after another instance had taken over. */
    public static final String ZOMBIE = "zombie";

    /** A kind of delivery has come more often than without faults. */
    public static final String REPEATED_DELIVERY = "repeated-delivery";

    /** A write whose answer was lost has come more often than without faults. */
    public static final String REPEATED_WRITE = "repeated-write";

    private static final Set<String> LOSSES = Set.of("lost-write", "lost-message", "lost-delivery", "lost-commit");

    static FindingName of(String kind, String subject) {
        return new FindingName(kind, Occurrence.general(subject));
    }

    /** {@return the name of a finding about the whole run} */
    public static FindingName of(String kind) {
        return new FindingName(kind, "");
    }

    boolean isLoss() {
        return LOSSES.contains(kind);
    }

    @Override
    public String toString() {
        return subject.isEmpty() ? kind : kind + " " + subject;
    }

    /** {@return whether a message has come to a consumer again} */
    public boolean isOfSecondDelivery() {
        return List.of(REPEATED_DELIVERY, "redelivered-message", "redelivered-records")
                .contains(kind);
    }
}
