package io.embeddedcluster.published.fourth;

import static io.embeddedcluster.jms.JmsBroker.ARTEMIS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.embeddedcluster.jms.JmsCluster;
import io.embeddedcluster.jms.junit.EmbeddedJms;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import org.junit.jupiter.api.Test;

@EmbeddedJms(broker = ARTEMIS, nodes = 2, queues = "orders")
class OrdersSurviveFailoverTest {

    @Test
    void confirmedOrderIsDelivered(JmsCluster jms, ConnectionFactory factory) {
        try (JMSContext shop = factory.createContext()) {
            shop.createProducer().send(shop.createQueue("orders"), "a coat");
        }

        jms.active().kill();

        try (JMSContext shipper = factory.createContext()) {
            JMSConsumer orders = shipper.createConsumer(shipper.createQueue("orders"));
            assertEquals("a coat", orders.receiveBody(String.class, 10_000));
        }
        jms.check();
    }
}
