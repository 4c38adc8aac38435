package io.embeddedcluster.internal.bridge;

import io.embeddedcluster.internal.application.HostedApplication;

/** Keeps an application context for several runs. */
public interface ContextKeeper {

    /** Adds a store that would end with its run if the context did. */
    void add(LastingDatabases.Store store);

    /** Saves the data. The application runs, and the setup of the test follows. */
    void hasStarted(HostedApplication started);

    /** {@return whether a framework has started an application} */
    boolean hasApplication();
}
