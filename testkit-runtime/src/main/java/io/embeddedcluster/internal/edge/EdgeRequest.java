package io.embeddedcluster.internal.edge;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The properties of a request on which rules can decide.
 *
 * @param api the name of the request in the client's protocol, such as {@code PRODUCE} or {@code CREATE}
 * @param peer the sender, such as {@code client 127.0.0.1:40112}
 * @param clientId the name that the client gives itself, or an empty string
 * @param session the id of the client's session, or 0
 * @param subjects what the request is about
 * @param isFromNode whether the sender is a node of the cluster, and not a client
 */
public record EdgeRequest(
        String api,
        String peer,
        String clientId,
        long session,
        SortedSet<RequestSubject> subjects,
        boolean isFromNode) {

    /** Stands for the name of the request if the server sends a message without a request. The peer is then the receiver. */
    public static final String MESSAGE = "MESSAGE";

    public EdgeRequest {
        subjects = Collections.unmodifiableSortedSet(new TreeSet<>(subjects));
    }
}
