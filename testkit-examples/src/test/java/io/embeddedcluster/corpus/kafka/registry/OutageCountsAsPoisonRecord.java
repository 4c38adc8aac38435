package io.embeddedcluster.corpus.kafka.registry;

import org.apache.kafka.common.errors.RecordDeserializationException;

/**
 * The consumer skips each record that it cannot deserialize, also if the registry is only out of reach.
 *
 * @see <a href="https://github.com/michelin/kstreamplify/pull/75">michelin/kstreamplify#75</a>
 *     The report differs: a handler of Kafka Streams sends the record to the dead letters.
 */
class OutageCountsAsPoisonRecord extends OrderShipper {

    @Override
    boolean givesUp(RecordDeserializationException failure) {
        return isWrong || !OrderDeserializer.isOutage(failure);
    }
}
