package io.embeddedcluster.dropin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.embeddedcluster.internal.explore.judge.FindKind;
import io.embeddedcluster.internal.explore.judge.Judgment;
import io.embeddedcluster.internal.explore.setting.ExplorationSpec;
import io.embeddedcluster.internal.explore.summary.Summary;
import io.embeddedcluster.internal.explore.summary.SummaryFile;
import io.embeddedcluster.support.ExplorationFiles;
import io.embeddedcluster.support.RegistryDecoder;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.kafka.KafkaContainer;

/** The switch explores a test with containers of Kafka and of a registry, which knows nothing of the testkit. */
@Timeout(900)
@Tag("explores")
@Tag("comparison")
class SkippedRecordsTest {

    @BeforeEach
    void withoutDocker() {
        WithoutDocker.assume();
    }

    private static Build explore(Class<?> testCase) {
        return Build.of(
                testCase,
                Map.of(
                        "embeddedcluster.explore",
                        "true",
                        "embeddedcluster.explore.seconds",
                        "600",
                        ExplorationSpec.FIRST_FIND,
                        "true"));
    }

    private static List<Summary.Row> cases(Class<?> testCase) throws IOException {
        return SummaryFile.read(ExplorationFiles.of(testCase).get(0)).rows();
    }

    @Test
    void consumerThatSkipsRecordsInAnOutageOfTheRegistryGetsAFind() throws IOException {
        Build build = explore(SkippingTestCase.class);

        assertThat(build.failures).as(build.summary()).hasSize(1);
        assertThat(cases(SkippingTestCase.class))
                .filteredOn(row -> row.result().isFind())
                .singleElement()
                .satisfies(find -> {
                    // The shipped orders are only in memory, so no server shows that an order is lost.
                    assertThat(find.failure()).startsWith(FindKind.WRONG.toString());
                    assertThat(find.name()).matches("(.*outage.*|restart-server-late) at the \\w+ GET SCHEMA");
                });
    }

    @Test
    void twinPassesItsWholePlan() throws IOException {
        Build build = explore(PatientTestCase.class);

        assertThat(build.failures).as(build.summary()).isEmpty();
        assertThat(cases(PatientTestCase.class))
                .filteredOn(row -> row.result() == Judgment.PASSED)
                .extracting(Summary.Row::name)
                .contains("outage at the middle GET SCHEMA", "long-outage at the middle GET SCHEMA");
    }

    /** The application. It takes each record that it cannot decode for a damaged record, unless it knows outages. */
    private static final class Shipper extends Thread {
        private final Set<String> shipped = ConcurrentHashMap.newKeySet();
        private final KafkaConsumer<byte[], byte[]> consumer;
        private final RegistryDecoder decoder;
        private final boolean knowsOutages;
        private volatile boolean isRunning = true;

        Shipper(String brokers, String registry, boolean knowsOutages) {
            this.consumer = new KafkaConsumer<>(
                    Map.of("bootstrap.servers", brokers, "group.id", "shipping", "auto.offset.reset", "earliest"),
                    new ByteArrayDeserializer(),
                    new ByteArrayDeserializer());
            this.decoder = new RegistryDecoder(registry, RegistryDecoder.USUAL_PAUSES);
            this.knowsOutages = knowsOutages;
        }

        @Override
        public void run() {
            try (consumer) {
                consumer.subscribe(List.of("orders"));
                while (isRunning) {
                    shipNext();
                }
            }
        }

        private void shipNext() {
            for (ConsumerRecord<byte[], byte[]> order : consumer.poll(Duration.ofMillis(100))) {
                try {
                    shipped.add(decoder.decode(order.value()));
                } catch (IOException unreadable) {
                    if (knowsOutages
                            && !(unreadable instanceof RegistryDecoder.Refusal refusal && refusal.status() == 404)) {
                        consumer.seek(new TopicPartition(order.topic(), order.partition()), order.offset());
                        return;
                    }
                }
            }
        }
    }

    @Testcontainers
    static class SkippingTestCase {
        private static final List<String> ORDERS = List.of("{\"item\":\"coat\"}", "{\"item\":\"hat\"}");

        @Container
        final KafkaContainer kafka = Registries.kafka();

        @Container
        final GenericContainer<?> registry = Registries.beside(kafka);

        boolean knowsOutages() {
            return false;
        }

        @Test
        void eachOrderIsShipped() throws IOException, InterruptedException {
            String url = Registries.url(registry);
            String answer = Registries.register(url, "orders-value", "{\"schemaType\":\"JSON\",\"schema\":\"{}\"}")
                    .body();
            int id = new ObjectMapper().readTree(answer).get("id").asInt();
            try (KafkaProducer<byte[], byte[]> shop = new KafkaProducer<>(
                    Map.of("bootstrap.servers", kafka.getBootstrapServers()),
                    new ByteArraySerializer(),
                    new ByteArraySerializer())) {
                ORDERS.forEach(order -> shop.send(new ProducerRecord<>("orders", RegistryDecoder.encode(id, order))));
            }

            Shipper shipper = new Shipper(kafka.getBootstrapServers(), url, knowsOutages());
            shipper.start();
            try {
                await().atMost(Duration.ofSeconds(30))
                        .untilAsserted(() -> assertThat(shipper.shipped).containsAll(ORDERS));
            } finally {
                shipper.isRunning = false;
                shipper.join();
            }
        }
    }

    static class PatientTestCase extends SkippingTestCase {
        @Override
        boolean knowsOutages() {
            return true;
        }
    }
}
