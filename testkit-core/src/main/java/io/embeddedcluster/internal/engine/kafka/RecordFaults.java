package io.embeddedcluster.internal.engine.kafka;

import io.embeddedcluster.internal.kafka.model.TopicPartition;
import java.util.List;

/** Changes the records of topics without a client. Each method returns false if it has changed nothing. Threading: any thread but an event loop. */
public interface RecordFaults {

    /** Deletes the oldest records of each partition of these topics, up to and with the first record that no consumer has fetched. */
    boolean deleteOldest(List<String> topics);

    /** Appends one record that has these bytes as its key and as its value. */
    boolean append(TopicPartition partition, byte[] bytes);
}
