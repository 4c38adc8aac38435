package io.embeddedcluster.rabbitmq.internal.channel;

import io.embeddedcluster.rabbitmq.internal.wire.AmqpException;
import io.embeddedcluster.rabbitmq.internal.wire.ServerMethod;

/** The connection of a channel: a socket, or a caller inside the node. Each step runs at most once, and after all earlier steps. */
public interface ChannelOwner {

    /** {@return the user of the connection} */
    Login login();

    /** {@return whether the client wants to hear of a consumer that the server has ended} */
    boolean wantsCancellations();

    /** {@return whether the client has read nearly all that it was sent} If not, the owner calls {@link Channel#onWritable} later. */
    boolean isWritable();

    /** Runs a step that no fault can select. */
    void inOrder(Runnable step);

    /** Runs the step that answers a request, unless a fault decides otherwise. */
    void answer(Request request, Runnable step);

    /** Runs the step that sends a delivery, unless a fault decides otherwise. */
    void push(String queue, Runnable step);

    /** Sends a method. Only a step calls this. */
    void write(int channel, ServerMethod method);

    /** The channel has finished a request, which no longer counts for the flow control of the connection. */
    void finished(Request request);

    /** The connection is about to have an exclusive queue. */
    void willOwnQueue();

    /** An error closes the whole connection. */
    void fail(AmqpException error, int methodCode);

    /** The number of a channel is free. */
    void ended(int channel);
}
