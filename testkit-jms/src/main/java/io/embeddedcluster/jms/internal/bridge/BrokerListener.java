package io.embeddedcluster.jms.internal.bridge;

import java.util.List;

/** Receives what happens in one run of a broker. Threading: any thread of the broker; a method must not block. */
public interface BrokerListener {

    /** The broker serves clients at this port of 127.0.0.1. */
    void activated(int port);

    /** The broker runs, but serves no clients: it waits for the lock or the store, or it copies its partner. */
    void waiting(boolean canTakeOver);

    /** The broker has failed to start, or has ended without an order. */
    void failed(Throwable reason);

    /** A message has taken a step. The broker calls this before it answers the client, or sends the message to the client. */
    void step(MessageStep step);

    /** The broker is about to prepare an XA transaction. It reports these steps again if the transaction is committed. */
    void prepared(String xid, List<MessageStep> steps);

    /** {@return the steps to report at the commit of a transaction that the broker has found prepared at its start} */
    List<MessageStep> recovered(String xid);

    /** A queue or a subscription has ended, with all its messages. */
    void deleted(QueueName queue);
}
