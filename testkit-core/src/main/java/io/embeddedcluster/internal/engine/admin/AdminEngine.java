package io.embeddedcluster.internal.engine.admin;

import io.embeddedcluster.EngineCapability;
import io.embeddedcluster.fault.BrokerBug;
import io.embeddedcluster.history.PushedMetrics;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.InjectedFault;
import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.engine.kafka.QuorumNodeControl;
import io.embeddedcluster.internal.engine.live.LiveEngine;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.world.TrustedCertificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The common part of the engines whose brokers are not ours. Threading: any thread but an event loop. */
public abstract class AdminEngine extends LiveEngine implements KafkaEngine {

    private final BrokerAdmin admin;
    private final AdminTopics topics;
    private final AdminGroups groups;
    private final AdminTransactions transactions;

    /** Makes the engine of a running cluster. The subclass closes the client. */
    protected AdminEngine(LiveNodes live, BrokerAdmin admin, Replicas replicas) {
        super(live);
        this.admin = admin;
        this.topics = new AdminTopics(replicas, admin);
        Coordinators coordinators = new Coordinators(topics);
        this.groups = new AdminGroups(admin, coordinators);
        this.transactions = new AdminTransactions(admin, coordinators);
    }

    /** {@return the testkit's own client} */
    protected final BrokerAdmin admin() {
        return admin;
    }

    @Override
    public final AdminTopics topics() {
        return topics;
    }

    @Override
    public final AdminGroups groups() {
        return groups;
    }

    @Override
    public final AdminTransactions transactions() {
        return transactions;
    }

    @Override
    public final NodeControl addBroker(Map<String, String> configs) {
        throw lacks(EngineCapability.ADD_BROKER);
    }

    @Override
    public final void upgrade(int broker, String release) {
        throw lacks(EngineCapability.UPGRADE);
    }

    @Override
    public final QuorumNodeControl addQuorumNode() {
        throw lacks(EngineCapability.ADD_QUORUM_NODE);
    }

    @Override
    public final List<PushedMetrics> pushedMetrics() {
        throw lacks(EngineCapability.CLIENT_METRICS);
    }

    @Override
    public final InjectedFault plant(BrokerBug bug, String description) {
        throw lacks(EngineCapability.PLANTED_BUGS);
    }

    /** {@return the exception for a call that needs a missing capability} */
    protected final UnsupportedOperationException lacks(Capability capability) {
        return new UnsupportedOperationException("engine " + name() + " lacks the capability " + capability);
    }

    @Override
    public boolean isQuorumOutside() {
        return false;
    }

    @Override
    public Optional<TrustedCertificate> trustedCertificate() {
        return Optional.empty();
    }

    @Override
    public boolean deleteOldMessages() {
        return false;
    }
}
