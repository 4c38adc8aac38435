package io.embeddedcluster.linearizability;

/**
 * A call of the test's client that has no result.
 *
 * @param <X> the checked exception of the client
 */
@FunctionalInterface
public interface ClientAction<X extends Exception> {

    /** Calls the client, and returns when the client has the answer. */
    void run() throws X;
}
