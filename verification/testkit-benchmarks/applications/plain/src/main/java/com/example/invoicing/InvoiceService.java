package com.example.invoicing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Publishes an invoice for each order and mails it to the customer, at least once. The clients have their default timers. */
final class InvoiceService implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(InvoiceService.class);
    private static final Duration POLL = Duration.ofMillis(100);

    private final KafkaConsumer<String, String> consumer;
    private final KafkaProducer<String, String> producer;
    private final Consumer<String> mailer;
    private final Thread thread = new Thread(this::run, "invoicing");

    private InvoiceService(Properties kafka, Consumer<String> mailer) {
        Properties member = new Properties();
        member.putAll(kafka);
        member.put(ConsumerConfig.GROUP_ID_CONFIG, "invoicing");
        member.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        member.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, "false");
        this.consumer = new KafkaConsumer<>(member, new StringDeserializer(), new StringDeserializer());
        this.producer = new KafkaProducer<>(kafka, new StringSerializer(), new StringSerializer());
        this.mailer = mailer;
    }

    static InvoiceService start(Properties kafka, Consumer<String> mailer) {
        InvoiceService service = new InvoiceService(kafka, mailer);
        service.thread.start();
        return service;
    }

    private void run() {
        try (consumer;
                producer) {
            consumer.subscribe(List.of("orders"));
            while (true) {
                ConsumerRecords<String, String> orders = consumer.poll(POLL);
                if (!orders.isEmpty()) {
                    process(orders);
                }
            }
        } catch (WakeupException | InterruptedException shutdown) {
            LOG.info("Invoicing has stopped");
        }
    }

    private void process(ConsumerRecords<String, String> orders) throws InterruptedException {
        try {
            publishInvoices(orders);
            orders.forEach(order -> mailer.accept(order.value()));
            consumer.commitSync();
        } catch (ExecutionException | TimeoutException failure) {
            LOG.warn("Processing {} orders again", orders.count(), failure);
            for (TopicPartition partition : orders.partitions()) {
                consumer.seek(partition, orders.records(partition).get(0).offset());
            }
        } catch (CommitFailedException | RebalanceInProgressException rebalance) {
            LOG.warn("The next owner of the partitions gets {} orders again", orders.count(), rebalance);
        }
    }

    private void publishInvoices(ConsumerRecords<String, String> orders)
            throws ExecutionException, InterruptedException {
        List<Future<RecordMetadata>> results = new ArrayList<>();
        for (ConsumerRecord<String, String> order : orders) {
            results.add(producer.send(new ProducerRecord<>("invoices", order.key(), "invoice for " + order.value())));
        }
        for (Future<RecordMetadata> result : results) {
            result.get();
        }
    }

    @Override
    public void close() {
        consumer.wakeup();
        try {
            thread.join();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
