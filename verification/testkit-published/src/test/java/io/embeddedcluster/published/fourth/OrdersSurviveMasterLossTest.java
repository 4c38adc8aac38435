package io.embeddedcluster.published.fourth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.embeddedcluster.rocketmq.RocketMqCluster;
import io.embeddedcluster.rocketmq.junit.EmbeddedRocketMq;
import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.message.Message;
import org.junit.jupiter.api.Test;

@EmbeddedRocketMq(replicasPerGroup = 2, topics = "orders", config = "allAckInSyncStateSet=true")
class OrdersSurviveMasterLossTest {

    @Test
    void confirmedOrderIsDelivered(RocketMqCluster rocket, DefaultMQProducer shop, DefaultLitePullConsumer shipper)
            throws Exception {
        shop.send(new Message("orders", "a coat".getBytes(UTF_8)));

        rocket.masterOf("broker-a").kill();

        shipper.subscribe("orders", "*");
        shipper.start();
        assertEquals("a coat", new String(shipper.poll(30_000).get(0).getBody(), UTF_8));
        rocket.check();
    }
}
