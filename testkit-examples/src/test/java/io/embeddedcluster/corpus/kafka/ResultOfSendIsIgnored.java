package io.embeddedcluster.corpus.kafka;

import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * The application accepts an order as soon as it has called {@code send}.
 *
 * @see <a href="https://github.com/slackhq/astra/issues/1173">slackhq/astra#1173</a>
 */
class ResultOfSendIsIgnored extends Shop {

    @Override
    boolean place(KafkaProducer<String, String> producer, ProducerRecord<String, String> order)
            throws InterruptedException {
        if (!isWrong) {
            return super.place(producer, order);
        }
        producer.send(order);
        producer.flush();
        return true;
    }
}
