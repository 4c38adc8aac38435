package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.source.CallLine;
import io.embeddedcluster.internal.source.Caller;
import java.util.List;
import java.util.Optional;

/** Says whose call a request is. An exploration has such a source, and a plain test while a fault needs the agent. Threading: any thread. */
public interface CallerSource {
    /** The source of a plain test, which knows nothing. */
    CallerSource NONE = new CallerSource() {};

    /** Watches the clients of one more member of the world. */
    default void watch(ClusterParts member) {}

    /** {@return the caller} Ask once for each side of a request. */
    default Caller of(Occurrence call) {
        return Caller.UNKNOWN;
    }

    /** {@return the {@link Occurrence#methods}} Ask once for each side of a request. Without a node, the calling thread must ask. */
    default List<String> methodsOf(Occurrence call) {
        return List.of();
    }

    /** {@return whether the last call of the administrator with this client id has come from the test or from a library} */
    default boolean isForeignAdministrator(String clientId) {
        return false;
    }

    /** {@return the line of the application that is nearest to a request} */
    default Optional<CallLine> lineOf(EdgeRequest request) {
        return Optional.empty();
    }

    /** {@return the threads behind the calls; empty without the agent} */
    default Optional<CallingThreads> threads() {
        return Optional.empty();
    }

    /** {@return whether a message of the test is known to be on its way} */
    default boolean hasOpenSendOfTest() {
        return false;
    }
}
