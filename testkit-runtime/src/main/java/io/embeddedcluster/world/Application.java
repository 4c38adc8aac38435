package io.embeddedcluster.world;

import java.util.List;

/**
 * The instances of an application that a {@link World} has started. The world ends them at the end of the test.
 *
 * <p>Only the testkit implements this interface. Threading: any thread.
 */
public interface Application {

    /** {@return the name, such as {@code shipper}} */
    String name();

    /** {@return all instances, running or not} */
    List<Instance> instances();

    /**
     * Returns one instance.
     *
     * @param number 1 for the first instance
     * @throws IllegalArgumentException if there is no such instance
     */
    Instance instance(int number);

    /** Starts one more instance, and returns when its factory has returned. */
    Instance addInstance();
}
