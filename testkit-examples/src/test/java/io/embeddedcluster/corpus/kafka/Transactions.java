package io.embeddedcluster.corpus.kafka;

import java.time.Duration;
import java.util.Properties;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;

/** Runs transactions, and replaces its producer after a failure. The next producer aborts what the last producer has left open. */
final class Transactions implements AutoCloseable {

    private final Properties addresses;
    private KafkaProducer<String, String> producer;

    Transactions(Properties addresses) {
        this.addresses = addresses;
    }

    /** {@return whether the transaction is known to be committed} */
    boolean commit(Consumer<KafkaProducer<String, String>> work) {
        try {
            if (producer == null) {
                producer = Clients.producer(addresses, "transactional.id=packer");
                producer.initTransactions();
            }
            producer.beginTransaction();
            work.accept(producer);
            producer.commitTransaction();
            return true;
        } catch (KafkaException failed) {
            close();
            return false;
        }
    }

    @Override
    public void close() {
        if (producer != null) {
            producer.close(Duration.ZERO);
            producer = null;
        }
    }
}
