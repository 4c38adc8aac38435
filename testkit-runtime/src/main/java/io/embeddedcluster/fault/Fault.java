package io.embeddedcluster.fault;

import java.time.Duration;

/**
 * The handle of an injected fault, which is in force until it is closed.
 *
 * <p>A fault that never fires has tested nothing, so it fails its test at the end, unless the test has called {@link #timesFired} or
 * {@link #mayNotFire}. A fault that only servers can meet need not fire: a fault of a clock or of the links between servers, and a slow node.
 *
 * <p>Threading: any thread except an event loop.
 */
public interface Fault extends AutoCloseable {

    /** {@return what this fault does, in words} */
    String description();

    /** {@return how often the fault has disturbed something so far; each delayed or lost frame counts} */
    long timesFired();

    /**
     * Lets the test pass even if this fault never hits anything, which otherwise fails the test.
     *
     * @return this
     */
    Fault mayNotFire();

    /** {@return whether the fault is still in force} */
    boolean isActive();

    /**
     * Closes the fault when an event happens, unless the test closes it earlier.
     *
     * @return this
     */
    Fault until(Event event);

    /**
     * Closes the fault after some time, unless the test closes it earlier.
     *
     * @param time more than zero
     * @return this
     */
    Fault lastFor(Duration time);

    /** Ends the fault. A second call does nothing. */
    @Override
    void close();
}
