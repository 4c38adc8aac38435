package io.embeddedcluster.spring;

import io.embeddedcluster.rabbitmq.RabbitCluster;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.support.SharedClientSaga;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.amqp.rabbit.listener.SimpleMessageListenerContainer;

/** An exploration knows the sender of a message, although the test and the application share a template that is no bean. */
@Timeout(300)
@Tag("explores")
@Tag("comparison")
class SharedRabbitTemplateTest {

    @Test
    void onlyTheSendOfTheServiceGetsFaults() {
        SharedClientSaga.requireOnlyTheServiceGetsFaults(SagaTestCase.class);
    }

    private static final class Saga extends SharedClientSaga implements AutoCloseable {
        private final CachingConnectionFactory factory = new CachingConnectionFactory();
        private final RabbitTemplate shared = new RabbitTemplate(factory);
        private final SimpleMessageListenerContainer listener = new SimpleMessageListenerContainer(factory);

        Saga(RabbitCluster rabbit) {
            factory.setAddresses(rabbit.addresses());
            listener.setQueueNames(DESTINATIONS.toArray(String[]::new));
            listener.setMessageListener(message ->
                    receive(String.valueOf(message.getMessageProperties().getConsumerQueue())));
            listener.start();
        }

        @Override
        protected void send(String queue) {
            shared.convertAndSend(queue, queue);
        }

        @Override
        public void close() {
            listener.stop();
            factory.destroy();
        }
    }

    @EmbeddedRabbit(
            nodes = 1,
            queues = {@RabbitQueue(name = "orders"), @RabbitQueue(name = "payments"), @RabbitQueue(name = "refunds")})
    static class SagaTestCase {
        private Saga saga;

        /** So the listener waits for its first message before the exploration watches its calls. */
        @BeforeEach
        void start(RabbitCluster rabbit) {
            saga = new Saga(rabbit);
        }

        @AfterEach
        void stop() {
            saga.close();
        }

        @ExploreTest(seconds = 1)
        void test(World world) {
            saga.test(world);
        }
    }
}
