package io.embeddedcluster.internal.catalog;

import io.embeddedcluster.internal.edge.EdgeRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Gives the record of a run the data and the knowledge of the servers. Threading: any thread but an event loop. */
public interface ServerData {

    /** {@return the counts of each topic and queue of the application; empty if only the requests are known} */
    default Map<Place, MessageCounts> messageCounts() {
        return Map.of();
    }

    /**
     * Returns the lasting data of the application: for each place, its values in any order. The map is empty if the
     * engine cannot look inside. The call changes nothing, never throws, and has a deadline for each wait.
     *
     * @return empty if the data cannot be read now, or has more places than {@link StoredValues} takes
     */
    default Optional<Map<Place, List<String>>> values() {
        return Optional.of(Map.of());
    }

    /** {@return a test for the requests of the sender, for each lost message that its sender had not asked the servers to keep} */
    default List<Predicate<EdgeRequest>> sendersOfUnsafeLosses() {
        return List.of();
    }

    /** {@return how many messages the servers have given up after timers that are much shorter than in production} */
    default long givenUpCount() {
        return 0;
    }

    /** {@return for each topic in which the messages of one key lie in several queues, a part of a sentence that says so} */
    default Map<String, String> scatteredKeys() {
        return Map.of();
    }

    /** {@return what the servers know about the reasons why an application has left work undone or has two leaders, each as a part of a sentence} */
    default List<String> factsForCauses() {
        return List.of();
    }
}
