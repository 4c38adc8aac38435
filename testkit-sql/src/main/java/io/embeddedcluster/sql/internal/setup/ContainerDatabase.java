package io.embeddedcluster.sql.internal.setup;

import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.internal.bridge.LastingDatabases;
import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.fault.EngineHandle;
import io.embeddedcluster.internal.fault.RunningClusters;
import io.embeddedcluster.internal.host.live.HostPort;
import io.embeddedcluster.internal.host.live.OwnPorts;
import io.embeddedcluster.internal.jvm.SkippedTime;
import io.embeddedcluster.sql.internal.engine.Database;
import io.embeddedcluster.sql.internal.engine.DatabaseUrl;
import io.embeddedcluster.sql.internal.engine.Login;
import io.embeddedcluster.sql.internal.engine.SqlEngine;
import io.embeddedcluster.sql.internal.wire.OwnPostgres;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The link in front of the database of one container. Threading: any thread but an event loop. */
public final class ContainerDatabase implements LastingDatabases.Store, AutoCloseable {
    private static final Map<String, ContainerDatabase> BY_NAME = new ConcurrentSkipListMap<>();

    private final SqlEngine engine;
    private final EngineHandle link;
    private final Snapshots snapshots;
    private final String published;
    private final Runnable removal;
    private final Runnable endOfOwning;

    private ContainerDatabase(String name, Database database, boolean isOwn, Optional<String> published, long seed) {
        int port = HostPort.portOf(database.login().url().address());
        if (isOwn) {
            SkippedTime.ownServer(port);
        }
        endOfOwning = isOwn ? OwnPorts.add(port) : () -> {};
        engine = new SqlEngine(name, database, true, seed);
        link = engine.newHandle();
        this.published = published.orElseGet(this::address);
        snapshots = new Snapshots(database.login());
        removal = Bridge.data().add(this);
    }

    /**
     * Opens a link to a container in Docker, and shows it to explorations.
     *
     * @param admin as for {@link Snapshots}
     * @param isOwn whether all data has come with this container, so that the testkit may change it
     */
    public static ContainerDatabase inDocker(Login admin, boolean isOwn, long seed) {
        return link(new Database(admin, isOwn && admin.hasDriver(), () -> {}), isOwn, Optional.empty(), seed);
    }

    /**
     * Opens a link to a server that stands for a container, and shows it to explorations.
     *
     * @param published the address that the test knows, if it is not the address of the link
     */
    public static ContainerDatabase served(Login admin, OwnPostgres server, Optional<String> published, long seed) {
        return link(new Database(admin, admin.hasDriver(), () -> {}, Optional.of(server)), true, published, seed);
    }

    private static synchronized ContainerDatabase link(
            Database database, boolean isOwn, Optional<String> published, long seed) {
        String name = IntStream.iterate(1, number -> number + 1)
                .mapToObj(number -> "sql-" + number)
                .filter(free -> !BY_NAME.containsKey(free))
                .findFirst()
                .orElseThrow();
        ContainerDatabase made = new ContainerDatabase(name, database, isOwn, published, seed);
        BY_NAME.put(name, made);
        RunningClusters.add(made.member());
        return made;
    }

    /** {@return the databases of all running containers} */
    public static List<ContainerDatabase> all() {
        return List.copyOf(BY_NAME.values());
    }

    /** {@return the database of the container to which a URL leads} */
    public static Optional<ContainerDatabase> behind(DatabaseUrl url) {
        return all().stream().filter(each -> url.leadsTo(each.published)).findFirst();
    }

    Database database() {
        return engine.database();
    }

    /** {@return the link, as a world can join it} */
    public RunningClusters.Member member() {
        return new RunningClusters.Member(link, true);
    }

    /** {@return the node of the link} */
    public NodeControl node() {
        return engine.nodes().get(0);
    }

    /** {@return the address of the link, as {@code host:port}} */
    public String address() {
        return node().address();
    }

    // Reference databases#data-between-runs: a container that lives longer than one run | the testkit [undoes the
    // changes of each run](#how-the-testkit-undoes-a-run). If the runs are spread over [several
    // JVMs](exploration.md#slower-modes), each JVM has its own container
    @Override
    public Runnable save() {
        return saveWith(snapshots::save);
    }

    @Override
    public Runnable saveAgain() {
        return saveWith(snapshots::saveAgain);
    }

    // Reference databases#data-between-runs: If an exploration [cannot use extra JVMs](exploration.md#slower-modes), it
    // runs in the JVM of the test. Its runs then begin with the data that earlier tests have left. If the tests of this
    // JVM run in parallel, the testkit restores nothing.
    // Reference databases#how-the-testkit-undoes-a-run: The testkit saves the initial data with your JDBC driver, and
    // keeps the copy in the database server. It saves after init scripts and static initializers, and before Spring's
    // beans and `@BeforeEach`.
    // Reference databases#how-the-testkit-undoes-a-run: After a run, the testkit ends open and prepared transactions,
    // and drops new databases, users and replication slots. Idle connections stay open.
    /** The connection for {@code Rows} would hinder a copy of the database. It opens again by itself. */
    private Runnable saveWith(Supplier<Runnable> snapshot) {
        engine.reader().close();
        Runnable restore = database().isFresh() ? snapshot.get() : () -> {};
        return () -> {
            if (engine.takeFailover()) {
                link.faults().outage().close();
            }
            engine.history().clear();
            engine.reader().close();
            restore.run();
        };
    }

    @Override
    public void close() {
        removal.run();
        endOfOwning.run();
        BY_NAME.values().remove(this);
        snapshots.close();
        link.close();
    }
}
