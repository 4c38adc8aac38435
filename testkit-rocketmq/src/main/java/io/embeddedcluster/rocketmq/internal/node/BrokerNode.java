package io.embeddedcluster.rocketmq.internal.node;

import io.embeddedcluster.internal.engine.live.NodeProgram;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.rocketmq.internal.admin.TopicRequests;
import io.embeddedcluster.rocketmq.internal.broker.Broker;
import io.embeddedcluster.rocketmq.internal.config.NodeSetup;
import io.embeddedcluster.rocketmq.internal.connection.Handlers;
import io.embeddedcluster.rocketmq.internal.group.Groups;
import io.embeddedcluster.rocketmq.internal.route.Registrar;

/** One run of a broker. */
public final class BrokerNode implements NodeProgram {

    private final Broker broker;
    private final Handlers handlers;
    private final Registrar registrar;
    private final Groups groups;

    /** Makes a broker that has not started. */
    public BrokerNode(Host host, NodeSetup setup) {
        this.broker = new Broker(host, setup);
        this.handlers = new Handlers(host, setup.observer());
        this.registrar = new Registrar(broker);
        this.groups = new Groups(broker, registrar);
        groups.addTo(handlers);
        new TopicRequests(broker, registrar).addTo(handlers);
    }

    /** {@return the log, the topics and the role} */
    public Broker broker() {
        return broker;
    }

    /** {@return the consumer groups} */
    public Groups groups() {
        return groups;
    }

    @Override
    public void start() {
        broker.recover();
        groups.start();
        broker.host().network().listen(handlers::accept);
        registrar.start();
    }

    @Override
    public void shutdown(Runnable done) {
        groups.shutdown();
        broker.store().flush(isDurable -> done.run());
    }
}
