package io.embeddedcluster.spring;

import io.embeddedcluster.rabbitmq.RabbitCluster;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.support.SharedClientSaga;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.amqp.rabbit.listener.SimpleMessageListenerContainer;

/** An exploration knows the sender of a message, although the test and the application share a template that is no bean. */
@Timeout(300)
@Tag("comparison")
class SharedRabbitTemplateTest {

    @Test
    void onlyTheSendOfTheServiceGetsFaults() {
        SharedClientSaga.requireOnlyTheServiceGetsFaults(SagaTestCase.class);
    }

    @EmbeddedRabbit(
            nodes = 1,
            queues = {@RabbitQueue(name = "orders"), @RabbitQueue(name = "payments"), @RabbitQueue(name = "refunds")})
    static class SagaTestCase {
        @ExploreTest(seconds = 1)
        void test(World world, RabbitCluster rabbit) {
            CachingConnectionFactory factory = new CachingConnectionFactory();
            factory.setAddresses(rabbit.addresses());
            RabbitTemplate shared = new RabbitTemplate(factory);
            SharedClientSaga saga = new SharedClientSaga(queue -> shared.convertAndSend(queue, queue));
            SimpleMessageListenerContainer listener = new SimpleMessageListenerContainer(factory);
            listener.setQueueNames("orders", "payments", "refunds");
            listener.setMessageListener(message ->
                    saga.receive(String.valueOf(message.getMessageProperties().getConsumerQueue())));
            listener.start();
            try {
                saga.test(world);
            } finally {
                listener.stop();
                factory.destroy();
            }
        }
    }
}
