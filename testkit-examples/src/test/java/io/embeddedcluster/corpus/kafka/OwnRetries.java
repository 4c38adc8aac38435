package io.embeddedcluster.corpus.kafka;

import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * The application switches the retries of the producer off, and retries by itself.
 *
 * @see <a href="https://github.com/AbsaOSS/hyperdrive/issues/240">AbsaOSS/hyperdrive#240</a>
 *     The report differs: the producer's own retries are not switched off there.
 */
class OwnRetries extends Shop {

    @Override
    String[] settings() {
        return isWrong ? new String[] {"retries=0"} : super.settings();
    }

    @Override
    boolean place(KafkaProducer<String, String> producer, ProducerRecord<String, String> order)
            throws InterruptedException {
        return super.place(producer, order) || (isWrong && super.place(producer, order));
    }
}
