package io.embeddedcluster.dropin.internal.served;

import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.internal.bridge.WorldCollector;
import io.embeddedcluster.internal.engine.DefectException;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.fault.RunningClusters;
import io.embeddedcluster.internal.fault.TestTurn;
import io.embeddedcluster.internal.fault.UnfiredFaults;
import io.embeddedcluster.internal.junit.cluster.NodeRecovery;
import io.embeddedcluster.internal.junit.cluster.StoredCluster;
import io.embeddedcluster.internal.text.Shown;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.sql.internal.setup.ContainerDatabase;
import io.embeddedcluster.world.RunningCluster;
import io.embeddedcluster.world.World;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.testcontainers.containers.ContainerState;

/** The clusters that this module serves, and what the present test does with them. */
public final class Served {
    /** The key is the id of a container, or an {@code EmbeddedKafkaBroker}. The newest cluster is the first. */
    private static final Deque<Map.Entry<Object, RunningCluster>> ALL = new ConcurrentLinkedDeque<>();

    private static final Map<RunningCluster, Set<Supplier<Optional<String>>>> NEEDED_SETTINGS =
            new ConcurrentHashMap<>();
    private static final Queue<Throwable> DEFECTS = new ConcurrentLinkedQueue<>();

    /** The clusters for which the test of this thread has asked. */
    private static final InheritableThreadLocal<Loans> LOANS = new InheritableThreadLocal<>();

    /** The clusters for which the {@code @BeforeAll} or {@code @AfterAll} method of this thread has asked. */
    private static final ThreadLocal<Set<RunningCluster>> OF_SET_UP = new ThreadLocal<>();

    private static final class Loans {
        private final Map<RunningCluster, StoredCluster<?>> clusters = new LinkedHashMap<>();
        private final List<JoinedWorld> worlds = new ArrayList<>();
        private Optional<Runnable> endOfKeeping = Optional.empty();

        private void keepDatabases() {
            endOfKeeping = endOfKeeping.or(() -> Optional.of(UrlDatabases.keep()));
        }
    }

    private Served() {}

    /** Prints one line, except in the many runs of an exploration. */
    public static void announce(String line) {
        if (Bridge.undeclaredRun().isEmpty()) {
            System.out.println("testkit-drop-in: " + Shown.text(line)); // many tests have no logger
        }
    }

    /** {@return a sentence, after a space, that names the parts without an effect; empty if there is no such part} */
    public static String withoutEffect(Collection<String> names) {
        return names.isEmpty() ? "" : " Without effect: " + String.join(", ", names) + ".";
    }

    /** {@return a function that removes the cluster} */
    public static Runnable add(Object key, RunningCluster cluster) {
        Map.Entry<Object, RunningCluster> entry = Map.entry(key, cluster);
        ALL.addFirst(entry);
        Bridge.undeclaredRun().ifPresent(Served::explain);
        return () -> ALL.remove(entry);
    }

    private static void explain(WorldCollector run) {
        run.getWorldBy("DropIn.world()", "io.embeddedcluster.dropin.DropIn");
        run.needSetting(Settings::neededByOrdinaryTest);
        ALL.forEach(entry ->
                NEEDED_SETTINGS.getOrDefault(entry.getValue(), Set.of()).forEach(run::needSetting));
    }

    /** Notes that an ordinary test gets such a cluster only with a setting, given as {@code name=value}. */
    public static void needSetting(RunningCluster cluster, String setting) {
        needSetting(cluster, () -> Optional.of(setting));
    }

    /** The same for a setting that only some finds need. */
    public static void needSetting(RunningCluster cluster, Supplier<Optional<String>> setting) {
        NEEDED_SETTINGS
                .computeIfAbsent(cluster, first -> ConcurrentHashMap.newKeySet())
                .add(setting);
    }

    /** {@return an object that stands for the test of this thread; empty in the setup of a class} */
    public static Optional<Object> presentTest() {
        return Optional.ofNullable(LOANS.get());
    }

    /** Closes a cluster. Testcontainers and Spring swallow the exception of a node, so {@link #requireNoDefect} throws it. */
    public static void close(RunningCluster cluster) {
        NEEDED_SETTINGS.remove(cluster);
        keepDefectOf(cluster::close);
    }

    /** As {@link #close(RunningCluster)}, for the link of a database. */
    public static void close(ContainerDatabase database) {
        keepDefectOf(database::close);
    }

    /** Keeps a defect of a port for {@link #requireNoDefect}. */
    public static void keepDefect(Throwable problem) {
        DEFECTS.add(new DefectException("a port of a container has failed: " + problem, problem));
    }

    /** As {@link #close(RunningCluster)}, for any server. */
    public static void keepDefectOf(Runnable closing) {
        try {
            closing.run();
        } catch (RuntimeException | AssertionError defect) {
            DEFECTS.add(defect);
        }
    }

    /** Throws what the end of a cluster has thrown since the last call: the exception of a node, or a fault of a class that never fired. */
    public static void requireNoDefect() {
        Throwable defect = DEFECTS.poll();
        if (defect instanceof AssertionError unfired) {
            throw unfired;
        }
        if (defect != null) {
            throw (RuntimeException) defect;
        }
    }

    /** As {@link io.embeddedcluster.dropin.DropIn#clusterOf}. */
    public static RunningCluster clusterOf(Object container) {
        Object key = Settings.has("org.testcontainers.containers.ContainerState")
                        && container instanceof ContainerState state
                ? String.valueOf(state.getContainerId())
                : container;
        return lend(ALL.stream()
                .filter(entry -> entry.getKey().equals(key))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException(container.getClass().getName()
                                + " has no cluster of the testkit (expected: a running container or an EmbeddedKafkaBroker that testkit-drop-in serves, without "
                                + Settings.SWITCH_OFF + ")")));
    }

    /** As {@link io.embeddedcluster.dropin.DropIn#world}. */
    public static World world() {
        List<RunningClusters.Member> members = new ArrayList<>();
        RunningClusters.all().stream()
                .filter(member -> member.engine().isAutomatic())
                .forEach(link -> members.add(0, link));
        members.addAll(
                0,
                ALL.stream()
                        .map(entry -> new RunningClusters.Member(entry.getValue(), false))
                        .toList());
        if (members.isEmpty()) {
            return SharedWorld.find()
                    .orElseThrow(() -> new IllegalStateException(
                            "testkit-drop-in serves no cluster (expected: a running container of a broker, or @EmbeddedKafka, without "
                                    + Settings.SWITCH_OFF + "; a broker in Docker needs -D"
                                    + Settings.LINKS_ON + ")"));
        }
        JoinedWorld world = JoinedWorld.ofUser(List.of(members.get(0).cluster()));
        members.forEach(world::join);
        world.members().forEach(member -> lend(member.cluster()));
        Optional.ofNullable(LOANS.get()).ifPresent(loans -> loans.worlds.add(world));
        return world;
    }

    private static RunningCluster lend(RunningCluster cluster) {
        TestTurn.beforeFault(TestTurn.UNDECLARED_SERVERS, "a fault through DropIn");
        Optional.ofNullable(OF_SET_UP.get()).ifPresent(clusters -> clusters.add(cluster));
        Optional.ofNullable(LOANS.get())
                .ifPresent(loans -> loans.clusters.computeIfAbsent(cluster, first -> {
                    loans.keepDatabases();
                    StoredCluster<?> stored = StoredCluster.borrow(cluster);
                    stored.faults().testBegins();
                    return stored;
                }));
        return cluster;
    }

    /** A method of a whole class begins on this thread. Returns a function that ends its faults, and brings back its nodes. */
    public static Runnable setUpBegins() {
        Set<RunningCluster> clusters = new LinkedHashSet<>();
        OF_SET_UP.set(clusters);
        return () -> clusters.stream()
                .filter(cluster -> !ClusterParts.of(cluster).engine().isClosed())
                .forEach(cluster -> new NodeRecovery(cluster).recover());
    }

    /** The method of {@link #setUpBegins} has ended. */
    public static void setUpEnds() {
        OF_SET_UP.remove();
    }

    /**
     * A test begins on this thread.
     *
     * @param declaresCluster whether the test has an annotation of the testkit, and so can cause faults without asking this module
     */
    public static void testBegins(boolean declaresCluster) {
        Loans loans = new Loans();
        LOANS.set(loans);
        if (declaresCluster || Bridge.undeclaredRun().isPresent()) {
            loans.keepDatabases();
        }
        Bridge.undeclaredRun()
                .filter(run -> !ALL.isEmpty() || run.hasOnlyDatabases())
                .ifPresent(Served::explain);
    }

    /** Ends the faults and the worlds of the test of this thread. Returns the failure if a fault has never fired. */
    public static Optional<AssertionError> testEnds() {
        Loans loans = Objects.requireNonNullElseGet(LOANS.get(), Loans::new);
        LOANS.remove();
        List<StoredCluster<?>> open = loans.clusters.values().stream()
                .filter(stored -> !ClusterParts.of(stored.cluster()).engine().isClosed())
                .toList();
        List<String> unfired = Stream.concat(
                        loans.clusters.values().stream().flatMap(stored -> stored.faults().takeUnfired().stream()),
                        loans.worlds.stream().flatMap(world -> ClusterParts.takeUnfired(world.links()).stream()))
                .toList();
        for (StoredCluster<?> stored : open) {
            stored.faults().testEnds(false);
            stored.nodes().bringBack();
        }
        loans.worlds.forEach(JoinedWorld::close);
        loans.endOfKeeping.ifPresent(Runnable::run);
        return UnfiredFaults.failure(unfired);
    }
}
