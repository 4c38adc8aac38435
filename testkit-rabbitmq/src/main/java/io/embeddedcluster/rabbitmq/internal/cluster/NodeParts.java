package io.embeddedcluster.rabbitmq.internal.cluster;

import io.embeddedcluster.internal.host.DiskException;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.NodeCrash;
import io.embeddedcluster.rabbitmq.internal.message.MessageWatcher;
import io.embeddedcluster.rabbitmq.internal.message.Promise;
import io.embeddedcluster.rabbitmq.internal.topology.Topology;

/** The parts of one run of a node that its queues and its channels need. */
public record NodeParts(
        Host host, NodeSetup setup, Ids ids, Peers peers, Alarms alarms, RaftMembers raft, MetadataStore metadata) {

    /** {@return new parts, which have not started} */
    public static NodeParts of(Host host, NodeSetup setup) {
        Ids ids = new Ids(host, setup.number());
        long runId = ids.next();
        Peers peers = new Peers(host, runId, setup.nodeCount(), setup.config().tickTime());
        return new NodeParts(
                host,
                setup,
                ids,
                peers,
                new Alarms(host, peers, setup.number()),
                new RaftMembers(host, peers, setup.config().tickTime()),
                new MetadataStore(host, runId, setup.config()));
    }

    /** {@return the number of this node} */
    public int self() {
        return setup.number();
    }

    /** {@return the settings of all nodes} */
    public RabbitConfig config() {
        return setup.config();
    }

    /** {@return this node's copy of the topology} */
    public Topology topology() {
        return metadata.topology();
    }

    /** {@return the watcher that learns the fate of each message} */
    public MessageWatcher watcher() {
        return setup.watcher();
    }

    /** {@return whether the node keeps a promise at this moment} */
    public boolean keeps(Promise promise) {
        return setup.promises().keeps(promise);
    }

    /** {@return the name of the cluster, which a global parameter can change} */
    public String clusterName() {
        return topology().globalParameters().text(RabbitConfig.CLUSTER_NAME).orElse(config().clusterName());
    }

    /** Runs work that uses the disk, and ends the node if the disk fails. */
    public void onDisk(Runnable work) {
        try {
            work.run();
        } catch (DiskException failure) {
            throw diskHasFailed(String.valueOf(failure.getMessage()));
        }
    }

    /** Ends the node, as RabbitMQ ends if it cannot use its disk. Returns the error that the caller must throw. */
    public NodeCrash diskHasFailed(String reason) {
        host.journal().record("node-disk-failed", "reason=" + reason);
        return setup.crash().apply(reason);
    }
}
