package io.embeddedcluster.internal.source;

import java.io.Serializable;

/**
 * The line of the application that is nearest to a fault.
 *
 * @param place as in {@code Shipping.ship(Shipping.java:18)}
 */
public record CallLine(String place, Relation relation) implements Serializable {

    /** When the line has made its call. */
    public enum Relation {
        AT_FAULT,
        BEFORE_FAULT,
        AFTER_FAULT
    }

    /** {@return the words of a find} */
    public String sentence() {
        return place
                + switch (relation) {
                    case AT_FAULT -> " made the call that met the fault";
                    case BEFORE_FAULT -> " made the last known call before the fault";
                    case AFTER_FAULT -> " made the first known call after the fault";
                };
    }
}
