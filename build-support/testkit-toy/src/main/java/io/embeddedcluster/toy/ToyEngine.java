package io.embeddedcluster.toy;

import io.embeddedcluster.check.Anomaly;
import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.internal.effect.NothingComparedException;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.CatchUp;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.engine.ReplicaState;
import io.embeddedcluster.internal.engine.live.DiskPolicy;
import io.embeddedcluster.internal.engine.live.LiveEngine;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.engine.live.SlotControl;
import io.embeddedcluster.internal.host.DiskSpace;
import io.embeddedcluster.internal.host.NodeName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Runs a cluster of three nodes. */
final class ToyEngine extends LiveEngine {

    private static final List<NodeName> NAMES =
            List.of(NodeName.of("toy", 1), NodeName.of("toy", 2), NodeName.of("toy", 3));

    private final LiveNodes live;
    private final List<NodeSlot<ToyNode>> slots = new ArrayList<>();
    private final List<NodeControl> controls = new ArrayList<>();
    private final Queue<String> promised = new ConcurrentLinkedQueue<>();

    ToyEngine(long seed) {
        this(new LiveNodes(LiveNodes.seedFor(seed)));
    }

    private ToyEngine(LiveNodes live) {
        super(live);
        this.live = live;
        DiskPolicy disk = new DiskPolicy(DiskSpace.unlimited(), false);
        for (NodeName name : NAMES) {
            slots.add(live.add(
                    name,
                    0,
                    disk,
                    host -> new ToyNode(host, NAMES, (node, event) -> promised.add(((ToyPut) event).entry()))));
            controls.add(new SlotControl(slots.size(), slots.get(slots.size() - 1)));
        }
        slots.forEach(NodeSlot::start);
        leader();
        live.markUp();
    }

    /** Waits until a node leads, and returns its id. */
    int leader() {
        List<String> leaders = new ArrayList<>();
        live.await("one node leads", () -> {
            leaders.clear();
            leaders.addAll(leaders());
            return leaders.size() == 1;
        });
        return NAMES.indexOf(new NodeName(leaders.get(0))) + 1;
    }

    @Override
    public List<String> leaders() {
        return slots.stream()
                .filter(ToyEngine::leads)
                .map(slot -> slot.name().value())
                .toList();
    }

    @Override
    public boolean hasRecovered() {
        return leaders().size() == 1;
    }

    ReplicaState replicaState() {
        return new ReplicaState("the map", () -> leaders().stream().findFirst(), () -> new CatchUp(this::positions));
    }

    private Optional<CatchUp.Positions> positions() {
        List<Long> sizes = slots.stream()
                .flatMap(slot ->
                        slot.ask("show its log", node -> (long) node.log().size()).stream())
                .toList();
        return sizes.size() == slots.size() && hasRecovered()
                ? Optional.of(new CatchUp.Positions(Collections.max(sizes), sizes))
                : Optional.empty();
    }

    List<String> log() {
        return slots.get(leader() - 1).ask("show its log", ToyNode::log).orElseThrow();
    }

    private static boolean leads(NodeSlot<ToyNode> slot) {
        return slot.ask("say whether it leads", ToyNode::hasAppliedAllAsLeader).orElse(false);
    }

    @Override
    public String name() {
        return "toy";
    }

    @Override
    public Set<Capability> capabilities() {
        return Set.of(NodeCapability.values());
    }

    @Override
    public List<NodeControl> nodes() {
        return controls;
    }

    /** Each value that a node confirmed to a client must be in the log of the leader. */
    @Override
    public CheckResult check() {
        List<String> answered = List.copyOf(promised);
        Set<String> stored = Set.copyOf(log());
        List<Anomaly> lost = answered.stream()
                .filter(put -> !stored.contains(put))
                .map(put -> new Anomaly("lost-write", put))
                .toList();
        return NothingComparedException.unless(
                !answered.isEmpty(),
                new CheckResult(lost, answered.size() + " values"),
                "no node has confirmed a value");
    }
}
