package io.embeddedcluster.internal.catalog;

/** Shows a wait whether the clients of a system are back after a fault. Threading: any thread but an event loop. */
public interface ClientRecovery {

    /** {@return how many members and sessions the servers know; after a fault, as many must come back} */
    default int population() {
        return 0;
    }

    /** {@return whether the clients have shared out their work} */
    default boolean isCalm() {
        return true;
    }

    /** {@return whether a client library has not caught up with a fault, and waits for a timer of its own} A fault lasts so long. */
    default boolean hasLaggingClient() {
        return false;
    }
}
