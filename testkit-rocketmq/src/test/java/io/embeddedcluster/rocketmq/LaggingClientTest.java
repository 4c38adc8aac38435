package io.embeddedcluster.rocketmq;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.catalog.ClientRecovery;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.rocketmq.junit.EmbeddedRocketMq;
import java.time.Duration;
import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.message.Message;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An exploration must not blame the application while its client library waits for a timer. */
@Tag("slow")
class LaggingClientTest {

    @Test
    @EmbeddedRocketMq(replicasPerGroup = 2, topics = "orders")
    void producerLagsUntilItHasAskedForTheRouteAgain(RocketMqCluster rocket) throws Exception {
        ClientRecovery recovery = ClusterParts.of(rocket).recovery();
        DefaultMQProducer shop = new DefaultMQProducer("shop");
        shop.setNamesrvAddr(rocket.nameServerAddress());
        shop.setPollNameServerInterval(100);
        shop.start();
        try {
            shop.send(new Message("orders", new byte[1]), 30_000);
            assertThat(recovery.hasLaggingClient()).isFalse();

            Fault latePoll = rocket.faults()
                    .on(rocket.nameServers().get(0))
                    .request(RocketMqRequest.ROUTE)
                    .answer(RocketMqResult.SYSTEM_BUSY);
            rocket.masterOf("broker-a").kill();
            rocket.slavesOf("broker-a").forEach(ClusterNode::start);
            rocket.await().isRecovered();
            rocket.await().until("the producer has asked in vain", () -> latePoll.timesFired() > 0);
            assertThat(recovery.hasLaggingClient()).isTrue();

            latePoll.close();
            rocket.await().until("the producer has caught up", () -> !recovery.hasLaggingClient());
        } finally {
            shop.shutdown();
        }
    }

    /** The client can come back with two connections. It then counts twice, and would leave half of several queues unread. */
    @Test
    @EmbeddedRocketMq(topics = "orders:1")
    void consumerLagsUntilItPullsAgain(RocketMqCluster rocket, DefaultLitePullConsumer shipper) throws Exception {
        ClientRecovery recovery = ClusterParts.of(rocket).recovery();
        shipper.subscribe("orders", "*");
        shipper.start();
        rocket.await()
                .until(
                        "the consumer pulls",
                        () -> rocket.consumerCount(shipper.getConsumerGroup()) > 0 && !recovery.hasLaggingClient());
        assertThat(rocket.consumerCount(shipper.getConsumerGroup())).isOne();

        Fault outage = rocket.faults().outage();
        rocket.await().until("the consumer lags", recovery::hasLaggingClient);
        outage.close();

        rocket.await()
                .atMost(Duration.ofMinutes(1))
                .until("the consumer has caught up", () -> !recovery.hasLaggingClient());
    }
}
