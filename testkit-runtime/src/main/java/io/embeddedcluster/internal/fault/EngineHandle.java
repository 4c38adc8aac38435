package io.embeddedcluster.internal.fault;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.history.History;
import io.embeddedcluster.history.Journal;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.world.Await;
import io.embeddedcluster.world.RunningCluster;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * The handle of a cluster of any system. It needs only an engine. The public handle of a system is a {@link ForwardingCluster} of this handle.
 *
 * <p>Threading: any thread but an event loop.
 */
public class EngineHandle implements RunningCluster {

    private final Engine engine;
    private final ActiveFaults active;
    private final FaultInjector faults;

    /** Makes the handle of a running cluster that has no topics. */
    public EngineHandle(Engine engine) {
        this(engine, (active, nodes) -> new FaultInjector(engine, active, nodes));
    }

    /**
     * Makes the handle of a running cluster whose system has its own subclass of {@link FaultInjector}.
     *
     * @param faults gets the active faults and the nodes of this handle
     */
    public EngineHandle(Engine engine, BiFunction<ActiveFaults, Supplier<List<ClusterNode>>, FaultInjector> faults) {
        this.engine = engine;
        this.active = new ActiveFaults(engine);
        this.faults = faults.apply(active, () -> nodesOf(engine));
    }

    @Override
    public final List<ClusterNode> nodes() {
        return nodesOf(engine);
    }

    private static List<ClusterNode> nodesOf(Engine engine) {
        return engine.nodes().stream()
                .<ClusterNode>map(node -> new NodeHandle(engine, node))
                .toList();
    }

    @Override
    public final FaultInjector faults() {
        return faults;
    }

    /** {@return the faults that are in force, for a system with faults of its own} */
    public final ActiveFaults activeFaults() {
        return active;
    }

    /** {@return an injector of faults into one node} */
    public final NodeInjector on(String node) {
        return new NodeInjector(engine, active, Set.of(node));
    }

    @Override
    public final CheckResult check() {
        engine.requireOpen(NodeCapability.CHECK, "a check");
        CheckResult result = active.check(engine::check);
        if (!result.isValid()) {
            throw new CheckFailedError(result, result.anomalies().get(0) + "\n" + describe());
        }
        return result;
    }

    @Override
    public String describe() {
        StringBuilder text = new StringBuilder("cluster: seed=" + seed());
        nodes().forEach(node -> text.append("\n  ")
                .append(node)
                .append(' ')
                .append(node.address())
                .append(!node.isRunning() ? " down" : node.isPaused() ? " paused" : " up"));
        active.all().forEach(fault -> text.append("\n  fault: ").append(fault));
        return text.toString();
    }

    @Override
    public final Await await() {
        return ConditionAwait.of(this);
    }

    @Override
    public final History history() {
        return engine.history();
    }

    @Override
    public final long seed() {
        return engine.seed();
    }

    @Override
    public final Journal journal() {
        return engine.journal();
    }

    @Override
    public final void close() {
        active.closeCluster(engine::close);
        engine.effects().unusedChecks().requireNone();
    }
}
