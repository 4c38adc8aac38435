package io.embeddedcluster.recipes;

import static io.embeddedcluster.fault.KafkaError.TOPIC_AUTHORIZATION_FAILED;
import static io.embeddedcluster.fault.KafkaRequest.PRODUCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.test.context.TestPropertySource;
import org.springframework.util.backoff.FixedBackOff;

@Tag("slow")
@TestPropertySource(properties = "spring.config.name=recipes") // the other properties belong to other applications
// tag::recipe[]
@SpringBootTest(properties = "spring.kafka.consumer.auto-offset-reset=earliest")
@EmbeddedCluster(topics = {@Topic(name = "amounts"), @Topic(name = "amounts-dlt")})
class DeadLetterTest {

    @Autowired
    Billing billing;

    @Test
    void badRecordReachesTheDeadLetterTopic(Cluster cluster, KafkaProducer<String, String> shop) throws Exception {
        // The broker refuses the first attempt to write the dead letter.
        Fault refusal = cluster.faults()
                .onEveryBroker()
                .request(PRODUCE)
                .topic("amounts-dlt")
                .once()
                .answer(TOPIC_AUTHORIZATION_FAILED);

        for (String amount : List.of("10", "for free", "30")) {
            shop.send(new ProducerRecord<>("amounts", amount)).get();
        }
        cluster.await().group("billing").hasNoLag();

        assertThat(billing.billed).containsExactly(10, 30);
        assertThat(cluster.records("amounts-dlt")).singleElement().satisfies(letter -> {
            assertThat(letter.valueText()).hasValue("for free");
            assertThat(letter.headerText("kafka_dlt-exception-cause-fqcn")).hasValue("java.lang.NumberFormatException");
        });
        assertThat(refusal.timesFired()).isEqualTo(1);
    }

    /** Stands for your application. */
    @Configuration
    @EnableAutoConfiguration
    static class Billing {

        final List<Integer> billed = new CopyOnWriteArrayList<>();

        @KafkaListener(topics = "amounts", groupId = "billing")
        void bill(String amount) {
            billed.add(Integer.parseInt(amount));
        }

        @Bean
        DefaultErrorHandler errorHandler(KafkaTemplate<?, ?> kafka) {
            var deadLetters =
                    new DeadLetterPublishingRecoverer(kafka, (bad, error) -> new TopicPartition("amounts-dlt", 0));
            deadLetters.setFailIfSendResultIsError(true);
            return new DefaultErrorHandler(deadLetters, new FixedBackOff(0, 2)); // two retries, without a pause
        }
    }
}
// end::recipe[]
