package io.embeddedcluster.internal.judge.recording;

import io.embeddedcluster.internal.judge.operation.Call;
import io.embeddedcluster.internal.judge.operation.KafkaOperation;
import io.embeddedcluster.internal.judge.operation.PartitionId;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.model.Uuid;
import java.util.List;

/**
 * A request that has arrived at a broker.
 *
 * @param image the broker's metadata at this time
 */
record Arrival(Recording recording, Call call, MetadataImage image) {

    /** {@return the partition that a message names, by the name of its topic or else by the id; an unknown topic lacks the other one} */
    PartitionId partition(String topic, Uuid topicId, int partition) {
        return (topic.isEmpty() ? image.topic(topicId) : image.topic(topic))
                .map(known -> new PartitionId(known.name(), known.topicId(), partition))
                .orElseGet(() -> new PartitionId(topic.isEmpty() ? topicId.toString() : topic, topicId, partition));
    }

    PartitionId partition(TopicPartition partition) {
        return partition(partition.topic(), Uuid.ZERO, partition.partition());
    }

    /** {@return the call with an answer that leaves now} */
    Call answered(short errorCode) {
        return call.answered(recording.tick(), errorCode);
    }

    /** Records operations that may take effect even if they get no answer. */
    void begin(List<? extends KafkaOperation> unanswered) {
        recording.begin(call.sender(), unanswered);
    }

    /** Replaces the operations of {@link #begin}. */
    void end(List<? extends KafkaOperation> answered) {
        recording.end(call.sender(), answered);
    }
}
