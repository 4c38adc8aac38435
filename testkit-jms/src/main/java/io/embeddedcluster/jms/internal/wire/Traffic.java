package io.embeddedcluster.jms.internal.wire;

import io.embeddedcluster.internal.history.PlainRecording;

/** Learns what has passed one {@link RelayedConnection}. Threading: the event loop of the node. */
public interface Traffic {

    /** {@return the history into which the relay writes requests and deliveries} */
    PlainRecording operations();

    /** The broker has accepted the connection, and knows the client under this {@code host:port}. */
    void opened(String addressAtBroker);

    /** The client has given itself a name. */
    void named(String clientId);

    /** The broker is about to get a message. */
    void sent(Send send);

    /** The relay cannot read the protocol, and reports nothing more about this connection. */
    void unreadable();
}
