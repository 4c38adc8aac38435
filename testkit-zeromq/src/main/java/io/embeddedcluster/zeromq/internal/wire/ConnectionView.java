package io.embeddedcluster.zeromq.internal.wire;

/**
 * One connection whose sockets have both named their types, or that the link cannot read. Then the types can be empty.
 *
 * @param peer the side that connects, as the edge names it
 * @param identity of the socket that connects; empty if it has none
 * @param sentCount the messages of the side that connects that have reached the link
 * @param receivedCount the messages of the side that binds that have reached the link
 */
public record ConnectionView(
        String peer,
        String connectingType,
        String bindingType,
        String identity,
        long sentCount,
        long receivedCount,
        boolean isOpen) {}
