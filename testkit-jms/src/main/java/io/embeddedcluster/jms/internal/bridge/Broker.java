package io.embeddedcluster.jms.internal.bridge;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One run of a real broker, from its start to its stop. An adapter implements it inside the class loader of the library, and has a public
 * constructor that takes a {@link BrokerSpec}, the {@code Path} of the data folder and a {@link BrokerListener}.
 *
 * <p>Threading: one thread, whose context class loader is the library's, calls all methods but {@link #freeze}. They may block.
 */
public interface Broker {

    /** Starts the library on the data in the folder. It may return before the broker {@linkplain BrokerListener#activated serves}. */
    void start() throws Exception;

    /** {@return the queues and the subscriptions of topics, without the broker's own} */
    Map<QueueName, QueueCounts> queues() throws Exception;

    /** {@return the messages that no consumer has finished, oldest first; empty if there is no such queue} It throws if their {@link Bodies} do not fit. */
    List<StoredMessage> messages(QueueName queue) throws Exception;

    /** {@return the ids of the {@link #messages}} It needs no heap for their bodies. */
    Set<String> ids(QueueName queue) throws Exception;

    /**
     * Tells the broker that it is killed. Its connections close next, and then its folder is copied. A killed process could not react to
     * this, so the broker must not store a reaction, such as a higher delivery count, before {@link #stop}. Any thread may call this
     * method, and it does not block.
     */
    void freeze();

    /** Runs the copy of the folder of a frozen broker, at a time when the broker has reported all that it has stored. */
    void hold(Runnable copy) throws Exception;

    /** Stops the library in order, and closes its files and ports. It also follows a start that has failed. */
    void stop() throws Exception;

    /** Ends the threads that the brokers of the library share. It follows the stop of the last broker; a later start must still work. */
    void releaseSharedThreads() throws Exception;
}
