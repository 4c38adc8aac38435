package io.embeddedcluster.fault.kafka;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.KafkaError;
import io.embeddedcluster.fault.RequestFaults;
import java.time.Duration;

/** Selects requests of Kafka clients to brokers, and disturbs them. Threading: as {@link Faults}. */
public interface KafkaRequestFaults extends RequestFaults<KafkaRequestFaults> {

    /** Selects only requests of clients with this {@code client.id}. */
    KafkaRequestFaults clientId(String clientId);

    /**
     * Limits the fault to requests for this topic, including the incremental fetch requests of a consumer that reads
     * the topic.
     *
     * @throws IllegalArgumentException if requests of this kind never name a topic
     */
    KafkaRequestFaults topic(String topic);

    /**
     * Limits the fault to requests for this partition, including the incremental fetch requests of a consumer that reads it.
     *
     * @param partition the index, from 0
     * @throws IllegalArgumentException if requests of this kind never name a partition
     */
    KafkaRequestFaults partition(String topic, int partition);

    /**
     * Selects only requests that name this group.
     *
     * @throws IllegalArgumentException if requests of this kind never name a group
     */
    KafkaRequestFaults group(String groupId);

    /**
     * Selects only requests that name this transactional id.
     *
     * @throws IllegalArgumentException if requests of this kind never name a transactional id
     */
    KafkaRequestFaults transactionalId(String transactionalId);

    /**
     * Serves the request, and asks the client to send this broker nothing for some time, as if the client had exceeded a quota. Kafka's own
     * clients obey.
     *
     * @param time more than zero
     */
    Fault throttle(Duration time);

    /**
     * Makes the broker answer with this error for the topic, partition or group that you have selected, and handle the other parts of the request
     * as usual. Without such a selection, the error hits
     * the whole request. So does an error that Kafka gives only to a whole request, such as {@code NOT_COORDINATOR} for the partitions of a commit.
     *
     * <p>Another fault can still hit the other parts of the request. As in Kafka, each error about a session, a group, a
     * transaction or the controller fails all topics of the request. So does any error for a heartbeat,
     * {@code DESCRIBE_LOG_DIRS}, {@code DESCRIBE_QUORUM} or {@code LIST_PARTITION_REASSIGNMENTS}, because their responses
     * have no error field for a single topic.
     *
     * @throws IllegalArgumentException if the error would hit one topic or partition of a {@code SHARE_FETCH}
     */
    Fault answer(KafkaError error);
}
