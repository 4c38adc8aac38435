package io.embeddedcluster.jms.internal.bridge;

import java.util.Optional;

/** Receives the log of a library. The class loader of the library implements it. Threading: any thread. */
public interface LibraryLog {

    /** {@return whether the test wants to see lines at INFO and above, or else the details below} */
    boolean isOn(boolean isDetail);

    /** Passes one line on to the log of the test. */
    void write(boolean isDetail, String line, Optional<Throwable> cause);
}
