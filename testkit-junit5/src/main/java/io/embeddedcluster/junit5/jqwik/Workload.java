package io.embeddedcluster.junit5.jqwik;

import io.embeddedcluster.Cluster;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import java.util.function.Function;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The input of an application: the records of several transactions, of which some are aborted.
 *
 * <p>jqwik generates up to 5 transactions with up to 10 records each. It generates a record
 * as it does for a parameter of the type {@code T}.
 *
 * @param <T> the application's own type for a record
 * @param transactions the transactions in their order
 */
public record Workload<T>(List<Transaction<T>> transactions) {

    /**
     * One transaction. A consumer with {@code isolation.level=read_committed} sees either all its records or none.
     *
     * @param <T> the application's own type for a record
     * @param records the records in their order
     * @param isCommitted whether the transaction is committed or aborted
     */
    public record Transaction<T>(List<T> records, boolean isCommitted) {

        /** Copies the list. */
        public Transaction {
            records = List.copyOf(records);
        }
    }

    /** Copies the list. */
    public Workload {
        transactions = List.copyOf(transactions);
    }

    /** {@return the records of committed transactions, in their order} */
    public List<T> committed() {
        return transactions.stream()
                .filter(Transaction::isCommitted)
                .flatMap(transaction -> transaction.records().stream())
                .toList();
    }

    /**
     * Sends all records with a new transactional producer, and returns when consumers can read the committed ones. This needs
     * kafka-clients. While brokers are down, it waits as long as Kafka's client does by default: a minute for each transaction.
     *
     * @param message converts a record to a {@code ProducerRecord} with topic, key, value and, if needed, a partition
     * @throws org.apache.kafka.common.KafkaException if a transaction could not be ended
     */
    public void send(Cluster cluster, Function<T, ProducerRecord<String, String>> message) {
        String transactionalId = "workload-" + UUID.randomUUID();
        Properties properties = cluster.clientProperties();
        properties.setProperty("transactional.id", transactionalId);
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            for (Transaction<T> transaction : transactions) {
                producer.beginTransaction();
                transaction.records().forEach(each -> producer.send(message.apply(each)));
                if (transaction.isCommitted()) {
                    producer.commitTransaction();
                } else {
                    producer.flush(); // otherwise an abort could drop records before they are sent
                    producer.abortTransaction();
                }
            }
        }
        cluster.await().transaction(transactionalId).isCompleted();
    }
}
