package io.embeddedcluster.rocketmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.embeddedcluster.rocketmq.junit.EmbeddedRocketMq;
import io.embeddedcluster.support.SharedClientSaga;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendCallback;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.common.message.Message;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** An exploration knows the sender of a message, although the test and the application share a producer. */
@Timeout(300)
@Tag("explores")
@Tag("comparison")
@Isolated("a cold client must load its classes within the 3 s of its first request")
class SharedProducerTest {

    @Test
    void onlyTheSendOfTheServiceGetsFaults() {
        SharedClientSaga.requireOnlyTheServiceGetsFaults(SagaTestCase.class);
    }

    private static final class Saga extends SharedClientSaga implements AutoCloseable {
        private final DefaultMQPushConsumer consumer = new DefaultMQPushConsumer("saga");
        private final DefaultMQProducer shared;

        Saga(RocketMqCluster rocket, DefaultMQProducer shared) throws MQClientException {
            this.shared = shared;
            consumer.setNamesrvAddr(rocket.nameServerAddress());
            for (String topic : DESTINATIONS) {
                consumer.subscribe(topic, "*");
            }
            consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
                messages.forEach(message -> receive(message.getTopic()));
                return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
            });
            consumer.start();
        }

        /** With a callback, another thread of the client sends the message. */
        @Override
        protected void send(String topic) throws Exception {
            shared.send(new Message(topic, topic.getBytes(UTF_8)), new SendCallback() {
                @Override
                public void onSuccess(SendResult ignored) {}

                @Override
                public void onException(Throwable ignored) {}
            });
        }

        @Override
        public void close() {
            consumer.shutdown();
        }
    }

    @EmbeddedRocketMq(topics = {"orders", "payments", "refunds"})
    static class SagaTestCase {
        @ExploreTest(seconds = 1)
        void test(World world, RocketMqCluster rocket, DefaultMQProducer shared) throws MQClientException {
            try (Saga saga = new Saga(rocket, shared)) {
                saga.test(world);
            }
        }
    }
}
