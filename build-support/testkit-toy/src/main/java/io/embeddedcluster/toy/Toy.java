package io.embeddedcluster.toy;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.RequestFaults;
import io.embeddedcluster.internal.fault.EngineHandle;
import io.embeddedcluster.internal.fault.ReplicaSetHandle;
import io.embeddedcluster.internal.fault.RequestInjector;
import io.embeddedcluster.world.ReplicaSet;
import java.util.List;
import java.util.Set;

/** The handle of a running cluster, for tests. */
final class Toy extends EngineHandle {

    private final ToyEngine engine;

    /** @param seed of all random numbers; 0 for a random seed */
    Toy(long seed) {
        this(new ToyEngine(seed));
    }

    private Toy(ToyEngine engine) {
        super(engine);
        this.engine = engine;
    }

    /** Waits until a node leads, and returns this node. */
    ClusterNode leader() {
        return nodes().get(engine.leader() - 1);
    }

    /** {@return the nodes, with the words for a failover} */
    ReplicaSet replicaSet() {
        return new ReplicaSetHandle(this, engine.replicaState());
    }

    /** Selects the {@code PUT} requests of clients to a node. */
    RequestFaults<?> puts(ClusterNode node) {
        return new RequestInjector.Plain(on(node.name()).requests("PUT", Set.of("PUT")));
    }

    /** {@return all values that were put, as {@code key=value}, oldest first} */
    List<String> log() {
        return engine.log();
    }
}
