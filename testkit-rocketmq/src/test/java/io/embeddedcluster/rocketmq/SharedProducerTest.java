package io.embeddedcluster.rocketmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.embeddedcluster.rocketmq.junit.EmbeddedRocketMq;
import io.embeddedcluster.support.SharedClientSaga;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.List;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.message.Message;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An exploration knows the sender of a message, although the test and the application share a producer. */
@Timeout(300)
@Tag("comparison")
class SharedProducerTest {

    @Test
    void onlyTheSendOfTheServiceGetsFaults() {
        SharedClientSaga.requireOnlyTheServiceGetsFaults(SagaTestCase.class);
    }

    @EmbeddedRocketMq(topics = {"orders", "payments", "refunds"})
    static class SagaTestCase {
        @ExploreTest(seconds = 1)
        void test(World world, RocketMqCluster rocket, DefaultMQProducer shared) throws MQClientException {
            SharedClientSaga saga =
                    new SharedClientSaga(topic -> shared.send(new Message(topic, topic.getBytes(UTF_8))));
            DefaultMQPushConsumer consumer = new DefaultMQPushConsumer("saga");
            consumer.setNamesrvAddr(rocket.nameServerAddress());
            for (String topic : List.of("orders", "payments", "refunds")) {
                consumer.subscribe(topic, "*");
            }
            consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
                messages.forEach(message -> saga.receive(message.getTopic()));
                return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
            });
            consumer.start();
            try {
                saga.test(world);
            } finally {
                consumer.shutdown();
            }
        }
    }
}
