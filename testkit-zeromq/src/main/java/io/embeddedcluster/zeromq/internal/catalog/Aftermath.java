package io.embeddedcluster.zeromq.internal.catalog;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.zeromq.internal.wire.ConnectionView;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The state of a connection after a fault.
 *
 * @param request at which the fault has come
 * @param later the newer connections of sockets with the same type and identity
 */
record Aftermath(String faultType, EdgeRequest request, ConnectionView hit, List<ConnectionView> later) {

    /** {@return the aftermath; empty if the sockets of the connection have not named their types} */
    static Optional<Aftermath> of(String faultType, EdgeRequest request, List<ConnectionView> all) {
        return all.stream()
                .filter(each -> each.peer().equals(request.peer()))
                .findFirst()
                // A socket can give up a slow handshake before it has named its type.
                .or(() -> all.stream()
                        .filter(each -> faultType.equals(SocketFaultTypes.SLOW_HANDSHAKE))
                        .findFirst())
                .filter(hit -> !hit.connectingType().isEmpty())
                .map(hit -> new Aftermath(
                        faultType,
                        request,
                        hit,
                        all.stream()
                                .skip(all.indexOf(hit) + 1L)
                                .filter(each -> each.connectingType().equals(hit.connectingType())
                                        && each.identity().equals(hit.identity()))
                                .toList()));
    }

    /** {@return what the link has seen, and the rule of ZeroMQ that can explain it} */
    String story() {
        return switch (faultType) {
            case SocketFaultTypes.SLOW_HANDSHAKE -> slowHandshake();
            case SocketFaultTypes.STALL_READER -> stall();
            default -> lostConnection();
        };
    }

    private String slowHandshake() {
        return Stream.of(hit.bindingType(), hit.connectingType())
                .filter(SocketFaultTypes.DROPPING_TYPES::contains)
                .findFirst()
                .map(type -> "the " + type + " socket silently drops its messages until "
                        + (type.equals("ROUTER") ? "it knows their receiver" : "it has the subscription"))
                .orElse("no message could pass for three seconds");
    }

    private String stall() {
        return "the messages of the " + sender() + " socket had to wait"
                + (SocketFaultTypes.DROPPING_TYPES.contains(sender())
                        ? ", and by default this socket silently drops the messages above its high-water mark"
                        : "");
    }

    private String lostConnection() {
        String connector = "the " + hit.connectingType() + " socket";
        if (later.isEmpty()
                && Set.of(SocketFaultTypes.SILENCE, SocketFaultTypes.RESET_BINDER)
                        .contains(faultType)) {
            return connector
                    + " has not connected again; a socket that only waits needs heartbeats or a timeout to notice that its connection has gone";
        }
        if (isIgnored()) {
            return connector + " connected again with the identity \"" + hit.identity()
                    + "\", but got no answer to its messages; without ROUTER_HANDOVER, a ROUTER socket ignores a connection whose identity it still knows";
        }
        if (hit.connectingType().equals("REQ") && later.stream().allMatch(each -> each.sentCount() == 0)) {
            return connector
                    + " got no reply, and did not ask again; ZeroMQ does not repeat a request whose connection is lost, so the application needs a timeout";
        }
        return "ZeroMQ does not send again what a lost connection has carried, and the " + sender()
                + " socket cannot know which of its messages have arrived";
    }

    private boolean isIgnored() {
        return Set.of(SocketFaultTypes.SILENCE, SocketFaultTypes.RESET_CONNECTOR)
                        .contains(faultType)
                && hit.bindingType().equals("ROUTER")
                && !hit.identity().isEmpty()
                && later.stream().anyMatch(each -> each.sentCount() > 0)
                && later.stream().allMatch(each -> each.receivedCount() == 0);
    }

    private String sender() {
        return request.api().equals(EdgeRequest.MESSAGE) ? hit.bindingType() : hit.connectingType();
    }
}
