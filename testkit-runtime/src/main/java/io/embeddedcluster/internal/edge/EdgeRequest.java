package io.embeddedcluster.internal.edge;

import java.util.Collections;
import java.util.List;
import java.util.Set;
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
 * @param member the id with which the sender belongs to a group, or an empty string
 * @param isInVain whether the response is known already, and has nothing that the client has asked for, such as a fetch without records
 * @param isUnprepared whether the server has done nothing, because it lacks what a client must prepare, such as a script, a group or a valid offset
 * @param stepCount one, but a commit counts once for each write that it stores, because the same work can fill any number of transactions.
 *     A transaction that only calls functions counts once, because the link does not see their writes
 * @param parts the smallest pieces that the server can refuse one by one; empty if the protocol has no such pieces
 */
public record EdgeRequest(
        String api,
        String peer,
        String clientId,
        long session,
        SortedSet<RequestSubject> subjects,
        boolean isFromNode,
        String member,
        boolean isInVain,
        boolean isUnprepared,
        int stepCount,
        List<RequestPart> parts) {

    /** Stands for the name of the request if the server sends a message without a request. The peer is then the receiver. */
    public static final String MESSAGE = "MESSAGE";

    public EdgeRequest {
        subjects = Collections.unmodifiableSortedSet(new TreeSet<>(subjects));
        parts = List.copyOf(parts);
    }

    /** Makes the request of a client that belongs to no group. */
    public EdgeRequest(
            String api,
            String peer,
            String clientId,
            long session,
            SortedSet<RequestSubject> subjects,
            boolean isFromNode) {
        this(api, peer, clientId, session, subjects, isFromNode, "", false);
    }

    /** Makes a request that the server executes. */
    public EdgeRequest(
            String api,
            String peer,
            String clientId,
            long session,
            SortedSet<RequestSubject> subjects,
            boolean isFromNode,
            String member,
            boolean isInVain) {
        this(api, peer, clientId, session, subjects, isFromNode, member, isInVain, false, 1, List.of());
    }

    /** {@return this request with a response that asks for the request in full} */
    public EdgeRequest unprepared() {
        return new EdgeRequest(
                api, peer, clientId, session, subjects, isFromNode, member, isInVain, true, stepCount, parts);
    }

    /** {@return this request with another {@link #stepCount}} */
    public EdgeRequest countedAs(int steps) {
        return new EdgeRequest(
                api, peer, clientId, session, subjects, isFromNode, member, isInVain, isUnprepared, steps, parts);
    }

    /** {@return this request with only one subject} */
    public EdgeRequest about(RequestSubject subject) {
        return new EdgeRequest(
                api,
                peer,
                clientId,
                session,
                new TreeSet<>(List.of(subject)),
                isFromNode,
                member,
                isInVain,
                isUnprepared,
                stepCount,
                parts);
    }

    /** {@return this request with these {@link #parts}} */
    public EdgeRequest madeOf(List<RequestPart> pieces) {
        return with(subjects, pieces);
    }

    /** {@return whether a part of this request lies within this part} */
    public boolean has(RequestPart named) {
        return parts.stream().anyMatch(part -> part.isWithin(named));
    }

    /** {@return the rest of this request, without the subjects that only the refused parts have} */
    EdgeRequest without(RequestPart refused) {
        List<RequestPart> rest =
                parts.stream().filter(part -> !part.isWithin(refused)).toList();
        Set<RequestSubject> gone = new TreeSet<>();
        parts.forEach(part -> gone.addAll(part.subjects()));
        rest.forEach(part -> gone.removeAll(part.subjects()));
        SortedSet<RequestSubject> left = new TreeSet<>(subjects);
        left.removeAll(gone);
        return with(left, rest);
    }

    private EdgeRequest with(SortedSet<RequestSubject> about, List<RequestPart> pieces) {
        return new EdgeRequest(
                api, peer, clientId, session, about, isFromNode, member, isInVain, isUnprepared, stepCount, pieces);
    }

    /** {@return this request with a response that is empty} */
    public EdgeRequest inVain() {
        return new EdgeRequest(api, peer, clientId, session, subjects, isFromNode, member, true);
    }

    /** {@return the names of the subjects of one kind} */
    public List<String> named(String kind) {
        return subjects.stream()
                .filter(subject -> subject.kind().equals(kind))
                .map(RequestSubject::name)
                .toList();
    }
}
