package io.embeddedcluster.corpus.kafka;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * The application sends an order again if the answer takes more than two seconds.
 *
 * @see <a href="https://github.com/confluentinc/parallel-consumer/issues/120">confluentinc/parallel-consumer#120</a>
 */
class SendAgainAfterTimeout extends Shop {

    @Override
    boolean place(KafkaProducer<String, String> producer, ProducerRecord<String, String> order)
            throws InterruptedException {
        if (!isWrong) {
            return super.place(producer, order);
        }
        try {
            producer.send(order).get(2, TimeUnit.SECONDS);
            return true;
        } catch (TimeoutException slow) {
            return super.place(producer, order);
        } catch (ExecutionException refused) {
            return false;
        }
    }
}
