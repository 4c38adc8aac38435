package io.embeddedcluster.internal.world;

import io.embeddedcluster.fault.Clients;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultSchedule;
import io.embeddedcluster.fault.FaultTarget;
import io.embeddedcluster.fault.Toxic;
import io.embeddedcluster.internal.caller.PlainThreads;
import io.embeddedcluster.internal.engine.InjectedFault;
import io.embeddedcluster.internal.engine.LinkName;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.fault.SeededSchedule;
import io.embeddedcluster.internal.fault.ZoneHandle;
import io.embeddedcluster.internal.moment.MomentInjector;
import io.embeddedcluster.internal.moment.Moments;
import io.embeddedcluster.world.MomentFaults;
import io.embeddedcluster.world.WorldFaults;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The faults of all members of a world. Threading: any thread but an event loop. */
record JoinedFaults(Supplier<List<ClusterParts>> members, Moments moments) implements WorldFaults {

    private static final String UNUSED_LINK =
            "No data has passed between the clusters (expected: a client with the properties() of world.link(name, near, far)).";

    /**
     * A member of one side of a split.
     *
     * @param owner the cluster or link of a node; empty for the clients
     */
    private record End(Optional<ClusterParts> owner, String name, String address) {}

    @Override
    public Fault split(Set<? extends FaultTarget> oneSide, Set<? extends FaultTarget> otherSide) {
        List<End> one = ends(oneSide);
        List<End> other = ends(otherSide);
        Map<ClusterParts, Set<LinkName>> links = new LinkedHashMap<>();
        for (End from : one) {
            for (End to : other) {
                if (from.equals(to)) {
                    throw new IllegalArgumentException(from.name() + " is on both sides of the split");
                }
                addLinks(links, from, to);
                addLinks(links, to, from);
                clusterLinks(from, to).forEach(link -> addLinks(links, link, to));
                clusterLinks(to, from).forEach(link -> addLinks(links, link, from));
            }
        }
        String description = "split " + one.stream().map(End::name).toList() + " from "
                + other.stream().map(End::name).toList();
        links.keySet().forEach(owner -> owner.active().require(NodeCapability.LINK_FAULTS, description));
        List<InjectedFault> cuts = new ArrayList<>();
        links.forEach((owner, own) -> cuts.add(owner.engine().links().disturb(own, description, new Toxic.Cut(), 1)));
        Fault split = members.get()
                .get(0)
                .active()
                .add(
                        description,
                        InjectedFault.of(
                                () -> cuts.stream()
                                        .mapToLong(InjectedFault::timesFired)
                                        .sum(),
                                () -> cuts.forEach(InjectedFault::end)));
        if (one.stream().anyMatch(from -> other.stream().anyMatch(to -> areTwinClusters(from, to)))) {
            members.get().get(0).active().explain(split, () -> UNUSED_LINK, () -> {});
            return split;
        }
        // Nodes may have nothing to say to each other.
        return Stream.concat(one.stream(), other.stream())
                        .allMatch(end -> end.owner().isPresent())
                ? split.mayNotFire()
                : split;
    }

    /** {@return the links over which the clients beside one node reach the other node} */
    private Stream<End> clusterLinks(End near, End far) {
        return members.get().stream()
                .filter(member -> member.engine() instanceof ClusterLinkEngine link
                        && near.owner().isPresent()
                        && far.owner().isPresent()
                        && link.leads(near.owner().get(), far.owner().get()))
                .map(member -> new End(Optional.of(member), member.name(), ""));
    }

    /** {@return whether two nodes belong to clusters of one system with different names} Only a client can connect such clusters. */
    private static boolean areTwinClusters(End one, End other) {
        if (one.owner().isEmpty() || other.owner().isEmpty()) {
            return false;
        }
        ClusterParts first = one.owner().get();
        ClusterParts second = other.owner().get();
        return first.cluster().getClass() == second.cluster().getClass()
                && !first.addresses().keyPrefix().equals(second.addresses().keyPrefix());
    }

    /** A node knows a node of another cluster only by its address. */
    private static void addLinks(Map<ClusterParts, Set<LinkName>> links, End node, End peer) {
        node.owner().ifPresent(owner -> {
            boolean isOutside = peer.owner().isPresent() && !peer.owner().equals(node.owner());
            LinkName link = new LinkName(node.name(), isOutside ? peer.address() : peer.name());
            links.computeIfAbsent(owner, first -> new LinkedHashSet<>()).addAll(List.of(link, link.reversed()));
        });
    }

    private List<End> ends(Set<? extends FaultTarget> side) {
        if (side.isEmpty()) {
            throw new IllegalArgumentException("one side of the split is empty (expected: at least one node)");
        }
        return side.stream()
                .flatMap(ZoneHandle::members)
                .map(this::end)
                .sorted(Comparator.comparing(End::name))
                .toList();
    }

    private End end(FaultTarget target) {
        if (target instanceof Clients) {
            return new End(Optional.empty(), LinkName.CLIENT, "");
        }
        FaultTarget wanted = target instanceof LinkHandle link ? link.node() : target;
        return members.get().stream()
                .flatMap(member -> member.nodes().stream()
                        .filter(wanted::equals)
                        .map(node -> new End(Optional.of(member), node.name(), node.address())))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(target.name()
                        + " does not belong to this world (expected: a node of its clusters, a link, or clients())"));
    }

    @Override
    public FaultTarget clients() {
        return members.get().get(0).faults().clients();
    }

    @Override
    public FaultSchedule schedule(long seed) {
        return SeededSchedule.ofTest(SeededSchedule.forAll(members, seed).targets(), seed);
    }

    @Override
    public MomentFaults at(String moment) {
        return MomentInjector.at(moments, moment, () -> PlainThreads.show(moments));
    }

    @Override
    public List<Fault> active() {
        return members.get().stream()
                .flatMap(member -> member.faults().active().stream())
                .toList();
    }

    @Override
    public void heal() {
        active().forEach(Fault::close);
    }
}
