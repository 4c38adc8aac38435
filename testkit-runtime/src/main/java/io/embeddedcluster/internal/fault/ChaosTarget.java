package io.embeddedcluster.internal.fault;

import io.embeddedcluster.fault.ApplicationFault;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.fault.Zone;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.edge.RequestVerdict;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.DurationText;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.world.ClusterStateException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One cluster as a schedule of faults sees it. This class suits a system whose nodes are all alike, and asks the {@link Engine} for the rest. A
 * system with several kinds of nodes overrides some methods.
 *
 * <p>Threading: any thread but an event loop.
 */
public class ChaosTarget {

    /** The share of the answers that {@link FaultKind#LOSE_ANSWERS} loses. */
    private static final double SHARE_OF_ANSWERS = 0.3;

    final Engine engine;
    final ActiveFaults active;
    final FaultInjector faults;
    private final Supplier<? extends List<? extends ClusterNode>> nodes;
    private volatile @Nullable List<FaultType.Draw> draws;

    /** Makes the target of a running cluster. */
    public ChaosTarget(
            Engine engine,
            ActiveFaults active,
            FaultInjector faults,
            Supplier<? extends List<? extends ClusterNode>> nodes) {
        this.engine = engine;
        this.active = active;
        this.faults = faults;
        this.nodes = nodes;
    }

    /** {@return the nodes from which the seed selects one for each fault} */
    protected List<? extends ClusterNode> candidates() {
        return nodes.get();
    }

    /** {@return whether the system knows this kind of fault} */
    protected boolean has(FaultKind kind) {
        return switch (kind) {
            case KILL_CONTROLLER, KILL_QUORUM_LEADER -> false;
            case CRASH_AT_WRITE, SLOW_DISK -> engine.writesToDisks();
            default -> true;
        };
    }

    /** {@return the capabilities that the engine needs to inject this kind of fault, and to end it} */
    protected List<Capability> needs(FaultKind kind) {
        return FaultKindActions.needs(kind);
    }

    /** {@return the capabilities without which the catalogue lacks this kind of fault} A refusal names them. */
    protected List<Capability> needs(ApplicationFault kind) {
        return kind == ApplicationFault.OUTAGE || kind == ApplicationFault.ANY
                ? List.of(NodeCapability.LINK_FAULTS)
                : List.of();
    }

    final boolean supports(FaultKind kind) {
        return has(kind)
                && !lacksZonesFor(kind)
                && engine.suits(kind)
                && engine.capabilities().containsAll(needs(kind));
    }

    /** The fault of a zone hits the zone of the node that the seed has selected, so each candidate must lie in a zone. */
    final boolean lacksZonesFor(FaultKind kind) {
        return FaultKindActions.hitsZone(kind)
                && (faults.zones().size() < 2
                        || candidates().stream().anyMatch(node -> zoneOf(node).isEmpty()));
    }

    final Optional<Zone> zoneOf(ClusterNode node) {
        return faults.zones().stream()
                .filter(zone -> zone.nodes().contains(node))
                .findFirst();
    }

    /** {@return the faults that the servers of any system have} */
    public final Stream<FaultType> commonFaultTypes() {
        return new ServerFaultTypes(engine, faults, nodes).all();
    }

    /** {@return the faults of the catalogue that a kind stands for} A seed draws from this list, so the order of the catalogue must not matter. */
    final List<FaultType.Draw> supported(ApplicationFault kind) {
        List<FaultType.Draw> all = draws;
        if (all == null) {
            all = Stream.concat(faults.adapter().faultTypes().stream(), commonFaultTypes())
                    .flatMap(faultType -> faultType.draw().stream())
                    .sorted(Comparator.comparing(FaultType.Draw::kind))
                    .toList();
            draws = all;
        }
        return all.stream()
                .filter(draw -> kind == ApplicationFault.ANY || draw.kind() == kind)
                .toList();
    }

    /** {@return whether the cluster has the nodes for a fault at present, and can survive it} */
    protected boolean isPossible(FaultKind kind) {
        return true;
    }

    /**
     * Returns the node that gets a fault; empty if no node has the role that the fault needs. It may have one later.
     *
     * @param drawn the node that the seed has selected, for a fault that needs no role
     */
    protected Optional<ClusterNode> aim(FaultKind kind, ClusterNode drawn, RandomGenerator random) {
        List<String> leaders = kind == FaultKind.KILL_LEADER ? engine.leaders() : List.of();
        String name = leaders.isEmpty() ? drawn.name() : anyOf(leaders, random);
        return nodes.get().stream()
                .<ClusterNode>map(node -> node)
                .filter(node -> node.name().equals(name))
                .findFirst();
    }

    /** {@return the requests to a node whose answers {@link FaultKind#LOSE_ANSWERS} can lose} */
    protected RequestChoice requestsToLose(ClusterNode node) {
        return RequestChoice.any(engine, active, node.name());
    }

    /** Makes a node serve some requests of clients, and reset the connection instead of the answer. */
    final Fault loseAnswers(ClusterNode node, String stream) {
        return requestsToLose(node)
                .firing(firing -> firing.withProbability(SHARE_OF_ANSWERS).drawingFrom(stream))
                .disturb("lose answer", RequestVerdict.PASS, new Verdict.Reset(), false, () -> {});
    }

    /** Splits a node from the other nodes. The only node of a cluster is split from its clients. */
    final Fault split(ClusterNode node) {
        return nodes.get().size() > 1 ? faults.isolate(node) : faults.split(Set.of(node), Set.of(faults.clients()));
    }

    /** {@return whether the cluster can take the next fault} */
    public boolean hasRecovered() {
        return areAllUp() && engine.hasRecovered();
    }

    /**
     * Starts these nodes unless they run already. If all nodes run then, waits until the cluster has recovered.
     *
     * @throws RuntimeException if a node cannot start, or if the cluster does not recover in time
     */
    public void restart(List<? extends ClusterNode> absent) {
        absent.stream().filter(node -> !node.isRunning()).forEach(ClusterNode::start);
        if (!absent.isEmpty() && areAllUp()) {
            awaitRecovery();
        }
    }

    private boolean areAllUp() {
        return nodes.get().stream().allMatch(node -> node.isRunning() && !node.isPaused());
    }

    /** Waits until the cluster has recovered. Fails as the other waits of the system do. */
    protected void awaitRecovery() {
        String what = "the nodes " + nodes.get() + " have recovered";
        Duration limit = engine.waitLimit();
        if (!Polling.await(what, limit, this::hasRecovered)) {
            throw new ClusterStateException("waited " + DurationText.of(limit) + " until " + what + ", in vain");
        }
    }

    /** {@return an element that these random numbers select} */
    protected static <T> T anyOf(List<T> list, RandomGenerator random) {
        return list.get(random.nextInt(list.size()));
    }

    /** {@return an element that these random numbers select; empty if the list is empty} */
    public static <T> Optional<T> oneOf(List<T> list, RandomGenerator random) {
        return list.isEmpty() ? Optional.empty() : Optional.of(anyOf(list, random));
    }
}
