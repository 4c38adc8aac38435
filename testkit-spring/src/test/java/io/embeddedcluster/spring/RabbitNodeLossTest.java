package io.embeddedcluster.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.rabbitmq.QueueView;
import io.embeddedcluster.rabbitmq.RabbitCluster;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.core.QueueBuilder;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.config.AbstractRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.config.DirectRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.connection.CorrelationData;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.amqp.rabbit.listener.DirectMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistry;
import org.springframework.amqp.rabbit.listener.SimpleMessageListenerContainer;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.test.context.TestPropertySource;

/** Listener containers and templates of Spring AMQP recover by themselves from the death of each node. */
@Tag("versions")
class RabbitNodeLossTest {

    @EnableAutoConfiguration
    static class Shipper {
        private final Set<String> tried = ConcurrentHashMap.newKeySet();
        private final Set<String> shipped = ConcurrentHashMap.newKeySet();

        @Bean
        Queue orders() {
            return QueueBuilder.durable("orders").quorum().build();
        }

        /** Spring Boot has no property for these pauses, which last some seconds by default. */
        @Bean
        static BeanPostProcessor quickRecovery() {
            return new BeanPostProcessor() {
                @Override
                public Object postProcessAfterInitialization(Object bean, String name) {
                    if (bean instanceof AbstractRabbitListenerContainerFactory<?> any) {
                        any.setRecoveryInterval(100L);
                        any.setFailedDeclarationRetryInterval(100L);
                    }
                    if (bean instanceof DirectRabbitListenerContainerFactory direct) {
                        direct.setMonitorInterval(100);
                    }
                    return bean;
                }
            };
        }

        /** Without the container's retry, the queue would drop each order. */
        @RabbitListener(queues = "orders")
        void ship(String order) {
            if (tried.add(order)) {
                throw new IllegalStateException("the carrier is busy");
            }
            shipped.add(order);
        }
    }

    @SpringBootTest(
            classes = Shipper.class,
            properties = {
                "spring.rabbitmq.publisher-confirm-type=correlated",
                "spring.rabbitmq.template.retry.enabled=true",
                "spring.rabbitmq.template.retry.initial-interval=50ms"
            })
    @EmbeddedRabbit
    abstract static class Shop {
        @Autowired
        private RabbitTemplate template;

        @Autowired
        private Shipper shipper;

        abstract Class<?> containerType();

        @Test
        void shopWorksThroughTheDeathOfEachNode(
                RabbitCluster rabbit, @Autowired RabbitListenerEndpointRegistry containers) throws Exception {
            assertThat(containers.getListenerContainers()).hasExactlyElementsOfTypes(containerType());
            for (ClusterNode node : rabbit.nodes()) {
                List<CorrelationData> before = sendBatch("before " + node.name());
                node.kill();
                List<CorrelationData> after = sendBatch("without " + node.name());

                awaitShipment(rabbit, before);
                awaitShipment(rabbit, after);
                node.start();
                rabbit.await().isRecovered();
            }

            rabbit.await().until("the queue is empty, and has one consumer", () -> {
                QueueView orders = rabbit.queue("orders");
                return orders.readyCount() + orders.unacknowledgedCount() == 0 && orders.consumerCount() == 1;
            });
            assertThat(shipper.shipped).hasSize(60);
            rabbit.check();
        }

        private List<CorrelationData> sendBatch(String name) {
            return IntStream.range(0, 10).mapToObj(i -> send(name + ": " + i)).toList();
        }

        private CorrelationData send(String order) {
            CorrelationData sent = new CorrelationData(order);
            template.convertAndSend("", "orders", order, sent);
            return sent;
        }

        /** Spring answers with a nack for each message whose connection has ended before the confirm. */
        private void awaitShipment(RabbitCluster rabbit, List<CorrelationData> batch) throws Exception {
            for (CorrelationData sent : batch) {
                assertThat(isConfirmed(sent) || isConfirmed(send(sent.getId())))
                        .as(sent.getId())
                        .isTrue();
            }
            List<String> orders = batch.stream().map(CorrelationData::getId).toList();
            rabbit.await().until(orders + " are shipped", () -> shipper.shipped.containsAll(orders));
        }

        private static boolean isConfirmed(CorrelationData sent) throws Exception {
            return sent.getFuture().get(30, TimeUnit.SECONDS).isAck();
        }
    }

    @Nested
    @TestPropertySource(
            properties = {
                "spring.rabbitmq.listener.simple.retry.enabled=true",
                "spring.rabbitmq.listener.simple.retry.initial-interval=1ms",
                "spring.rabbitmq.listener.simple.default-requeue-rejected=false"
            })
    class WithASimpleContainer extends Shop {
        @Override
        Class<?> containerType() {
            return SimpleMessageListenerContainer.class;
        }
    }

    @Nested
    @TestPropertySource(
            properties = {
                "spring.rabbitmq.listener.type=direct",
                "spring.rabbitmq.listener.direct.retry.enabled=true",
                "spring.rabbitmq.listener.direct.retry.initial-interval=1ms",
                "spring.rabbitmq.listener.direct.default-requeue-rejected=false"
            })
    class WithADirectContainer extends Shop {
        @Override
        Class<?> containerType() {
            return DirectMessageListenerContainer.class;
        }
    }
}
