package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.edge.EdgeRequest;
import java.util.Set;
import java.util.function.Consumer;

/** The threads of the application that call a client. Only the agent knows them. Threading: any thread. */
public interface CallingThreads {

    /** The place at which the thread of a write can stand still, so that no timeout of its client runs out. */
    enum Place {
        /** The thread waits for this occurrence: for its effect, or for the answer on a blocking socket of its own. */
        OCCURRENCE,
        /** The thread hands the write to other threads of its client, so it must stand still in its call of the client. */
        CALL,
        /** The thread is unknown, or other work would stand still with it, as with the thread of the test or an event loop. */
        NOWHERE
    }

    /** {@return the place for the thread of a write} Without a node, the writing thread must ask. */
    Place placeOf(Occurrence write);

    /** {@return whether several threads have worked, so that a thread can overtake another thread} */
    boolean areSeveral();

    /** Notes the thread of a write that has just arrived, if this thread has sent it on a blocking socket. */
    void noteWrite(Occurrence write);

    /** {@return whether several threads have written to the system of an occurrence} The thread of the test does not count. */
    boolean haveSeveralWritten(Occurrence occurrence);

    /**
     * Shows the calls of the place {@link Place#CALL} to a listener, on the calling thread, and returns a function that ends this.
     *
     * @param listener gets the names of the request, of its subjects and perhaps of its client
     */
    Runnable showCalls(Consumer<Set<String>> listener);

    /** As {@link #showCalls}, for the calls of the test. The listener must ignore the calls of other threads. */
    Runnable showCallsOfTest(Consumer<Set<String>> listener);

    /** Keeps the thread that waits for the answer to a request from its read timeout, and returns a function that lets the thread go on. */
    Runnable stopReader(EdgeRequest request);
}
