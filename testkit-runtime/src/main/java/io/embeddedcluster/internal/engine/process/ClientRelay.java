package io.embeddedcluster.internal.engine.process;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import java.util.function.Function;

/** Reads the protocol of the clients of one node, and passes their requests on to a real server. Threading: the event loop of the node. */
@FunctionalInterface
public interface ClientRelay {
    /**
     * Returns the handler of a client.
     *
     * @param connect opens the stream to the server
     */
    StreamHandler join(Stream client, Function<StreamHandler, Stream> connect);

    /** {@return a relay that passes the requests of each peer on one by one} */
    static ClientRelay of(Host host, Function<String, Conversation> ofPeer) {
        return (client, connect) -> new RelayedClient(host, ofPeer.apply(client.peer()), client, connect);
    }
}
