package io.embeddedcluster.internal.fault;

import io.embeddedcluster.fault.ClusterFaults;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.fault.FaultTarget;
import io.embeddedcluster.fault.Zone;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.NodeCapability;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Turns a kind of fault into a fault at one node, and ends it later. */
final class FaultKindActions {

    private FaultKindActions() {}

    /** {@return the capabilities that any engine needs to inject this kind of fault, and to end it} */
    static List<Capability> needs(FaultKind kind) {
        return switch (kind) {
            case KILL_LEADER, KILL_CONTROLLER, KILL_QUORUM_LEADER, KILL_ZONE ->
                List.of(NodeCapability.KILL, NodeCapability.RESTART);
            case SHUTDOWN -> List.of(NodeCapability.SHUTDOWN, NodeCapability.RESTART);
            case POWER_LOSS -> List.of(NodeCapability.POWER_LOSS, NodeCapability.RESTART);
            case PAUSE, PAUSE_ZONE -> List.of(NodeCapability.PAUSE);
            case SPLIT, LAG, RESET, REFUSE, SPLIT_ZONE, LAG_ZONE -> List.of(NodeCapability.LINK_FAULTS);
            case LOSE_ANSWERS -> List.of(NodeCapability.REQUEST_FAULTS);
            case CRASH_AT_WRITE -> List.of(NodeCapability.DISK_FAULTS, NodeCapability.RESTART);
            case SLOW_DOWN -> List.of(NodeCapability.SLOW_DOWN);
            case SLOW_DISK -> List.of(NodeCapability.DISK_FAULTS);
            case WRONG_CLOCK -> List.of(NodeCapability.CLOCK_FAULTS);
        };
    }

    static boolean hitsZone(FaultKind kind) {
        return switch (kind) {
            case KILL_ZONE, PAUSE_ZONE, SPLIT_ZONE, LAG_ZONE -> true;
            default -> false;
        };
    }

    /** {@return the node that a fault hits, or the zone of this node} */
    static FaultTarget subject(FaultKind kind, ChaosTarget target, ClusterNode node) {
        return hitsZone(kind) ? zone(target, node) : node;
    }

    private static Zone zone(ChaosTarget target, ClusterNode node) {
        return target.zoneOf(node).orElseThrow();
    }

    /** Injects a fault, and returns the function that ends it; null if the fault is over already. */
    static @Nullable Runnable begin(FaultKind kind, Choices.Choice choice, ClusterNode node) {
        ChaosTarget target = choice.target();
        ClusterFaults faults = target.faults;
        int amount = choice.amount();
        return switch (kind) {
            case KILL_LEADER, KILL_CONTROLLER, KILL_QUORUM_LEADER -> stop(node, node::kill);
            case SHUTDOWN -> stop(node, node::shutdown);
            case POWER_LOSS -> stop(node, node::powerLoss);
            case PAUSE -> {
                node.pause();
                yield () -> resume(node);
            }
            case SPLIT -> target.split(node)::close;
            case LAG -> faults.lag(node, Duration.ofMillis(amount))::close;
            case RESET -> {
                int unusedCount = faults.clients().to(node).reset();
                yield null;
            }
            case REFUSE -> faults.clients().refusedBy(node)::close;
            case LOSE_ANSWERS -> target.loseAnswers(node, choice.stream())::close;
            case CRASH_AT_WRITE -> {
                Fault crash = ((DiskInjector) faults.disk(node))
                        .drawingFrom(choice.stream())
                        .once()
                        .crashAtWrite();
                yield () -> {
                    crash.close();
                    start(node);
                };
            }
            case SLOW_DOWN ->
                new NodeInjector(target.engine, target.active, Set.of(node.name())).slowDown(amount)::close;
            case SLOW_DISK -> faults.disk(node).syncTakes(Duration.ofMillis(amount))::close;
            case WRONG_CLOCK -> faults.clock(node).ahead(Duration.ofMinutes(amount))::close;
            case KILL_ZONE -> {
                Zone zone = zone(target, node);
                zone.kill();
                yield () -> zone.nodes().reversed().forEach(FaultKindActions::start);
            }
            case PAUSE_ZONE -> {
                Zone zone = zone(target, node);
                zone.pause();
                yield () -> zone.nodes().reversed().forEach(FaultKindActions::resume);
            }
            case SPLIT_ZONE -> faults.isolate(zone(target, node))::close;
            case LAG_ZONE -> faults.lag(zone(target, node), Duration.ofMillis(amount))::close;
        };
    }

    /** {@return a function that only takes the turn in which the fault would end; a reset has no such turn} */
    static @Nullable Runnable leaveOut(FaultKind kind) {
        return kind == FaultKind.RESET ? null : () -> {};
    }

    private static Runnable stop(ClusterNode node, Runnable how) {
        how.run();
        return () -> start(node);
    }

    /** Starts a node, unless the test has started it already. */
    private static void start(ClusterNode node) {
        if (!node.isRunning()) {
            node.start();
        }
    }

    private static void resume(ClusterNode node) {
        if (node.isPaused()) {
            node.resume();
        }
    }
}
