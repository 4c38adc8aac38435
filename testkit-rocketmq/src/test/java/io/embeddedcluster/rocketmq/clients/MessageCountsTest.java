package io.embeddedcluster.rocketmq.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.catalog.MessageCounts;
import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.catalog.ServerData;
import io.embeddedcluster.internal.fault.ClusterParts;
import java.util.Map;
import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.message.Message;
import org.junit.jupiter.api.Test;

/** The numbers by which an exploration compares its runs. */
class MessageCountsTest extends WithClients {

    @Test
    void messagesWaitOnlyForAGroupThatHasNotCommittedThem() throws Exception {
        ServerData data = ClusterParts.of(cluster).data();
        DefaultMQProducer shop = producer();
        shop.send(new Message(ORDERS, new byte[1]));
        shop.send(new Message(ORDERS, new byte[1]));
        assertThat(data.messageCounts())
                .isEqualTo(Map.of(
                        Place.topic("orders"),
                        new MessageCounts(2, 0),
                        Place.topic("%DLQ%" + GROUP),
                        new MessageCounts(0, 0)));

        DefaultLitePullConsumer audit = pullConsumer();
        audit.setAutoCommit(false);
        audit.subscribe(ORDERS, "*");
        audit.start();
        eventually(
                () -> assertThat(data.messageCounts()).containsEntry(Place.topic("orders"), new MessageCounts(2, 2)));
    }
}
