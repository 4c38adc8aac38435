package io.embeddedcluster.fault;

/**
 * A bug that a test can plant in the brokers, to prove that the test would fail. With each bug, the brokers break one of Kafka's promises.
 *
 * <p>{@code cluster.faults().plant(bug)} plants it.
 */
public enum BrokerBug {
    /**
     * The leader acknowledges a batch with {@code acks=all} before its followers have the batch. This does harm if the leader dies
     * before they have fetched it.
     */
    ACKNOWLEDGES_BEFORE_REPLICATION("lost-write"),
    /**
     * The leader acknowledges a batch although too few replicas are in sync. This does harm if a replica that was out of sync becomes
     * the next leader.
     */
    IGNORES_MIN_INSYNC_REPLICAS("lost-write"),
    /**
     * The controller elects a replica that is out of sync, although the topic forbids unclean elections. This does harm if all in-sync
     * replicas are down.
     */
    ELECTS_OUTSIDE_ISR("lost-write"),
    /**
     * A replica has lost records in a power loss, but the controller still lets it become the leader. This does harm if this replica
     * returns while the other replicas are down.
     */
    ELECTS_AFTER_POWER_LOSS("lost-write"),
    /**
     * A former leader keeps records that the new leader does not have. This does harm if a leader dies with such records, and returns
     * after new records were written.
     */
    KEEPS_DIVERGED_RECORDS("diverged-replica"),
    /**
     * The leader ignores the sequence numbers of idempotent producers, and appends a repeated batch again. This does harm if a
     * producer retries after a lost answer.
     */
    APPENDS_DUPLICATES("duplicate-batch"),
    /**
     * A new leader does not know the batches that idempotent producers sent to the former leader. This does harm if a leader dies
     * before it answers, so that the producer retries.
     */
    FORGETS_PRODUCERS_AT_FAILOVER("duplicate-batch"),
    /**
     * The leader appends a batch of an idempotent producer although an earlier batch is missing. This does harm if a batch is refused
     * while the next batch is on its way.
     */
    APPENDS_OUT_OF_ORDER("reordered-write"),
    /**
     * Consumers with {@code read_uncommitted} get records above the high watermark. This does harm if the leader dies before its
     * followers have fetched these records.
     */
    SHOWS_UNREPLICATED_RECORDS("uncommitted-read"),
    /**
     * Consumers with {@code read_committed} get records of open transactions. This does harm if such a transaction is aborted.
     */
    SHOWS_OPEN_TRANSACTIONS("aborted-read"),
    /**
     * The leader omits the list of aborted transactions when it answers consumers with {@code read_committed}. This does harm if a
     * transaction is aborted.
     */
    SHOWS_ABORTED_RECORDS("aborted-read"),
    /**
     * The leader skips one offset: its answer to a fetch begins one offset after the requested offset. This does harm
     * if a consumer is several records behind, and the next batch has only one record.
     */
    SKIPS_RECORDS("skipped-records"),
    /**
     * A coordinator confirms an offset commit before its followers have the commit. This does harm if the coordinator
     * of the group dies before they have fetched the commit.
     */
    ACKNOWLEDGES_COMMITS_BEFORE_REPLICATION("lost-commit"),
    /**
     * A coordinator accepts the commit of a member that has lost its partition. This does harm if a member misses a rebalance and then
     * commits.
     */
    ACCEPTS_COMMITS_OF_FORMER_OWNERS("unfenced-commit"),
    /**
     * A coordinator commits the offsets of an aborted transaction. This does harm if a client then reads the committed offset.
     */
    KEEPS_ABORTED_OFFSETS("aborted-commit"),
    /**
     * A coordinator assigns a partition before its owner has released it. This does harm if a member joins a group with
     * {@code group.protocol=consumer}.
     */
    ASSIGNS_HELD_PARTITIONS("two-owners"),
    /**
     * A coordinator writes commit markers for an aborted transaction. This does harm if a producer aborts a transaction.
     */
    COMMITS_ABORTED_TRANSACTIONS("torn-transaction"),
    /**
     * A coordinator writes abort markers for a committed transaction. This does harm if a producer commits a transaction.
     */
    ABORTS_COMMITTED_TRANSACTIONS("torn-transaction"),
    /**
     * A coordinator lets a fenced producer end a transaction. This does harm if the fenced producer commits while a
     * newer producer with the same {@code transactional.id} has a transaction open.
     */
    IGNORES_PRODUCER_FENCING("torn-transaction");

    private final String anomaly;

    BrokerBug(String anomaly) {
        this.anomaly = anomaly;
    }

    /** {@return the name of the anomaly that {@code cluster.check()} reports if the bug has done harm, such as {@code lost-write}} */
    public String anomaly() {
        return anomaly;
    }
}
