package io.embeddedcluster.junit5;

import static io.embeddedcluster.fault.KafkaRequest.PRODUCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.time.Duration;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** Each run waits for the default {@code delivery.timeout.ms} of two minutes. In real time, the runs would outlast the deadline of this test. */
@Timeout(300)
@Tag("explores")
@Tag("comparison")
class ExploredTimeoutTest {

    @Test
    void bugBehindTheDeliveryTimeoutIsFound() {
        assertThat(EngineTestKit.engine("junit-jupiter")
                        .selectors(selectClass(ShopTestCase.class))
                        .execute()
                        .allEvents()
                        .failed()
                        .map(event -> event.getRequiredPayload(TestExecutionResult.class)
                                .getThrowable()
                                .orElseThrow()))
                .singleElement()
                .satisfies(find -> assertThat(find.getMessage()).contains("the order is parked", "refuse-records"));
    }

    @EmbeddedCluster(
            brokers = 1,
            quorum = 1,
            topics = {@Topic(name = "orders"), @Topic(name = "parked")})
    static class ShopTestCase {

        @ExploreTest(except = {"orders", "lose-", "close", "late", "outage", "restart", "instance", "then"})
        void expiredOrderIsParked(World world, Cluster cluster) {
            cluster.faults().onEveryBroker().request(PRODUCE).topic("orders").dropResponse();

            world.application("shop", 1, instance -> {
                KafkaProducer<String, String> shop =
                        new KafkaProducer<>(instance.properties(), new StringSerializer(), new StringSerializer());
                shop.partitionsFor("parked"); // a callback must not wait for metadata
                shop.send(new ProducerRecord<>("orders", "a coat"), (stored, failure) -> {
                    if (failure instanceof TimeoutException) {
                        shop.send(new ProducerRecord<>("parked", "a coat"));
                    }
                });
                return shop;
            });

            world.await()
                    .atMost(Duration.ofSeconds(200))
                    .until(
                            "the order is parked",
                            () -> !cluster.records("parked").isEmpty());
        }
    }
}
