package io.embeddedcluster.redis;

import io.embeddedcluster.fault.FaultTarget;
import io.embeddedcluster.internal.fault.ActiveFaults;
import io.embeddedcluster.internal.fault.FaultInjector;
import io.embeddedcluster.internal.fault.RecordFiles;
import io.embeddedcluster.redis.internal.engine.RedisEngine;
import java.util.Collection;
import java.util.function.Supplier;

/** Injects faults into Redis servers. Threading: any thread but an event loop. */
public final class RedisFaults extends FaultInjector {

    /** Refuses the faults that damage the records of a topic. */
    static final RecordFiles NO_RECORD_FILES = (node, topic) -> {
        throw new IllegalArgumentException(
                "topic: " + topic + ", but Redis has no topics (expected: another fault of the disk, such as tears)");
    };

    private final RedisEngine engine;
    private final ActiveFaults active;

    RedisFaults(RedisEngine engine, ActiveFaults active, Supplier<? extends Collection<? extends FaultTarget>> nodes) {
        super(engine, active, nodes, NO_RECORD_FILES);
        this.engine = engine;
        this.active = active;
    }

    /** Selects a server, to inject faults into its work. */
    public RedisNodeFaults on(FaultTarget node) {
        return new RedisNodeFaults(engine, active, nodeName(node));
    }
}
