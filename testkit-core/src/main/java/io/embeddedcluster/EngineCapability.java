package io.embeddedcluster;

import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.NodeCapability;
import java.util.Collection;
import java.util.stream.Stream;

/** A feature that the engine of a cluster may support. The engine {@code embedded} supports everything. */
public enum EngineCapability implements Capability {
    /** The engine ends a node as {@code kill -9} does. */
    KILL,
    /** The engine ends a node, and the node loses what it had not synced to its disk. */
    POWER_LOSS,
    /** The engine stops a node in order. The node hands over its leaderships first. */
    SHUTDOWN,
    /** The engine starts a stopped node again, with the same identity. */
    RESTART,
    /** The engine freezes a node, and lets it go on. */
    PAUSE,
    /** The engine makes all work of a node take longer. */
    SLOW_DOWN,
    /** The engine empties the disk of a stopped node. */
    WIPE,
    /** The engine cuts, slows down and heals links between nodes and from clients to nodes, and resets connections. */
    LINK_FAULTS,
    /** The engine loses, delays, repeats and refuses requests of clients and the responses. */
    REQUEST_FAULTS,
    /** The engine makes disks full, slow or faulty. */
    DISK_FAULTS,
    /** The engine makes wall clocks wrong. */
    CLOCK_FAULTS,
    /** The engine shows clients certificates that are expired, or have other flaws. */
    CERTIFICATE_FAULTS,
    /** The engine writes all events inside the nodes into the journal, and a fault can begin or end at such an event. */
    EVENTS,
    /** The engine compares what the nodes promised to clients with what the nodes have. */
    CHECK,

    /** The engine adds a broker while the cluster runs. */
    ADD_BROKER,
    /** The engine restarts a broker as another release of Kafka. */
    UPGRADE,
    /** The engine adds a quorum node while the cluster runs. */
    ADD_QUORUM_NODE,
    /** The engine shows the metadata, and the positions of replicas. */
    METADATA,
    /** One of the brokers is the controller. On other engines, the leader of the quorum nodes has this role. */
    CONTROLLER,
    /** The engine creates and deletes topics without a client. */
    CREATE_TOPIC,
    /** The engine reads committed records from the logs. */
    COMMITTED_RECORDS,
    /** The engine shows consumer groups and their coordinators. */
    GROUPS,
    /** The engine shows transactions and their coordinators. */
    TRANSACTIONS,
    /** The engine shows the metrics that clients push. */
    CLIENT_METRICS,
    /** The quorum nodes are ZooKeeper servers, to which ZooKeeper clients can connect. */
    ZOOKEEPER,
    /** The engine shows the role of each quorum node, and the line for {@code reconfig}. */
    QUORUM_ROLES,
    /** The engine shows the sessions of the ensemble, with their clients, watches and ephemeral znodes. */
    SESSIONS,
    /** The engine expires, disconnects, holds and moves sessions. */
    SESSION_FAULTS,
    /** The engine shows the tree of znodes. */
    ZNODES,
    /** The engine records what clients ask and are answered, and checks the effects of applications. */
    HISTORY,
    /** The engine makes its brokers break a promise of Kafka on purpose. */
    PLANTED_BUGS,
    /** The engine makes brokers with TLS, with users who log in by PLAIN or SCRAM, and with ACLs. */
    SECURITY,
    /** The engine makes brokers that ask their clients for TLS certificates. */
    CLIENT_CERTIFICATES,
    /** The engine makes brokers that accept OAUTHBEARER, and issues the tokens. */
    TOKENS,
    /** The engine gives brokers several listeners. */
    EXTRA_LISTENERS,
    /** The engine expels and adds members of groups, lets transactions time out, and fences producers. */
    COORDINATOR_FAULTS,
    /** The engine shows which member of a share group holds which record, and ends these locks. */
    SHARE_LOCKS,
    /** The engine lets brokers answer with old metadata. */
    STALE_METADATA;

    /** An engine lists and requires a capability of all systems as the {@link NodeCapability} of the same name. */
    boolean isAmong(Collection<Capability> capabilities) {
        return capabilities.contains(Stream.<Capability>of(NodeCapability.values())
                .filter(common -> common.name().equals(name()))
                .findAny()
                .orElse(this));
    }
}
