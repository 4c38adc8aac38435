package io.embeddedcluster.dropin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.embeddedcluster.Cluster;
import java.io.IOException;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.condition.EmbeddedKafkaCondition;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.springframework.kafka.test.utils.KafkaTestUtils;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;
import org.springframework.test.util.ReflectionTestUtils;

@Timeout(120)
@Tag("versions")
class EmbeddedKafkaTest {

    private static void requirePassed(Class<?> testCase, int testCount) {
        Build build = Build.of(testCase, Map.of());
        assertThat(build.failures).isEmpty();
        assertThat(build.passedCount).isEqualTo(testCount);
    }

    @Test
    void contextGetsTheBrokerAsBeanAndProperty() {
        requirePassed(ContextTestCase.class, 1);
    }

    @EnableAutoConfiguration
    static class Shipper {
        final List<String> shipped = new CopyOnWriteArrayList<>();

        @KafkaListener(id = "shipper", topics = "orders")
        void ship(String order) {
            shipped.add(order);
        }
    }

    @SpringBootTest(
            classes = Shipper.class,
            properties = {"shop.topic=orders", "spring.kafka.bootstrap-servers=${spring.embedded.kafka.brokers}"})
    @EmbeddedKafka(topics = "${shop.topic}", brokerProperties = "auto.create.topics.enable=false")
    @DirtiesContext
    static class ContextTestCase {
        @Test
        void test(
                @Autowired Shipper shipper,
                @Autowired KafkaTemplate<String, String> shop,
                @Autowired EmbeddedKafkaBroker broker) {
            shop.send("orders", "a coat").join();

            await().until(() -> shipper.shipped.contains("a coat"));
            assertThat(DropIn.<Cluster>clusterOf(broker).topic("orders").partitions())
                    .hasSize(2);
        }
    }

    @Test
    void classWithoutAContextGetsTheBrokerAsParameter() {
        requirePassed(PlainTestCase.class, 2);
    }

    @EmbeddedKafka(count = 3, partitions = 1, topics = "orders")
    static class PlainTestCase {
        @Test
        void consumes(EmbeddedKafkaBroker broker) throws Exception {
            assertThat(EmbeddedKafkaCondition.getBroker()).isSameAs(broker);
            assertThat(DropIn.<Cluster>clusterOf(broker).brokers()).hasSize(3);
            Orders.send(broker.getBrokersAsString(), "a coat");

            try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                    Map.of("bootstrap.servers", broker.getBrokersAsString(), "group.id", "g"),
                    new StringDeserializer(),
                    new StringDeserializer())) {
                broker.consumeFromAnEmbeddedTopic(consumer, true, "orders");
                Orders.send(broker.getBrokersAsString(), "a hat");
                assertThat(KafkaTestUtils.getSingleRecord(consumer, "orders").value())
                        .isEqualTo("a hat");
            }
        }

        @Test
        void addsTopics(EmbeddedKafkaBroker broker) {
            assertThat(broker.getPartitionsPerTopic()).isOne();
            broker.addTopics("mails");
            broker.addTopics(new NewTopic("parcels", 5, (short) 1));

            assertThat(broker.getTopics()).containsOnly("orders", "mails", "parcels");
            assertThat(broker.addTopicsWithResults("mails").get("mails")).hasMessageContaining("already exists");
            assertThatThrownBy(() -> broker.kafkaPorts(1, 2, 3))
                    .hasMessageContaining("does not serve EmbeddedKafkaBroker.kafkaPorts()");
        }
    }

    @Test
    void listenerWithAFixedPortActs() throws IOException {
        try (ServerSocket free = new ServerSocket(0)) {
            System.setProperty("shop.port", Integer.toString(free.getLocalPort()));
        }
        requirePassed(FixedPortTestCase.class, 1);
    }

    @SpringJUnitConfig(Object.class)
    @EmbeddedKafka(brokerProperties = {"listeners=PLAINTEXT://localhost:${shop.port}", "port=${shop.port}"})
    @DirtiesContext
    static class FixedPortTestCase {
        @Test
        void test(@Autowired EmbeddedKafkaBroker broker) throws Exception {
            Orders.send("localhost:" + System.getProperty("shop.port"), "a coat");
            // This test also runs with Spring Kafka 3.0, whose broker is a class.
            assertThat(ReflectionTestUtils.<String>invokeMethod(broker, "getBrokersAsString"))
                    .endsWith(":" + System.getProperty("shop.port"));
            assertThat(DropIn.<Cluster>clusterOf(broker).records("orders")).hasSize(1);
        }
    }

    @Test
    void unknownConfigIsRefusedByName() {
        assertThat(Build.of(MisspelledTestCase.class, Map.of()).failures)
                .singleElement()
                .asString()
                .contains("dropIn.ignore=num.partitons", "-Dembeddedcluster.dropIn=false");
    }

    @EmbeddedKafka(brokerProperties = "num.partitons=3")
    static class MisspelledTestCase {
        @Test
        void test() {}
    }

    @Test
    void configOfALaterReleaseIsRefused() {
        assumeTrue(SpringBootVersion.getVersion().startsWith("3."), "the class path has Kafka 4");

        assertThat(Build.of(LaterConfigTestCase.class, Map.of()).failures)
                .singleElement()
                .asString()
                .contains("because Kafka 3.", "dropIn.ignore=version");
    }

    @EmbeddedKafka(brokerProperties = "transaction.version=2")
    static class LaterConfigTestCase {
        @Test
        void test() {}
    }

    @Test
    void brokerIsLikeThatOfSpring() {
        requirePassed(LikeSpringTestCase.class, 2);
    }

    @EmbeddedKafka(topics = "orders", partitions = 1, brokerProperties = "auto.offset.reset=earliest")
    static class LikeSpringTestCase {
        private final boolean isKafka3 = SpringBootVersion.getVersion().startsWith("3.");

        @Test
        void clientComesBackAfterARestart(EmbeddedKafkaBroker broker) throws Exception {
            Orders.sendAround(broker.getBrokersAsString(), () -> {
                broker.destroy();
                assertThat(System.getProperty("spring.embedded.kafka.brokers") == null)
                        .isEqualTo(isKafka3);
                broker.afterPropertiesSet();
            });
            assertThat(DropIn.<Cluster>clusterOf(broker).records("orders")).hasSize(1);
        }

        @Test
        void classAndReleaseAreThoseOfTheProject(EmbeddedKafkaBroker broker) throws Exception {
            assertThat(broker.getClass().getSuperclass().getSimpleName())
                    .isEqualTo(isKafka3 ? "EmbeddedKafkaZKBroker" : "EmbeddedKafkaKraftBroker");
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.getBrokersAsString()))) {
                assertThat(admin.describeFeatures()
                                .featureMetadata()
                                .get()
                                .finalizedFeatures()
                                .containsKey("transaction.version"))
                        .isEqualTo(!isKafka3);
            }
        }
    }
}
