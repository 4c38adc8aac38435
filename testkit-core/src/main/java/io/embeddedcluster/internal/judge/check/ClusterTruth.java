package io.embeddedcluster.internal.judge.check;

import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import java.util.List;
import java.util.Optional;

/** The state of the nodes and the promises to clients, which a check compares. Threading: any thread except event loops. */
public interface ClusterTruth {

    /** {@return whether the cluster has brokers, running or not} */
    boolean hasBrokers();

    /** {@return whether the check has more than records: a client of a quorum node that it can read, or operations in a history} */
    default boolean hasOtherWork() {
        return false;
    }

    /** {@return the exceptions that node code has thrown} */
    List<Throwable> defects();

    /** {@return the batches that brokers have acknowledged} */
    AcknowledgementLedger ledger();

    /** {@return how the result of a check names the election that began a leader epoch of the ledger} */
    default String uncleanElection(int leaderEpoch) {
        return "the unclean election of leader epoch " + leaderEpoch;
    }

    /** {@return the newest metadata of the brokers that answer; empty if none does} */
    Optional<MetadataImage> image();

    /** {@return the metadata of each broker that answers} */
    List<MetadataImage> images();

    /** {@return the log of a partition's leader; empty if the broker does not answer or does not have the log} */
    Optional<ReplicaLog> leaderLog(int broker, TopicPartition partition);

    /** {@return the log of a partition's follower; empty if the broker does not answer or does not have the log} */
    Optional<ReplicaLog> followerLog(int broker, TopicPartition partition);

    /** {@return the state of the quorum nodes and their promises} */
    EnsembleTruth ensemble();
}
