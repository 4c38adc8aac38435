package io.embeddedcluster.rocketmq.internal.node;

import io.embeddedcluster.internal.engine.live.NodeProgram;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.rocketmq.internal.broker.Broker;
import io.embeddedcluster.rocketmq.internal.config.NodeSetup;

/** One run of a broker. */
public final class BrokerNode implements NodeProgram {

    private final Broker broker;

    /** Makes a broker that has not started. */
    public BrokerNode(Host host, NodeSetup setup) {
        this.broker = new Broker(host, setup);
    }

    /** {@return the log, the topics and the role} */
    public Broker broker() {
        return broker;
    }

    @Override
    public void start() {
        broker.recover();
    }

    @Override
    public void shutdown(Runnable done) {
        broker.store().flush(isDurable -> done.run());
    }
}
