package io.embeddedcluster.internal.explore.plan.agenda;

import io.embeddedcluster.internal.explore.plan.Case;
import java.util.List;

/** The faults that look alike to an application, although the servers do different things. */
final class Families {

    /** The first member names its family. */
    private static final List<List<String>> ALL = List.of(
            // The server has served the request, and the connection ends without an answer.
            List.of("lose-answer", "close-after", "restart-server"),
            // The connection ends, and the server has not served the request.
            List.of("lose-request", "lose-request-late", "restart-server-before", "short-outage"),
            // No retry of the client gets through.
            List.of(
                    "long-outage",
                    "very-long-outage",
                    "restart-server-late",
                    "lose-leader-for-long",
                    "outage-of-client"),
            List.of("kill-instance-before", "kill-instance-unnoticed"),
            List.of("add-instance", "add-instances"),
            List.of("restart-instances", "restart-instance"));

    private Families() {}

    /** {@return a text that is equal for the faults of one family at each call of one moment} */
    static String atMoment(Case planned) {
        String faults = planned.faults();
        return ALL.stream()
                        .filter(family -> family.contains(faults))
                        .map(List::getFirst)
                        .findFirst()
                        .orElse(faults) + " " + planned.moment();
    }
}
