package io.embeddedcluster.spring.internal.database;

import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.internal.bridge.WorldCollector;
import io.embeddedcluster.internal.fault.EngineHandle;
import io.embeddedcluster.internal.fault.RunningClusters;
import io.embeddedcluster.internal.host.live.HostPort;
import io.embeddedcluster.internal.host.live.OwnPorts;
import io.embeddedcluster.internal.journal.Log;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import io.embeddedcluster.sql.internal.engine.Database;
import io.embeddedcluster.sql.internal.engine.DatabaseUrl;
import io.embeddedcluster.sql.internal.engine.SqlEngine;
import io.embeddedcluster.sql.internal.memory.MemoryServer;
import io.embeddedcluster.sql.internal.setup.ContainerDatabase;
import io.embeddedcluster.sql.internal.setup.Databases;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.context.ConfigurableApplicationContext;

/** Puts a link between each {@code DataSource} of a context and its database, if the test has a cluster. Threading: the thread that starts the context. */
final class DataSourceLinks implements BeanPostProcessor {
    private static final String OF_TESTCONTAINERS = "jdbc:tc:";

    private final ConfigurableApplicationContext context;

    /** The URL of each link, by the URL of its database. Two pools of one database share a link. */
    private final Map<String, String> linked = new HashMap<>();

    private boolean usesContainer;

    DataSourceLinks(ConfigurableApplicationContext context) {
        this.context = context;
    }

    /** Any bean can start a container, and any later bean can fill its database. */
    @Override
    public Object postProcessBeforeInitialization(Object bean, String beanName) {
        Bridge.data().saveNewStores();
        if (usesContainer) {
            world().ifPresent(DataSourceLinks::joinContainers);
        }
        return bean;
    }

    private static void joinContainers(JoinedWorld world) {
        ContainerDatabase.all().forEach(database -> world.join(database.member()));
    }

    private Optional<JoinedWorld> world() {
        return Optional.of(context).filter(ClusterBeans::hasWorld).map(ClusterBeans::world);
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        if (!(bean instanceof DataSource source)
                || (world().isEmpty() && RunningClusters.all().stream().allMatch(RunningClusters.Member::isLink))) {
            return bean;
        }
        DataSourceSettings settings = DataSourceSettings.of(source);
        String url = settings.url();
        boolean isInMemory = MemoryServer.accepts(url);
        boolean startsContainer = url.startsWith(OF_TESTCONTAINERS);
        if (url.isEmpty() || hasLink(url)) {
            return bean;
        } else if (startsContainer || (!isInMemory && mayLeadToContainer(url))) {
            if (startsContainer) {
                keepContainer(settings, beanName);
            }
            usesContainer = true;
            world().ifPresent(DataSourceLinks::joinContainers);
            return bean;
        } else if (isInMemory
                ? !settings.canChangeDriver()
                : server(url).filter(DatabaseUrl::isLocal).isEmpty()) {
            Log.of(DataSourceLinks.class)
                    .warn(
                            "The bean {} gets no link to its database (expected: a pool for H2 in memory, or PostgreSQL, MySQL or MariaDB on this machine)",
                            beanName);
            return bean;
        }
        return settings.leadTo(
                linked.computeIfAbsent(url, first -> link(settings)),
                isInMemory,
                copy -> closeWithContext(beanName + ".copy", copy));
    }

    /**
     * The driver of Testcontainers stops a database when its last connection closes, and starts an empty database for the next connection. A fault can
     * make a pool close all its connections, so one further connection stays open as long as the context.
     */
    private void keepContainer(DataSourceSettings settings, String beanName) {
        try {
            closeWithContext(
                    beanName + ".container",
                    DriverManager.getConnection(settings.url(), settings.user(), settings.password()));
        } catch (SQLException refusal) {
            Log.of(DataSourceLinks.class)
                    .warn(
                            "The database of the bean {} can lose its data after a fault (expected: TC_DAEMON=true in its URL)",
                            beanName,
                            refusal);
        }
    }

    /** The container of an earlier test can still run, and must not cost a local server its link. */
    private static boolean mayLeadToContainer(String url) {
        return !ContainerDatabase.all().isEmpty()
                && server(url)
                        .filter(DatabaseUrl::isLocal)
                        .filter(local -> ContainerDatabase.behind(local).isEmpty()
                                && !OwnPorts.have(HostPort.portOf(local.address())))
                        .isEmpty();
    }

    private static Optional<DatabaseUrl> server(String url) {
        return Optional.of(url).filter(DatabaseUrl::isOfOneServer).map(DatabaseUrl::new);
    }

    private boolean hasLink(String url) {
        return Stream.concat(
                                world().stream().flatMap(world -> world.links().stream()),
                                RunningClusters.all().stream()
                                        .filter(member -> !member.engine().isAutomatic())
                                        .map(RunningClusters.Member::cluster))
                        .flatMap(link -> link.nodes().stream())
                        .anyMatch(node -> server(url)
                                .filter(known -> known.leadsTo(node.address()))
                                .isPresent())
                || linked.containsValue(url);
    }

    private String link(DataSourceSettings settings) {
        String name = "datasource-" + (linked.size() + 1);
        Database database = Databases.at(settings.url(), settings.user(), settings.password());
        LongFunction<EngineHandle> start = seed -> new SqlEngine(name, database, true, seed).newHandle();
        EngineHandle link = world().map(world -> world.addLink(name, start)).orElseGet(() -> {
            EngineHandle alone =
                    start.apply(Bridge.undeclaredRun().map(WorldCollector::seed).orElse(0L));
            RunningClusters.add(new RunningClusters.Member(alone, true));
            closeWithContext(name, alone);
            return alone;
        });
        return database.login().url().at(link.nodes().get(0).address());
    }

    /** Spring destroys its oldest bean last, so the resource outlasts the bean that is being made, and its users. */
    private void closeWithContext(String name, AutoCloseable resource) {
        ((DefaultSingletonBeanRegistry) context.getBeanFactory())
                .registerDisposableBean(ClusterBeans.NAME_PREFIX + name, resource::close);
    }
}
