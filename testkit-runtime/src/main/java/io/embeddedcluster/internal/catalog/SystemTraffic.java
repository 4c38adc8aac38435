package io.embeddedcluster.internal.catalog;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestSubject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The meaning of the requests of one system, and the habits of its usual client libraries. This class suits an unknown protocol. Threading: any thread. */
public class SystemTraffic {

    /** Describes an unknown protocol. */
    public SystemTraffic() {}

    /** {@return what a request does} */
    public RequestRole role(String api) {
        return RequestRole.WRITES;
    }

    /** {@return whether a request without a role prepares the work of a client, as a join or a declaration does} */
    public boolean startsClient(String api) {
        return false;
    }

    /** {@return whether a request manages the servers} Tests and libraries make such requests too, and only the application's requests have their role. */
    public boolean isAdministration(String api) {
        return false;
    }

    /** {@return the beginnings of the names of all classes that pass the error of a fault on to their caller} */
    public List<String> libraryPackages() {
        return List.of();
    }

    /** {@return the methods of the usual clients that show whose call a request is} */
    public ClientCalls clientCalls() {
        return new ClientCalls(List.of(), Set.of(), Set.of());
    }

    /** {@return the methods of the testkit with which a test reads the data of this system} Each takes a name or a query. */
    public Set<String> readingHandles() {
        return Set.of();
    }

    /** {@return the beginnings of the names of the classes that only a consumer runs, if it has connections of its own} */
    public List<String> consumerPackages() {
        return List.of();
    }

    /** {@return the name of the thread from which the usual client sends this request, if the name has the id of the client} */
    public Optional<String> sendingThread(EdgeRequest request) {
        return Optional.empty();
    }

    /** {@return whether a message to this subject can end up in the topic or queue with this name} */
    public final boolean mayLeadTo(RequestSubject target, String queue) {
        return isRouted(target) || target.name().equals(queue);
    }

    /** {@return whether a message to this subject can end up in any topic or queue, and not only in the one with its name} */
    public boolean isRouted(RequestSubject target) {
        return false;
    }

    /** {@return whether the answer to a request shows that an application without effects makes progress} */
    public boolean showsProgress(String api) {
        return role(api) != RequestRole.CONFIRMS && role(api) != RequestRole.READS;
    }

    /** {@return whether a write counts only after a commit, so that its repetition doubles nothing} */
    public boolean awaitsCommit(EdgeRequest request) {
        return false;
    }

    /** {@return whether a request replaces or deletes the whole value of its subject} */
    public boolean replacesValue(EdgeRequest request) {
        return false;
    }

    /** {@return how long the usual clients wait before they connect again} */
    public Duration reconnectPause() {
        return Duration.ZERO;
    }

    /** {@return how long after its last use a usual pool hands out a connection without a check} */
    public Duration uncheckedTimeInPools() {
        return Duration.ZERO;
    }

    /** {@return whether several threads write to one blocking socket, so that a request that waits at its server would hold up the other threads} */
    public boolean sharesBlockingSockets() {
        return false;
    }

    /** {@return whether each client waits for its answer, so that the stack of the test shows the test's own calls} */
    public boolean hasBlockingCalls() {
        return false;
    }

    /** {@return the name of the method with which a client makes a request, in any case of letters} */
    public String clientMethod(String api) {
        return api.replace("_", "");
    }
}
