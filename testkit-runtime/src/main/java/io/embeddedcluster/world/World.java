package io.embeddedcluster.world;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.history.History;
import io.embeddedcluster.history.Journal;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * All clusters of one test, whatever their systems are, with its links to other services and the effects of its application. A test gets its world as
 * a parameter. The world has one journal and one history, on the clock of its first cluster.
 *
 * <pre>{@code
 * ServiceLink db = world.link("db", "127.0.0.1:5432");
 * try (Shop shop = new Shop(db.address());
 *         Fault storm = world.faults().schedule(42).start()) {
 *     …
 * }
 * world.check();
 * }</pre>
 *
 * <p>A world can contain one cluster of each system, and any number of links. For Kafka, it can contain several
 * clusters, if each cluster has a name. A failed test gets one HTML page for all of them.
 *
 * <p>Only the testkit implements this interface. Threading: any thread, several at a time.
 */
public interface World extends AutoCloseable {

    /**
     * Joins clusters that the caller has started without JUnit. The caller closes the world before the clusters.
     *
     * <p>If a JUnit test has no annotation of the testkit, the testkit prints its report about a failure only if the
     * test has called this method or {@code DropIn.world()}.
     *
     * @throws IllegalArgumentException if two clusters have nodes of the same name
     */
    static World of(RunningCluster cluster, RunningCluster... moreClusters) {
        return JoinedWorld.ofUser(
                Stream.concat(Stream.of(cluster), Stream.of(moreClusters)).toList());
    }

    /** {@return the seed of the first cluster; with JUnit, the other clusters have the same seed unless they ran already or have their own} */
    long seed();

    /** {@return the clusters, without the links and the applications} */
    List<RunningCluster> clusters();

    /**
     * Puts a link in front of a service that the testkit has not started, such as a database. The application connects to the address of the
     * link. The link takes part in the schedules of this world, and ends with the world.
     *
     * <p>A service can send its own address to the client, as in an HTTP redirect. The client then connects directly to
     * the service, so no fault hits this connection.
     *
     * @param name a word for the journal, such as {@code db}
     * @param address of the service, as {@code host:port}
     * @throws IllegalArgumentException if the name is taken or is no word, or if the address is malformed or its host is unknown
     */
    ServiceLink link(String name, String address);

    /**
     * Makes the network over which the clients beside one cluster reach another cluster. A {@link WorldFaults#split} between the nodes of both clusters
     * cuts it. The link takes part in the schedules of this world, and ends with the world.
     *
     * @param name a word for the journal, such as {@code wan}
     * @param near the cluster beside which the clients run
     * @param far the cluster that they call
     * @throws IllegalArgumentException if the name is taken or is no word, or unless the clusters are two clusters of this world
     * @throws UnsupportedOperationException if the far cluster demands TLS
     */
    ClusterLink link(String name, RunningCluster near, RunningCluster far);

    /**
     * As {@link #link(String, String)}, for a stub that speaks HTTP/1.1. Each request is a moment, such as {@code POST /payments}. Like a real service, the link does the
     * repeat of a successful idempotent write only once: it gives the stored answer, and the stub sees one request.
     *
     * <p>The workers of an exploration open such links by themselves. A plain test needs this method to repeat the bugs that they report.
     *
     * @throws IllegalArgumentException as for {@link #link(String, String)}
     */
    ServiceLink httpLink(String name, String address);

    /**
     * Starts instances of the application under test, one after another. Each instance is a node that a test, a schedule or an exploration can kill and
     * pause. If a thread of an instance dies of an exception, the test fails.
     *
     * @param name a word for the journal, such as {@code shipper}
     * @param instanceCount 0 to 100
     * @throws IllegalArgumentException if the name is taken or is no word
     * @throws IllegalStateException if the factory throws an exception, or does not return within a minute
     * @throws UnsupportedOperationException if real Kafka brokers demand TLS
     */
    Application application(String name, int instanceCount, InstanceFactory factory);

    /**
     * As {@link #application}, but each instance is a process, in any language. A kill is a real {@code kill -9}, and a shutdown sends {@code SIGTERM}. If a
     * process ends by itself with a status other than 0, the test fails.
     *
     * <p>A pause sends {@code SIGSTOP}. On Windows, a pause freezes only the connections of the process, and a shutdown
     * kills the process. The process ends with the JVM of the test, even if this JVM gets {@code SIGKILL}.
     *
     * <p>The process reports its {@link #effects} over TCP, as
     * {@code docs/reference/programs.md#effects-of-a-process} describes.
     *
     * @param command gives the command, the folder, the environment and the output. The environment also gets {@link Instance#properties}, as in {@code
     *     BOOTSTRAP_SERVERS}, and {@code INSTANCE_NAME}
     */
    Application process(String name, int instanceCount, ProcessBuilder command);

    /** {@return the list of effects with this name, such as {@code shipped}} Starts the {@link #history()}, if it is off. */
    <T> Effects<T> effects(String name);

    /** {@return the faults of all clusters and links together} */
    WorldFaults faults();

    /** {@return conditions about all clusters to wait for} */
    Await await();

    /** {@return what happened in all clusters and links, in one order; its sequence numbers have gaps} */
    Journal journal();

    /** {@return the operations and findings of all clusters that can record a history, and the effects} */
    History history();

    /** {@return the URL of a Toxiproxy server with a proxy for each link of this world, such as {@code client-to-db}; the first call starts it} */
    String toxiproxyUrl();

    /**
     * Runs the check of each cluster that has one, and fails if an instance of an application has died.
     *
     * <p>At least one cluster must have {@linkplain RunningCluster#check data to compare}, or the world must have an
     * {@link #application}.
     *
     * <p>An exploration first runs your test without faults, which shows that your checks have data to compare. So in
     * its later runs, a check of effects, of a cluster or of the world passes if the fault has left it without data. A
     * chaos test and an exploration also check the clusters by themselves after each run. These automatic checks need
     * no data, so they pass on an idle cluster.
     *
     * @throws io.embeddedcluster.check.CheckFailedError if a cluster has broken a promise; its result has the anomalies of all clusters
     * @throws ClusterStateException if no promise is known to be broken, but a check cannot ask a node that it needs; or if no check has compared anything
     */
    CheckResult check();

    /**
     * Writes the picture of the run so far, as one HTML file. Replaces an earlier file.
     *
     * @throws java.io.UncheckedIOException if the file cannot be written
     */
    void report(Path file);

    /** Closes the applications, the links and the Toxiproxy server, but no cluster. JUnit calls this method at the end of the test. */
    @Override
    void close();
}
