package io.embeddedcluster.rocketmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.rocketmq.junit.EmbeddedRocketMq;
import io.embeddedcluster.support.SmallHeap;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.MessageSelector;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.Message;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The brokers share a small heap with the test. */
@Tag("slow")
class TooMuchDataTest {

    @Test
    void brokersServeOn() throws Exception {
        SmallHeap.assertPasses(FloodTestCase.class);
    }

    @EmbeddedRocketMq(
            replicasPerGroup = 2,
            topics = {"pictures", "clicks", "orders"},
            config = {"allAckInSyncStateSet=true", "enablePropertyFilter=true"})
    static class FloodTestCase {

        private DefaultMQProducer shop;

        @BeforeEach
        void bePatient(DefaultMQProducer producer) {
            shop = producer;
            shop.setSendMsgTimeout(60_000);
        }

        @Test
        @Order(1)
        void moreBytesThanTheHeapHasPass(RocketMqCluster rocket, DefaultLitePullConsumer reader) throws Exception {
            shop.setCompressMsgBodyOverHowmuch(Integer.MAX_VALUE);
            int count = 4_000;
            for (int number = 0; number < count; number++) {
                shop.send(new Message("pictures", new byte[100_000]));
            }
            reader.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
            reader.setPullThresholdSizeForQueue(2);
            reader.subscribe("pictures", "*");
            reader.start();
            for (int readCount = 0; readCount < count; ) {
                List<?> read = reader.poll(60_000);
                assertThat(read).isNotEmpty();
                readCount += read.size();
            }

            assertThat(rocket.check().summary()).startsWith(count + " confirmed messages, 0 lost");
            assertThatThrownBy(() -> rocket.messages("pictures")).hasMessageContaining("-Xmx");
        }

        @Test
        @Order(2)
        void checkOfTooManyMessagesNamesTheHeap(RocketMqCluster rocket) throws Exception {
            for (int number = 0; number < 300; number++) {
                shop.send(Stream.generate(() -> new Message("clicks", new byte[100]))
                        .limit(1_000)
                        .toList());
            }

            assertThatThrownBy(rocket::check).hasMessageContaining("-Xmx");
        }

        @Test
        @Order(3)
        void deepFilterIsRefused(RocketMqCluster rocket) throws Exception {
            DefaultMQPushConsumer consumer = new DefaultMQPushConsumer("deep");
            consumer.setNamesrvAddr(rocket.nameServerAddress());
            consumer.subscribe("orders", MessageSelector.bySql("(".repeat(100_000) + "a = 1" + ")".repeat(100_000)));
            consumer.registerMessageListener(
                    (MessageListenerConcurrently) (_, _) -> ConsumeConcurrentlyStatus.CONSUME_SUCCESS);

            try {
                assertThatThrownBy(consumer::start).isInstanceOf(MQClientException.class);
            } finally {
                consumer.shutdown();
            }
        }

        @Test
        void nextTestPasses(RocketMqCluster rocket) throws Exception {
            shop.send(new Message("orders", "a coat".getBytes(StandardCharsets.UTF_8)));

            assertThat(rocket.messages("orders")).containsExactly("a coat");
            rocket.check();
        }
    }
}
