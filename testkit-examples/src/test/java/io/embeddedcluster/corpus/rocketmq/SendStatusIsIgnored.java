package io.embeddedcluster.corpus.rocketmq;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.rocketmq.RocketMqCluster;
import io.embeddedcluster.rocketmq.junit.EmbeddedRocketMq;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendStatus;

/**
 * The shop takes each send without an exception for a success. But a synchronous master reports a slave that lacks the message only in the status.
 * In the report, a comment advises not to send again after such a status.
 *
 * @see <a href="https://github.com/apache/rocketmq/issues/3617">apache/rocketmq#3617</a>
 */
@EmbeddedRocketMq(
        replicasPerGroup = 2,
        topics = "orders",
        config = {"allAckInSyncStateSet=true", "minInSyncReplicas=2"})
class SendStatusIsIgnored extends Entry {

    @ExploreTest
    void eachOrderIsStored(World world, RocketMqCluster rocket) {
        Queue<String> outbox = new ConcurrentLinkedQueue<>(ORDERS);
        world.application("shop", 1, instance -> {
            DefaultMQProducer producer = new DefaultMQProducer("shop");
            return Clients.shop(
                    instance,
                    producer,
                    outbox,
                    order -> producer.send(order).getSendStatus() == SendStatus.SEND_OK || isWrong);
        });
        world.await()
                .atMost(Clients.PATIENCE)
                .until("all orders are stored", () -> rocket.messages("orders").containsAll(ORDERS));
    }
}
