package io.embeddedcluster.world;

import io.embeddedcluster.fault.ClusterNode;
import java.util.Properties;
import java.util.function.Consumer;

/**
 * One instance of an {@link Application}, as a node with a name such as {@code shipper-1}.
 *
 * <p>After {@link #kill}, nothing that the instance does reaches a cluster, a link or a list of effects. After {@link #pause}, all this waits until
 * {@link #resume}. Both stand for a long absence, so the servers at once end the memberships, sessions, open transactions and short-lived keys of
 * the instance. {@link #shutdown} closes the instance, and {@link #start} calls its factory again.
 *
 * <p>The JVM cannot stop threads. So a killed or paused instance can still compute, change objects that it shares with the test, and use files and
 * addresses that it has not got from {@link #properties}.
 *
 * <p>Only the testkit implements this interface. Threading: any thread.
 */
public interface Instance extends ClusterNode {

    /** {@return the application of this instance} */
    Application application();

    /**
     * Returns a new copy of the addresses and logins for this start of the instance. The keys are those of the stand-alone programs: {@code
     * bootstrap.servers}, {@code quorum.connect}, {@code redis.nodes}, and {@code link.db} for each link that existed at the start. The keys of a
     * named cluster begin with its name, as in {@code east.bootstrap.servers}.
     */
    Properties properties();

    /**
     * Protects a stub of the application's surroundings. The returned function calls the stub in one step, waits while this instance is paused, and throws
     * an {@link Error} after the death of this instance. Each call is a moment for faults, as an effect is.
     *
     * @param name a word for reports, such as {@code stored}
     */
    <T> Consumer<T> guard(String name, Consumer<T> stub);
}
