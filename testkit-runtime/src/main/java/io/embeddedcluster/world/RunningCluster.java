package io.embeddedcluster.world;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.fault.ClusterFaults;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.history.History;
import io.embeddedcluster.history.Journal;
import java.util.List;

/**
 * A running cluster of any system. The handle of each system implements this interface, and adds the questions of its system.
 *
 * <p>A test can also start a cluster without the testkit's JUnit extension, as in TestNG or a {@code main} method.
 * {@code Cluster}, {@code RedisCluster}, {@code RabbitCluster}, {@code JmsCluster} and {@code RocketMqCluster} each
 * have a {@code builder()} for this. The {@code seed(…)} of a builder repeats the random numbers of an earlier cluster.
 * Close the cluster yourself, or with JUnit's {@code @AutoClose} or Kotest's {@code autoClose(…)}.
 *
 * <p>Only the testkit implements this interface. Threading: any thread, several at a time.
 */
public interface RunningCluster extends AutoCloseable {

    /** {@return the seed of all random numbers of this cluster} */
    long seed();

    /** {@return all nodes, running or not} */
    List<ClusterNode> nodes();

    /** {@return the faults of this cluster} */
    ClusterFaults faults();

    /** {@return conditions to wait for; the deadline is 30 seconds, unless the test sets another one} */
    Await await();

    /** {@return what happened inside the cluster, in one order} */
    Journal journal();

    /**
     * Returns what the clients have asked and were answered. The history is off unless the test has asked for it.
     *
     * @throws UnsupportedOperationException if the cluster's engine records no history
     */
    History history();

    /**
     * Compares what the nodes have promised to clients with what the nodes have.
     *
     * <p>A check of an idle cluster would always pass, and would prove nothing. So the check fails unless it has this
     * data to compare:
     *
     * <ul>
     *   <li>Kafka and ZooKeeper: a record in a topic, a request in the history, or a client of the testkit's ZooKeeper
     *       servers.
     *   <li>The testkit's Redis servers: a write that a server has acknowledged, or a failover in a Redis Cluster.
     *   <li>Real Redis servers: a replica that has caught up with its master.
     *   <li>RabbitMQ, JMS and RocketMQ: a message that has reached a queue of a broker. With real RabbitMQ nodes, the
     *       check needs a queue whose messages it can count.
     * </ul>
     *
     * @return the result, without anomalies
     * @throws io.embeddedcluster.check.CheckFailedError if a promise was broken
     * @throws ClusterStateException if the check cannot ask a node that it needs, or has nothing to compare because no client has written
     * @throws UnsupportedOperationException if the testkit knows no promises of these servers, as behind the link in
     *     front of a database, a ZeroMQ socket or a broker in Docker
     */
    CheckResult check();

    /** {@return the state of the cluster in some lines; the first line names the seed} */
    String describe();

    /** Ends every node at once, and frees every port, thread and buffer. A second call does nothing. */
    @Override
    void close();
}
