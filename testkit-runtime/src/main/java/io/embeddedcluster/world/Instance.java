package io.embeddedcluster.world;

import io.embeddedcluster.fault.ClusterNode;
import java.util.Properties;
import java.util.function.Consumer;

/**
 * One instance of an {@link Application}, as a node with a name such as {@code shipper-1}. You can pass it to
 * {@link WorldFaults#split} as you pass a server, to cut it off from other nodes.
 *
 * <p>After {@link #kill}, nothing that the instance does reaches a cluster, a link or a list of effects. After {@link #pause}, all this waits until
 * {@link #resume}. Both stand for a long absence, so the servers at once end the memberships, sessions, open transactions and short-lived keys of
 * the instance. {@link #shutdown} closes the instance, and {@link #start} calls its factory again.
 *
 * <p>The JVM cannot stop threads. So a killed or paused instance can still compute, change objects that it shares with the test, and use files and
 * addresses that it has not got from {@link #properties}. After a kill, the testkit interrupts the threads of the
 * instance, and {@linkplain InstanceFactory#start closes} it. A client that is still open keeps its idle threads, but
 * reaches no server.
 *
 * <p>Some systems have further rules:
 *
 * <ul>
 *   <li>With Redis, a kill or a pause lets the keys expire that this instance was the last to write. So your test does
 *       not wait for the lock of a dead owner. Keys with more than a minute left do not expire early.
 *   <li>A Redis script or transaction can return the server's own address. If the instance connects to this address,
 *       the connection stays open when you kill or pause the instance.
 *   <li>Real servers do not end the ZooKeeper sessions and Redis keys of a killed instance at once. With real servers,
 *       your test must wait for their timeouts.
 *   <li>RocketMQ clients with the same {@code instanceName} share their connections, so a restarted instance would use
 *       the dead connections of the killed instance. Give a broadcasting consumer a new {@code instanceName} at each
 *       start.
 *   <li>Only one ZeroMQ socket can bind a port. So a restart waits up to three seconds for the threads of the killed
 *       instance to end.
 *   <li>A pause or a network split does not affect a ZeroMQ socket that the instance has bound. After a kill, this
 *       socket lives until the {@code close()} of the instance closes it.
 * </ul>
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
     *
     * <p>The instance has no address for a node or a link that you add after its start.
     * {@code docs/reference/settings.md#addresses} lists all keys.
     *
     * <p>Each client of the instance must take its address from these properties, because the testkit cannot cut a
     * direct connection to a server. If the instance ignores them, an exploration stops with an error. If only some of
     * its clients ignore them, the testkit may not notice this, and a kill does not cut their connections.
     */
    Properties properties();

    /**
     * Protects a stub of the application's surroundings. The returned function calls the stub in one step, waits while this instance is paused, and throws
     * an {@link Error} after the death of this instance. Each call is a moment for faults, as an effect is.
     *
     * <p>The testkit counts the calls of the stub, but does not see their arguments. In a listener of Spring AMQP, the
     * function throws an {@link IllegalStateException} instead of an error, because Spring AMQP would end the JVM for
     * an error.
     *
     * @param name a word for reports, such as {@code stored}
     */
    <T> Consumer<T> guard(String name, Consumer<T> stub);
}
