package io.embeddedcluster.jms.internal.wire;

/** The steps that the clients of all protocols have. A client has one connection and one session, and sends persistent messages. */
interface Client extends AutoCloseable {

    /** Returns when the broker has confirmed the message, or in a transaction at once. */
    void send(Destination target, String text) throws Exception;

    void subscribe(Destination source) throws Exception;

    /** Waits for the next message, and acknowledges it. */
    String receive() throws Exception;

    void commit() throws Exception;

    void rollback() throws Exception;

    /** Also works if the connection is broken. */
    @Override
    void close();
}
