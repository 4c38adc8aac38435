package io.embeddedcluster.internal.kafka.server;

import io.embeddedcluster.internal.kafka.wire.RequestFrame;

/**
 * The client or broker that sent a request.
 *
 * <p>The {@link Request#login} of the connection knows the user, and {@link Request#rights} knows what the user may do.
 *
 * @param clientId the client id from the request; empty if it has none
 * @param peer the other end of the connection, such as {@code client 127.0.0.1:40112}
 * @param isInternal whether the sender is a broker of this cluster
 * @param software the client library
 */
public record RequestContext(String clientId, String peer, boolean isInternal, ClientSoftware software) {

    static RequestContext of(RequestFrame frame, KafkaConnection connection) {
        String clientId = frame.header().clientId();
        return new RequestContext(
                clientId == null ? "" : clientId, connection.peer(), connection.isInternal(), connection.software());
    }

    /** {@return the port of the sender} */
    public String clientPort() {
        return peer.substring(peer.lastIndexOf(':') + 1);
    }

    /** {@return the sender's address as Kafka shows it to administrators: {@code /127.0.0.1}} */
    public String clientHost() {
        int port = peer.lastIndexOf(':');
        return "/" + peer.substring(peer.indexOf(' ') + 1, port < 0 ? peer.length() : port);
    }
}
