package io.embeddedcluster.internal.fault;

import io.embeddedcluster.fault.CertificateFaults;
import io.embeddedcluster.fault.Clients;
import io.embeddedcluster.fault.ClockFaults;
import io.embeddedcluster.fault.ClusterFaults;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.DiskFaults;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultSchedule;
import io.embeddedcluster.fault.FaultTarget;
import io.embeddedcluster.fault.LinkFaults;
import io.embeddedcluster.fault.Toxic;
import io.embeddedcluster.fault.Zone;
import io.embeddedcluster.internal.catalog.SystemAdapter;
import io.embeddedcluster.internal.catalog.SystemTraffic;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.Firing;
import io.embeddedcluster.internal.engine.InjectedFault;
import io.embeddedcluster.internal.engine.LinkName;
import io.embeddedcluster.internal.engine.NodeCapability;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Injects faults into the nodes of one cluster and the network between them. Threading: any thread but an event loop. */
public class FaultInjector implements ClusterFaults {

    private final Engine engine;
    final ActiveFaults active;
    private final Supplier<? extends List<? extends ClusterNode>> nodes;
    private @Nullable ChaosTarget target;
    private final RecordFiles recordFiles;
    private final Clients clients = new AllClients();
    final List<Predicate<EdgeRequest>> injectedClients = new CopyOnWriteArrayList<>();

    /**
     * Makes the faults of a cluster that has no topics.
     *
     * @param nodes the handles of all nodes that the cluster has now
     */
    public FaultInjector(Engine engine, ActiveFaults active, Supplier<? extends List<? extends ClusterNode>> nodes) {
        this(engine, active, nodes, (node, topic) -> {
            throw new IllegalArgumentException("topic: " + topic + ", but " + node
                    + " has no topics (expected: another fault of the disk, such as tears)");
        });
    }

    /**
     * Makes the faults of a cluster.
     *
     * @param nodes the handles of all nodes that the cluster has now
     */
    public FaultInjector(
            Engine engine,
            ActiveFaults active,
            Supplier<? extends List<? extends ClusterNode>> nodes,
            RecordFiles recordFiles) {
        this.engine = engine;
        this.active = active;
        this.nodes = nodes;
        this.recordFiles = recordFiles;
    }

    @Override
    public Fault split(Set<? extends FaultTarget> oneSide, Set<? extends FaultTarget> otherSide) {
        Set<String> one = names(oneSide);
        Set<String> other = names(otherSide);
        for (String name : one) {
            if (other.contains(name)) {
                throw new IllegalArgumentException(name + " is on both sides of the split");
            }
        }
        List<LinkName> links = new ArrayList<>();
        one.forEach(from -> other.forEach(to -> addBoth(links, new LinkName(from, to))));
        return chosen(links).add(new Toxic.Cut(), "split " + one + " from " + other);
    }

    private Set<String> names(Set<? extends FaultTarget> side) {
        if (side.isEmpty()) {
            throw new IllegalArgumentException("one side of the split is empty (expected: at least one node)");
        }
        return side.stream()
                .flatMap(ZoneHandle::members)
                .map(this::nameOf)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private String nameOf(FaultTarget target) {
        if (!clients.equals(target)) {
            requireAmong(nodes.get(), target);
        }
        return target.name();
    }

    /**
     * Refuses a target from another cluster.
     *
     * @param all the nodes of this cluster
     * @throws IllegalArgumentException if the target is not one of them
     */
    public static void requireAmong(Collection<? extends FaultTarget> all, FaultTarget target) {
        if (!all.contains(target)) {
            throw new IllegalArgumentException(
                    target
                            + " is not a node of this cluster (expected: a node that this cluster returns, as in cluster.broker(1))");
        }
    }

    private static void addBoth(List<LinkName> links, LinkName link) {
        links.add(link);
        links.add(link.reversed());
    }

    private LinkInjector chosen(List<LinkName> links) {
        return new LinkInjector(engine, active, List.copyOf(links), 1);
    }

    @Override
    public Fault isolate(FaultTarget node) {
        return split(Set.of(node), Set.copyOf(nodesOutside(node)));
    }

    private List<? extends ClusterNode> nodesOutside(FaultTarget target) {
        List<? extends FaultTarget> inside = ZoneHandle.members(target).toList();
        return nodes.get().stream().filter(node -> !inside.contains(node)).toList();
    }

    @Override
    public Fault lag(FaultTarget node, Duration latency) {
        List<LinkName> links = new ArrayList<>(linkNames(clients, node));
        nodesOutside(node).forEach(other -> links.addAll(linkNames(other, node)));
        return chosen(links)
                .add(new Toxic.Latency(latency, Duration.ZERO), node.name() + " lags by " + latency.toMillis() + " ms");
    }

    @Override
    public Fault outage() {
        List<String> names = nodes.get().stream().map(ClusterNode::name).toList();
        String description = "outage of " + names;
        active.require(NodeCapability.LINK_FAULTS, description);
        List<InjectedFault> refusals =
                names.stream().map(node -> engine.links().turnAway(node, false)).toList();
        Fault outage = active.add(description, InjectedFault.of(() -> 1, () -> refusals.forEach(InjectedFault::end)));
        int unusedCount = chosen(names.stream()
                        .map(node -> new LinkName(LinkName.CLIENT, node))
                        .toList())
                .reset();
        return outage;
    }

    @Override
    public LinkFaults link(FaultTarget from, FaultTarget to) {
        return selected(linkNames(from, to));
    }

    @Override
    public LinkFaults between(FaultTarget one, FaultTarget other) {
        List<LinkName> links = new ArrayList<>();
        linkNames(one, other).forEach(link -> addBoth(links, link));
        return selected(links);
    }

    private LinkInjector selected(List<LinkName> links) {
        return new LinkInjector(engine, active.beginChain("the links " + links, "cut()"), List.copyOf(links), 1);
    }

    private List<LinkName> linkNames(FaultTarget from, FaultTarget to) {
        List<LinkName> links = new ArrayList<>();
        for (String sender : names(Set.of(from))) {
            for (String receiver : names(Set.of(to))) {
                if (sender.equals(receiver)) {
                    throw new IllegalArgumentException(sender + " has no link to itself");
                }
                links.add(new LinkName(sender, receiver));
            }
        }
        return links;
    }

    /** {@return the zones in which the nodes lie now, sorted by rack} */
    public List<Zone> zones() {
        return List.of();
    }

    @Override
    public Clients clients() {
        return clients;
    }

    @Override
    public DiskFaults disk(FaultTarget node) {
        return new DiskInjector(
                engine, beginChain("the disk", node, "full()"), nodeName(node), recordFiles, Firing.ALWAYS);
    }

    @Override
    public ClockFaults clock(FaultTarget node) {
        return new ClockInjector(engine, beginChain("the clock", node, "ahead(time)"), nodeName(node));
    }

    @Override
    public CertificateFaults certificate(FaultTarget node) {
        return new CertificateInjector(engine, beginChain("the certificate", node, "expired()"), nodeName(node));
    }

    private ActiveFaults beginChain(String part, FaultTarget node, String lastCall) {
        return active.beginChain(part + " of " + nodeName(node), lastCall);
    }

    /**
     * Returns the name of a node.
     *
     * @throws IllegalArgumentException if the target is not a node of this cluster
     */
    public final String nodeName(FaultTarget target) {
        if (clients.equals(target)) {
            throw new IllegalArgumentException("clients are no node of this cluster");
        }
        if (target instanceof Zone zone) {
            throw new IllegalArgumentException(
                    zone.name() + " is a zone (expected: a single node for this fault, one of " + zone.nodes() + ")");
        }
        return nameOf(target);
    }

    @Override
    public FaultSchedule schedule(long seed) {
        return SeededSchedule.ofTest(() -> List.of(target()), seed);
    }

    final synchronized ChaosTarget target() {
        if (target == null) {
            target = newTarget();
        }
        return target;
    }

    /** {@return this cluster as a schedule sees it} */
    protected ChaosTarget newTarget() {
        return new ChaosTarget(engine, active, this, nodes);
    }

    /** {@return this cluster as applications and explorations see it} */
    protected SystemAdapter adapter() {
        return new SystemAdapter(engine.name() + ".nodes", nodes, new SystemTraffic());
    }

    @Override
    public void heal() {
        active().forEach(Fault::close);
    }

    @Override
    public List<Fault> active() {
        return active.all();
    }

    private final class AllClients implements Clients {

        @Override
        public String name() {
            return LinkName.CLIENT;
        }

        @Override
        public LinkFaults to(FaultTarget node) {
            return link(this, node);
        }

        @Override
        public LinkFaults from(FaultTarget node) {
            return link(node, this);
        }

        @Override
        public Fault refusedBy(FaultTarget node) {
            return turnAway(nodeName(node), false, " refuses connections");
        }

        @Override
        public Fault ignoredBy(FaultTarget node) {
            return turnAway(nodeName(node), true, " ignores connections");
        }

        private Fault turnAway(String node, boolean isSilent, String what) {
            active.require(NodeCapability.LINK_FAULTS, node + what);
            return active.add(node + what, engine.links().turnAway(node, isSilent));
        }

        @Override
        public String toString() {
            return name();
        }
    }
}
