package io.embeddedcluster.jms;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.jms.junit.EmbeddedJms;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.Storm;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ChaosTest;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;

/** A correct application passes each storm, and the check raises no false alarm. */
@Tag("comparison")
@Timeout(600)
class JmsChaosTest {

    @ChaosTest(runs = 4, everyMillis = 50, shrinkSeconds = 0)
    @EmbeddedJms(nodes = 2, queues = "orders")
    void artemisPairLosesNoOrder(Storm storm, JmsCluster jms, ConnectionFactory factory, World world) {
        shipsDuring(storm, jms, factory, world);
    }

    @ChaosTest(runs = 4, everyMillis = 50, shrinkSeconds = 0)
    @EmbeddedJms(broker = JmsBroker.CLASSIC, nodes = 2, queues = "orders")
    void classicPairLosesNoOrder(Storm storm, JmsCluster jms, ConnectionFactory factory, World world) {
        shipsDuring(storm, jms, factory, world);
    }

    @ChaosTest(runs = 2, everyMillis = 50, shrinkSeconds = 0)
    @EmbeddedJms(queues = "orders")
    void artemisAloneLosesNoOrderOfAmqp(Storm storm, JmsCluster jms, World world) {
        // observed: Qpid JMS 2.7 can wait for ever if its new connection breaks while it recovers a transacted session.
        String url = jms.amqpUrl() + "&jms.requestTimeout=30000";
        shipsDuring(storm, jms, new org.apache.qpid.jms.JmsConnectionFactory(url), world);
    }

    private static void shipsDuring(Storm storm, JmsCluster jms, ConnectionFactory factory, World world) {
        Effects<String> accepted = world.effects("accepted");
        Effects<String> shipped = world.effects("shipped");
        List<Session> sessions = new ArrayList<>();
        List<Connection> connections = new ArrayList<>();
        jms.await()
                .atMost(Duration.ofMinutes(2))
                .until("the application has started", () -> start(factory, shipped, sessions, connections));
        try {
            for (int number = 0; storm.lastsFor(5) || accepted.count() == 0; number++) {
                if (send(sessions.get(number % 2), "order " + number)) {
                    accepted.add("order " + number);
                }
            }
            jms.await().isRecovered();
            jms.await()
                    .atMost(Duration.ofMinutes(2))
                    .until(
                            "all orders are shipped",
                            () -> jms.messages("orders").isEmpty());
        } finally {
            close(connections);
        }

        shipped.check().atLeastOnce(accepted);
        shipped.check().atLeastOnce("orders");
        assertThat(jms.check().summary()).contains(" 0 lost");
    }

    /** The storm has begun, so the start can fail too. */
    private static boolean start(
            ConnectionFactory factory, Effects<String> shipped, List<Session> sessions, List<Connection> connections) {
        try {
            connections.add(factory.createConnection());
            connections.add(factory.createConnection());
            Session orders = connections.get(0).createSession(false, Session.AUTO_ACKNOWLEDGE);
            orders.createConsumer(orders.createQueue("orders")).setMessageListener(order -> ship(order, shipped));
            connections.get(0).start();
            Connection shop = connections.get(1);
            return sessions.addAll(List.of(
                    shop.createSession(false, Session.AUTO_ACKNOWLEDGE),
                    shop.createSession(true, Session.SESSION_TRANSACTED)));
        } catch (JMSException failure) {
            close(connections);
            return false;
        }
    }

    private static void close(List<Connection> connections) {
        for (Connection connection : connections) {
            try {
                connection.close();
            } catch (JMSException broken) {
                // The client has closed its socket nevertheless.
            }
        }
        connections.clear();
    }

    private static void ship(Message order, Effects<String> shipped) {
        try {
            shipped.add(((TextMessage) order).getText());
        } catch (JMSException e) {
            throw new IllegalStateException(e);
        }
    }

    private static boolean send(Session session, String order) {
        try (MessageProducer producer = session.createProducer(session.createQueue("orders"))) {
            producer.send(session.createTextMessage(order));
            if (session.getTransacted()) {
                session.commit();
            }
            return true;
        } catch (JMSException unknown) {
            return false;
        }
    }
}
