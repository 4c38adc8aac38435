package io.embeddedcluster.fault;

import java.util.List;

/** Records the selected requests until it is closed. Threading: any thread. */
public interface RequestLog extends Fault {

    /**
     * Returns the requests so far, in the order in which they arrived.
     *
     * @throws IllegalStateException if there are more than 100,000
     */
    List<SeenRequest> requests();
}
