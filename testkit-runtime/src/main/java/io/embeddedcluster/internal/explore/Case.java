package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.moment.ArmedFault;
import java.io.Serializable;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The faults of one run.
 *
 * @param position which occurrence of the moment gets the first fault: {@code middle}, {@code first} or {@code last}
 * @param aims one fault, or two faults at the same moment
 */
record Case(String position, List<ArmedFault.Aim> aims) implements Serializable {

    String moment() {
        return aims.get(0).moment();
    }

    String faults() {
        return faults(aims);
    }

    static String faults(List<ArmedFault.Aim> aims) {
        return aims.stream().map(ArmedFault.Aim::fault).collect(Collectors.joining(" then "));
    }

    /** {@return a name that does not depend on how often the moment has come} */
    String name() {
        return faults() + " at the " + position + " " + moment();
    }
}
