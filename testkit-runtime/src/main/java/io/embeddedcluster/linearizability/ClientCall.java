package io.embeddedcluster.linearizability;

/**
 * A call of the test's client that returns a result.
 *
 * @param <R> the result
 * @param <X> the checked exception of the client
 */
@FunctionalInterface
public interface ClientCall<R, X extends Exception> {

    /** Calls the client, and returns when the client has the answer. */
    R call() throws X;
}
