package io.embeddedcluster.jms.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.jms.JmsBroker;
import io.embeddedcluster.jms.JmsCluster;
import io.embeddedcluster.jms.JmsRequest;
import io.embeddedcluster.jms.junit.EmbeddedJms;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.TextMessage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Kills the active broker while a shop sends orders and a shipper takes them, with unchanged clients. */
@Tag("comparison")
@Timeout(180)
class KillUnderLoadTest {

    @Test
    @EmbeddedJms(nodes = 2, queues = "orders", history = true)
    void eachOrderIsShipped(JmsCluster jms, ConnectionFactory factory, World world) {
        shipOrdersAcrossAKill(jms, factory, world);
    }

    private static void shipOrdersAcrossAKill(JmsCluster jms, ConnectionFactory factory, World world) {
        Effects<String> shipped = world.effects("shipped");
        JMSContext shipper = factory.createContext();
        shipper.createConsumer(shipper.createQueue("orders")).setMessageListener(order -> shipped.add(text(order)));

        // The broker dies after it has stored order 100, and before it has confirmed it.
        Fault kill = jms.faults()
                .on(jms.active())
                .request(JmsRequest.SEND)
                .onCall(100)
                .serveAndCrash();
        JMSContext shop = factory.createContext();
        for (int number = 1; number <= 200; number++) {
            String order = "order " + number;
            jms.await().until(order + " is confirmed", () -> send(shop, order));
        }
        jms.await().until("all orders are shipped", () -> jms.messages("orders").isEmpty());

        assertEquals(1, kill.timesFired());
        shipped.check().atLeastOnce("orders");
        assertThat(jms.check().summary()).contains("200 confirmed messages, 0 lost");
    }

    @Test
    @EmbeddedJms(broker = JmsBroker.CLASSIC, nodes = 2, queues = "orders", history = true)
    void eachOrderIsShippedByClassic(JmsCluster jms, ConnectionFactory factory, World world) {
        shipOrdersAcrossAKill(jms, factory, world);
    }

    private static boolean send(JMSContext shop, String order) {
        try {
            shop.createProducer().send(shop.createQueue("orders"), order);
            return true;
        } catch (JMSRuntimeException unknown) {
            return false;
        }
    }

    private static String text(Message message) {
        try {
            return ((TextMessage) message).getText();
        } catch (JMSException e) {
            throw new IllegalStateException(e);
        }
    }
}
