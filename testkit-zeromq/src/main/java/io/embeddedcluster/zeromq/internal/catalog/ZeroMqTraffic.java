package io.embeddedcluster.zeromq.internal.catalog;

import io.embeddedcluster.internal.catalog.ClientCalls;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.SystemTraffic;
import io.embeddedcluster.zeromq.internal.wire.LinkNode;
import java.util.List;
import java.util.Set;

/** The moments of the clients of ZeroMQ. */
final class ZeroMqTraffic extends SystemTraffic {
    private volatile boolean isSilent;

    void setSilent(boolean isNowSilent) {
        isSilent = isNowSilent;
    }

    /** A handshake is a moment, but no progress. After a silence, messages still pass the link, but reach no socket until a socket connects again. */
    @Override
    public RequestRole role(String api) {
        if (api.equals(LinkNode.HANDSHAKE)) {
            isSilent = false;
            return RequestRole.CONFIRMS;
        }
        return isSilent ? RequestRole.NONE : api.equals(LinkNode.SEND) ? RequestRole.SENDS : RequestRole.DELIVERS;
    }

    @Override
    public List<String> libraryPackages() {
        return List.of("org.zeromq.", "zmq.");
    }

    @Override
    public ClientCalls clientCalls() {
        return new ClientCalls(List.of(), Set.of(), Set.of("org.zeromq.ZMQ$Socket.recv"));
    }
}
