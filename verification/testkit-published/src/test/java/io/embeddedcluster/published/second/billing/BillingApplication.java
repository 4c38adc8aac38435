package io.embeddedcluster.published.second.billing;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.AfterRollbackProcessor;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultAfterRollbackProcessor;
import org.springframework.util.backoff.FixedBackOff;

/**
 * Writes an invoice for each order, in the transaction that takes the order: so there is exactly one. An order that cannot be
 * billed, after three tries, is set aside.
 */
@SpringBootApplication(proxyBeanMethods = false)
public class BillingApplication {

    private static final long MILLIS_BETWEEN_TRIES = 100;
    private static final long RETRIES = 2;

    private final KafkaTemplate<String, String> kafka;

    /** Made by Spring. */
    BillingApplication(KafkaTemplate<String, String> kafka) {
        this.kafka = kafka;
    }

    /** Bills orders until it is stopped. */
    public static void main(String[] arguments) {
        SpringApplication.run(BillingApplication.class, arguments);
    }

    @KafkaListener(id = "billing", topics = "orders")
    void bill(ConsumerRecord<String, String> order) {
        int euros = Integer.parseInt(order.value());
        kafka.send("invoices", order.key(), euros + " EUR");
    }

    @Bean
    static AfterRollbackProcessor<Object, Object> retries(KafkaTemplate<?, ?> kafka) {
        DeadLetterPublishingRecoverer setAside = new DeadLetterPublishingRecoverer(
                kafka, (order, failure) -> new TopicPartition("unbillable", order.partition()));
        return new DefaultAfterRollbackProcessor<>(
                setAside, new FixedBackOff(MILLIS_BETWEEN_TRIES, RETRIES), kafka, true);
    }
}
