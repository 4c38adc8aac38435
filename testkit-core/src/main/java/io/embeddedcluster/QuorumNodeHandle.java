package io.embeddedcluster;

import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.engine.kafka.QuorumNodeControl;
import io.embeddedcluster.internal.fault.NodeHandle;

/** Asks the engine about one quorum node. */
final class QuorumNodeHandle extends NodeHandle implements QuorumNode {

    private final KafkaEngine engine;
    private final QuorumNodeControl control;

    QuorumNodeHandle(KafkaEngine engine, QuorumNodeControl control) {
        super(engine, control);
        this.engine = engine;
        this.control = control;
    }

    @Override
    public QuorumRole role() {
        engine.require(EngineCapability.QUORUM_ROLES, "role of " + name());
        return switch (control.role()) {
            case LEADER -> QuorumRole.LEADER;
            case FOLLOWER -> QuorumRole.FOLLOWER;
            case OBSERVER -> QuorumRole.OBSERVER;
            case STANDALONE -> QuorumRole.STANDALONE;
            case READ_ONLY -> QuorumRole.READ_ONLY;
            case LOOKING -> QuorumRole.LOOKING;
        };
    }

    @Override
    public String serverLine() {
        return line(false);
    }

    @Override
    public String observerLine() {
        return line(true);
    }

    private String line(boolean isObserver) {
        engine.require(EngineCapability.QUORUM_ROLES, "server line of " + name());
        return control.serverLine(isObserver);
    }
}
