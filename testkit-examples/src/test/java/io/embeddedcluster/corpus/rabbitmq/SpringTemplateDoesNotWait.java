package io.embeddedcluster.corpus.rabbitmq;

import com.rabbitmq.client.Channel;
import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.rabbitmq.RabbitCluster;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.world.junit.ExploreTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.amqp.core.Message;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;

/**
 * A Spring listener returns as soon as it has called its template, so the container acknowledges the order. The twin waits for the confirm.
 *
 * @see <a href="https://github.com/spring-projects/spring-amqp/issues/1543">spring-projects/spring-amqp#1543</a>
 *     The report differs: an HTTP request instead of a listener, and an exchange that does not exist.
 */
@SpringBootTest(
        classes = SpringTemplateDoesNotWait.Packer.class,
        properties = "spring.rabbitmq.publisher-confirm-type=simple")
@EmbeddedRabbit(queues = {@RabbitQueue(name = "orders"), @RabbitQueue(name = "parcels")})
class SpringTemplateDoesNotWait extends Entry {

    @EnableAutoConfiguration
    static class Packer {

        @Autowired
        private RabbitTemplate template;

        private volatile boolean waits;

        @RabbitListener(queues = "orders")
        void pack(Message order) {
            String parcel = new String(order.getBody(), StandardCharsets.UTF_8);
            if (waits) {
                template.invoke(channel -> {
                    channel.convertAndSend("parcels", parcel);
                    channel.waitForConfirmsOrDie(10_000);
                    return parcel;
                });
            } else {
                template.convertAndSend("parcels", parcel);
            }
        }
    }

    @BeforeEach
    void reset(@Autowired Packer packer, Channel shop) throws IOException {
        packer.waits = !isWrong;
        shop.queuePurge("parcels");
    }

    @ExploreTest
    void eachOrderBecomesAParcel(RabbitCluster rabbit, Channel shop) throws Exception {
        Shipper.place(shop);

        rabbit.await()
                .until("all orders are packed", () -> rabbit.messages("parcels").containsAll(ORDERS));
    }
}
