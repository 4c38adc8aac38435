package io.embeddedcluster.internal.world;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.history.History;
import io.embeddedcluster.history.Journal;
import io.embeddedcluster.internal.application.ApplicationEngine;
import io.embeddedcluster.internal.application.InstanceProcess;
import io.embeddedcluster.internal.catalog.MessageCounts;
import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.effect.Guarantee;
import io.embeddedcluster.internal.effect.NothingComparedException;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.LinkName;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.fault.ConditionAwait;
import io.embeddedcluster.internal.fault.EngineHandle;
import io.embeddedcluster.internal.fault.RunningClusters;
import io.embeddedcluster.internal.host.live.Relay;
import io.embeddedcluster.internal.moment.Moments;
import io.embeddedcluster.internal.report.Report;
import io.embeddedcluster.internal.rest.PlainRest;
import io.embeddedcluster.internal.toxiproxy.ToxiproxyServer;
import io.embeddedcluster.world.Application;
import io.embeddedcluster.world.Await;
import io.embeddedcluster.world.ClusterLink;
import io.embeddedcluster.world.ClusterStateException;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.EffectsCheck;
import io.embeddedcluster.world.InstanceFactory;
import io.embeddedcluster.world.RunningCluster;
import io.embeddedcluster.world.ServiceLink;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.WorldFaults;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The world of some running clusters. It owns its links, but not its clusters. Threading: any thread but an event loop. */
public final class JoinedWorld implements World {

    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9]*(-[a-z0-9]+)*");

    private static final ThreadLocal<WeakReference<JoinedWorld>> LAST_OF_USER = new ThreadLocal<>();

    private final List<ClusterParts> clusters;
    private final List<RunningCluster> outerLinks;
    private final List<RunningCluster> ownLinks = new CopyOnWriteArrayList<>();
    private final WorldTimeline timeline = new WorldTimeline(this::members);
    private final Moments moments = new Moments(this::members);
    private final long beginMicros;
    private final ToLongFunction<String> effectCounts;

    private final Map<ClusterParts, Map<Place, MessageCounts>> earlierMessages = new ConcurrentHashMap<>();
    private final List<Runnable> whenClosed = new ArrayList<>();
    private @Nullable JoinedWorld outer;
    private @Nullable ToxiproxyServer toxiproxy;
    private boolean isClosed;
    private boolean isOfUser;

    /**
     * Joins clusters.
     *
     * @param clusters not empty
     * @param outerLinks the links of a world that outlives this world
     * @throws IllegalArgumentException if two clusters have nodes of the same name
     */
    public JoinedWorld(List<? extends RunningCluster> clusters, List<RunningCluster> outerLinks) {
        this.clusters = new CopyOnWriteArrayList<>(
                clusters.stream().map(ClusterParts::of).toList());
        this.outerLinks = new CopyOnWriteArrayList<>(outerLinks);
        Set<String> names = new HashSet<>();
        for (String name : timeline.nodeNames()) {
            if (!names.add(name)) {
                throw new IllegalArgumentException("two clusters have a node " + name
                        + " (expected: clusters of different systems, or Kafka clusters with different names)");
            }
        }
        Engine first = this.clusters.get(0).engine();
        this.beginMicros = first.journal().tick();
        this.effectCounts = first.effects().countFromNow();
    }

    /** {@return a world that a test has made itself; an exploration of this test also sees its links and applications} */
    public static JoinedWorld ofUser(List<? extends RunningCluster> clusters) {
        JoinedWorld world = new JoinedWorld(clusters, List.of());
        world.isOfUser = true;
        LAST_OF_USER.set(new WeakReference<>(world));
        return world;
    }

    /** {@return the last such world of this thread, if it and all its members are still open} */
    public static Optional<JoinedWorld> lastOfUser() {
        return Optional.ofNullable(LAST_OF_USER.get()).map(WeakReference::get).filter(JoinedWorld::isWhole);
    }

    /** A new test begins on this thread. */
    public static void forgetLastOfUser() {
        LAST_OF_USER.remove();
    }

    private synchronized boolean isWhole() {
        return !isClosed
                && members().stream().noneMatch(member -> member.engine().isClosed());
    }

    /** Adds a member that this world does not own, unless the world has it already, or has a node with one of its names. */
    public synchronized void join(RunningClusters.Member member) {
        ClusterParts parts = ClusterParts.of(member.cluster());
        if (members().contains(parts)
                || member.cluster().nodes().stream().map(ClusterNode::name).anyMatch(timeline.nodeNames()::contains)) {
            return;
        }
        if (timeline.isRecording()) {
            parts.history().ifPresent(History::start);
        }
        if (member.isLink()) {
            outerLinks.add(member.cluster());
        } else {
            clusters.add(parts);
        }
        moments.membersChanged();
    }

    /** From now on, the findings and the messages that a member has from earlier tests do not count. */
    public void forgetEarlierTests(ClusterParts member) {
        member.engine().forgetEarlierTests();
        earlierMessages.put(member, member.data().messageCounts());
    }

    /** {@return the counts of the topics and queues of a member, without the messages of earlier tests} */
    public Map<Place, MessageCounts> messageCounts(ClusterParts member) {
        Map<Place, MessageCounts> counts = new LinkedHashMap<>(member.data().messageCounts());
        earlierMessages
                .getOrDefault(member, Map.of())
                .forEach((place, earlier) -> counts.computeIfPresent(place, (same, now) -> now.without(earlier)));
        return counts;
    }

    @Override
    public long seed() {
        return timeline.seed();
    }

    @Override
    public List<RunningCluster> clusters() {
        return clusters.stream().map(ClusterParts::cluster).toList();
    }

    /** {@return each link as a cluster of one node, and each application as a cluster of its instances} */
    public List<RunningCluster> links() {
        return Stream.concat(outerLinks.stream(), ownLinks.stream()).toList();
    }

    /** {@return the clusters, and then the links} */
    public List<ClusterParts> members() {
        return Stream.concat(clusters.stream(), links().stream().map(ClusterParts::of))
                .toList();
    }

    @Override
    public ServiceLink link(String name, String address) {
        return new LinkHandle(addLink(
                name, seed -> LinkHandle.clusterOf(name, new LinkEngine(name, Relay.resolveUpstream(address), seed))));
    }

    @Override
    public ClusterLink link(String name, RunningCluster near, RunningCluster far) {
        ClusterLinkHandle.requireLinkable(this, near, far);
        return new ClusterLinkHandle(addLink(
                name,
                seed -> LinkHandle.clusterOf(
                        name, new ClusterLinkEngine(name, ClusterParts.of(near), ClusterParts.of(far), seed))));
    }

    @Override
    public ServiceLink httpLink(String name, String address) {
        return new LinkHandle(addLink(
                name,
                seed -> StubLink.byHand(name, Relay.resolveUpstream(address), seed)
                        .cluster()));
    }

    /**
     * Returns the inside of a world.
     *
     * @throws IllegalArgumentException if the testkit has not made this world
     */
    public static JoinedWorld of(World world) {
        if (world instanceof JoinedWorld joined) {
            return joined;
        }
        throw new IllegalArgumentException(world.getClass() + " (expected: a world that the testkit has made)");
    }

    /**
     * Starts a link of any protocol that ends with this world.
     *
     * @param start gets the seed of the world
     * @throws IllegalArgumentException if the name is taken or is no word
     */
    public synchronized <L extends RunningCluster> L addLink(String name, LongFunction<L> start) {
        requireNew("link", name, "db");
        L link = start.apply(seed());
        if (timeline.isRecording()) {
            ClusterParts.of(link).history().ifPresent(History::start);
        }
        add(link);
        if (toxiproxy != null) {
            whenClosed.add(toxiproxy.add(link));
        }
        return link;
    }

    /** Starts the instances without the lock, because a factory can use the world. */
    @Override
    public Application application(String name, int instanceCount, InstanceFactory factory) {
        ApplicationEngine engine;
        synchronized (this) {
            requireNew("application", name, "shipper");
            ApplicationEngine.requireCount(instanceCount);
            engine = new ApplicationEngine(name, seed(), Objects.requireNonNull(factory, "factory"), this::members);
            add(new EngineHandle(engine));
        }
        return engine.start(instanceCount);
    }

    @Override
    public Application process(String name, int instanceCount, ProcessBuilder command) {
        return application(name, instanceCount, instance -> new InstanceProcess(command, instance, this::effects));
    }

    private void add(RunningCluster member) {
        ownLinks.add(member);
        moments.membersChanged();
        if (isOfUser) {
            RunningClusters.add(new RunningClusters.Member(member, true));
        }
    }

    private void requireNew(String what, String name, String example) {
        requireOpen();
        requireWord(what, name, example);
        if (timeline.nodeNames().stream().anyMatch(node -> node.matches(name + "(-\\d+)?"))
                || applications()
                        .anyMatch(
                                application -> application.application().name().equals(name))) {
            throw badName(what, name, example);
        }
    }

    /**
     * Checks the name of a link or an application.
     *
     * @throws IllegalArgumentException if the name is no word, or is reserved
     */
    public static void requireWord(String what, String name, String example) {
        if (!NAME.matcher(name).matches() || name.equals(LinkName.CLIENT) || name.equals("cluster")) {
            throw badName(what, name, example);
        }
    }

    private static IllegalArgumentException badName(String what, String name, String example) {
        return new IllegalArgumentException(what + ": \"" + name + "\" (expected: a word in lower case, such as "
                + example + ", that names no node, link or application)");
    }

    private Stream<ApplicationEngine> applications() {
        return members().stream()
                .map(ClusterParts::engine)
                .filter(ApplicationEngine.class::isInstance)
                .map(ApplicationEngine.class::cast);
    }

    /** {@return the moments of the application's work} */
    public Moments moments() {
        return moments;
    }

    private void requireOpen() {
        if (isClosed) {
            throw new IllegalStateException("the world is closed, because its test has ended");
        }
    }

    @Override
    public <T> Effects<T> effects(String name) {
        WorldEffects<T> effects = new WorldEffects<>(name, this::members, timeline, beginMicros, effectCounts);
        timeline.start();
        return effects;
    }

    /** {@return the checks of effects that a store has, such as the rows of a table} Each check reads them again, for its guarantee. */
    public EffectsCheck<String> checkOfStored(String name, Function<Guarantee, List<String>> values) {
        return new WorldEffects<String>(
                        name,
                        this::members,
                        timeline,
                        beginMicros,
                        any -> values.apply(Guarantee.AT_LEAST_ONCE).size())
                .check(values);
    }

    @Override
    public WorldFaults faults() {
        return new JoinedFaults(this::members, moments);
    }

    @Override
    public Await await() {
        return ConditionAwait.of(clusters, timeline::describe, (await, timeout) -> PlainRest.await(moments, await));
    }

    @Override
    public Journal journal() {
        return timeline;
    }

    @Override
    public History history() {
        return new WorldHistory(timeline);
    }

    /** {@return the journal and the history, as the page and the report of a failure read them} */
    public WorldTimeline timeline() {
        return timeline;
    }

    @Override
    public synchronized String toxiproxyUrl() {
        requireOpen();
        if (toxiproxy == null) {
            toxiproxy = Optional.ofNullable(outer)
                    .flatMap(JoinedWorld::startedToxiproxy)
                    .orElseGet(this::startToxiproxy);
            for (RunningCluster link : ownLinks) {
                whenClosed.add(toxiproxy.add(link));
            }
        }
        return toxiproxy.url();
    }

    private synchronized Optional<ToxiproxyServer> startedToxiproxy() {
        return Optional.ofNullable(toxiproxy);
    }

    private ToxiproxyServer startToxiproxy() {
        ToxiproxyServer server = new ToxiproxyServer(seed());
        whenClosed.add(server::close);
        Stream.concat(clusters().stream(), outerLinks.stream()).forEach(server::add);
        return server;
    }

    /** If the world of the test's class has the same clusters and a Toxiproxy server, this world uses the same server, with its proxies. */
    public synchronized void runInside(JoinedWorld ofClass) {
        if (ofClass.clusters().equals(clusters())) {
            outer = ofClass;
        }
    }

    /** {@return the applications, and then the clusters that have a check} */
    private List<RunningCluster> checked() {
        return Stream.concat(links().stream().filter(JoinedWorld::isApplication), clusters().stream())
                .filter(member ->
                        ClusterParts.of(member).engine().capabilities().contains(NodeCapability.CHECK))
                .toList();
    }

    @Override
    public CheckResult check() {
        return clusters.get(0).active().check(this::checkMembers);
    }

    /** As {@link #check}, for a check that the test has not asked for. It passes if all clusters are idle. */
    public CheckResult checkEvenIfIdle() {
        try {
            return checkMembers();
        } catch (NothingComparedException nothing) {
            return nothing.asResult();
        }
    }

    /** A cluster without a result does not hide the broken promise of another cluster. */
    private CheckResult checkMembers() {
        List<CheckResult> results = new ArrayList<>();
        List<CheckFailedError> failures = new ArrayList<>();
        List<ClusterStateException> unknown = new ArrayList<>();
        List<NothingComparedException> idle = new ArrayList<>();
        for (RunningCluster cluster : checked()) {
            try {
                results.add(cluster.check());
            } catch (CheckFailedError failure) {
                failures.add(failure);
                results.add(failure.result());
            } catch (NothingComparedException nothing) {
                idle.add(nothing);
            } catch (ClusterStateException reason) {
                unknown.add(reason);
            }
        }
        CheckResult all = new CheckResult(
                results.stream()
                        .flatMap(result -> result.anomalies().stream())
                        .limit(CheckResult.MAX_ANOMALIES)
                        .toList(),
                results.stream().map(CheckResult::summary).collect(Collectors.joining("; ")));
        if (!failures.isEmpty()) {
            throw new CheckFailedError(
                    all, failures.stream().map(CheckFailedError::getMessage).collect(Collectors.joining("\n")));
        }
        if (!unknown.isEmpty()) {
            throw unknown.get(0);
        }
        if (results.isEmpty()) {
            throw idle.stream()
                    .findFirst()
                    .orElseGet(() -> new NothingComparedException(
                            "the testkit knows no promises of these servers (expected: a check of effects)"));
        }
        return all;
    }

    @Override
    public void report(Path file) {
        try (OutputStream out = Files.newOutputStream(file)) {
            new Report("World", "", beginMicros).write(timeline, out);
        } catch (IOException e) {
            throw new UncheckedIOException(file + " cannot be written: " + e, e);
        }
    }

    @Override
    public void close() {
        List<Runnable> closings = new ArrayList<>();
        synchronized (this) {
            isClosed = true;
            closings.add(moments::close);
            closings.addAll(whenClosed);
            whenClosed.clear();
            // An instance may need its links to close in order.
            ownLinks.stream()
                    .sorted(Comparator.comparing(member -> !isApplication(member)))
                    .forEach(member -> closings.add(member::close));
        }
        Closings.runAll(closings);
    }

    private static boolean isApplication(RunningCluster member) {
        return ClusterParts.of(member).engine() instanceof ApplicationEngine;
    }
}
