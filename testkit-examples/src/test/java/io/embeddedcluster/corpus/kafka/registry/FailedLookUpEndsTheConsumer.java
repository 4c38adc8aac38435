package io.embeddedcluster.corpus.kafka.registry;

import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.errors.RecordDeserializationException;

/**
 * The client of the registry has no retries, and the consumer does not catch its error.
 *
 * @see <a href="https://github.com/confluentinc/confluent-kafka-python/issues/1334">confluentinc/confluent-kafka-python#1334</a>
 *     The report differs: one reset ends the process. The JDK repeats a GET once after a reset, so this consumer needs a refusal or an outage.
 */
class FailedLookUpEndsTheConsumer extends OrderShipper {

    @Override
    List<Duration> pauses() {
        return List.of();
    }

    @Override
    boolean givesUp(RecordDeserializationException failure) {
        if (isWrong) {
            throw failure;
        }
        return !OrderDeserializer.isOutage(failure);
    }
}
