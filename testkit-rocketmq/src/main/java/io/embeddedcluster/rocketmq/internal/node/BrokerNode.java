package io.embeddedcluster.rocketmq.internal.node;

import io.embeddedcluster.internal.engine.live.NodeProgram;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.rocketmq.internal.admin.ClientRequests;
import io.embeddedcluster.rocketmq.internal.admin.KeySearch;
import io.embeddedcluster.rocketmq.internal.admin.OffsetRequests;
import io.embeddedcluster.rocketmq.internal.admin.StatisticsRequests;
import io.embeddedcluster.rocketmq.internal.admin.TopicRequests;
import io.embeddedcluster.rocketmq.internal.broker.Broker;
import io.embeddedcluster.rocketmq.internal.broker.Retention;
import io.embeddedcluster.rocketmq.internal.config.NodeSetup;
import io.embeddedcluster.rocketmq.internal.connection.Handlers;
import io.embeddedcluster.rocketmq.internal.group.Groups;
import io.embeddedcluster.rocketmq.internal.messaging.Messaging;
import io.embeddedcluster.rocketmq.internal.replication.Replica;
import io.embeddedcluster.rocketmq.internal.route.Registrar;
import io.embeddedcluster.rocketmq.internal.wire.Frame;
import io.embeddedcluster.rocketmq.internal.wire.RequestCode;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One run of a broker. */
public final class BrokerNode implements NodeProgram {

    private final Broker broker;
    private final Handlers handlers;
    private final Registrar registrar;
    private final Groups groups;
    private final Messaging messaging;
    private @Nullable Replica replica;

    /** Makes a broker that has not started. */
    public BrokerNode(Host host, NodeSetup setup) {
        this.broker = new Broker(host, setup);
        this.handlers = new Handlers(host, setup);
        this.registrar = new Registrar(broker);
        this.groups = new Groups(broker, registrar);
        this.messaging = new Messaging(broker, groups, handlers);
        groups.addTo(handlers);
        new TopicRequests(broker, registrar, groups.offsets()).addTo(handlers);
        new OffsetRequests(broker, groups).addTo(handlers);
        new ClientRequests(groups).addTo(handlers);
        new StatisticsRequests(broker).addTo(handlers);
        handlers.answer(RequestCode.QUERY_MESSAGE, new KeySearch(broker)::serve);
    }

    /** {@return the log, the topics and the role} */
    public Broker broker() {
        return broker;
    }

    /** {@return the consumer groups} */
    public Groups groups() {
        return groups;
    }

    /** {@return the handlers of messages} */
    public Messaging messaging() {
        return messaging;
    }

    /** {@return the clients that are connected} */
    public Set<String> peers() {
        return handlers.peers();
    }

    /** {@return whether this broker has its role, and as a master has all its slaves in sync} */
    public boolean isSettled() {
        return replica == null || replica.isSettled();
    }

    @Override
    public void start() {
        broker.recover();
        Retention retention = new Retention(broker);
        retention.start();
        // Reference rocketmq#mqadmin: retention | `deleteExpiredCommitLog`
        handlers.answer(RequestCode.DELETE_EXPIRED_COMMITLOG, request -> {
            retention.deleteExpired();
            return Frame.success();
        });
        groups.start();
        Replica inGroup = broker.setup().layout().replicasPerGroup() > 1 ? new Replica(broker) : null;
        replica = inGroup;
        if (inGroup != null) {
            broker.replicateWith(inGroup);
            inGroup.start();
        }
        messaging.start();
        broker.host()
                .network()
                .listen(stream ->
                        inGroup != null && stream.isInternal() ? inGroup.accept(stream) : handlers.accept(stream));
        registrar.start();
    }

    @Override
    public void shutdown(Runnable done) {
        messaging.shutdown();
        groups.shutdown();
        broker.store().flush(isDurable -> done.run());
    }
}
