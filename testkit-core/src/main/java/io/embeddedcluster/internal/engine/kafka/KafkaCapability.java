package io.embeddedcluster.internal.engine.kafka;

import io.embeddedcluster.internal.engine.Capability;

/** What an engine of Kafka brokers and quorum nodes may support, in addition to the capabilities of all engines. */
public enum KafkaCapability implements Capability {
    /** The engine adds a broker while the cluster runs. */
    ADD_BROKER,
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
    SHARE_LOCKS
}
