package io.embeddedcluster.jms;

import io.embeddedcluster.fault.ClusterNode;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;

/** A broker with a history, and the clients that the tests of the check need. */
@Tag("comparison")
@Timeout(240)
abstract class CheckTestBase {

    static final String NOTHING = "0 lost, 0 stored twice, 0 delivered again, 0 out of order";
    static final int RECEIVE_MILLIS = 20_000;

    enum Setup {
        ARTEMIS_CORE(
                JmsBroker.ARTEMIS,
                jms -> new org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory(jms.url())),
        ARTEMIS_OPENWIRE(JmsBroker.ARTEMIS, Setup::openWire),
        ARTEMIS_AMQP(JmsBroker.ARTEMIS, Setup::amqp),
        CLASSIC_OPENWIRE(JmsBroker.CLASSIC, Setup::openWire),
        CLASSIC_AMQP(JmsBroker.CLASSIC, Setup::amqp);

        final JmsBroker broker;

        @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
        private final Function<JmsCluster, ConnectionFactory> factory;

        Setup(JmsBroker broker, Function<JmsCluster, ConnectionFactory> factory) {
            this.broker = broker;
            this.factory = factory;
        }

        private static ConnectionFactory openWire(JmsCluster jms) {
            return new org.apache.activemq.ActiveMQConnectionFactory(jms.openWireUrl());
        }

        private static ConnectionFactory amqp(JmsCluster jms) {
            // Classic leaves the limit of deliveries to its clients.
            return new org.apache.qpid.jms.JmsConnectionFactory(
                    jms.amqpUrl() + "&jms.redeliveryPolicy.maxRedeliveries=2&jms.redeliveryPolicy.outcome=REJECTED");
        }
    }

    final List<Connection> connections = new ArrayList<>();
    JmsCluster jms;
    ConnectionFactory factory;

    void start(Setup setup) {
        start(setup, JmsCluster.builder());
    }

    void start(Setup setup, JmsClusterBuilder builder) {
        jms = builder.broker(setup.broker)
                .queue("orders")
                .topic("news")
                .history(true)
                .start();
        factory = setup.factory.apply(jms);
    }

    @AfterEach
    void close() throws JMSException {
        try {
            disconnect();
        } finally {
            jms.close();
        }
    }

    void disconnect() throws JMSException {
        for (Connection connection : connections) {
            connection.close();
        }
        connections.clear();
    }

    Session session(String clientId, int mode) throws JMSException {
        Connection connection = factory.createConnection();
        connections.add(connection);
        connection.setClientID(clientId);
        connection.start();
        return connection.createSession(mode == Session.SESSION_TRANSACTED, mode);
    }

    Session session(String clientId) throws JMSException {
        return session(clientId, Session.AUTO_ACKNOWLEDGE);
    }

    static void send(Session session, String... bodies) throws JMSException {
        MessageProducer producer = session.createProducer(session.createQueue("orders"));
        for (String body : bodies) {
            producer.send(session.createTextMessage(body));
        }
    }

    static MessageConsumer consume(Session session) throws JMSException {
        return session.createConsumer(session.createQueue("orders"));
    }

    static String take(MessageConsumer consumer) throws JMSException {
        return ((TextMessage) consumer.receive(RECEIVE_MILLIS)).getText();
    }

    void crash() {
        ClusterNode broker = jms.active();
        broker.kill();
        broker.start();
        jms.await().isRecovered();
    }

    void awaitOrders(String... bodies) {
        jms.await()
                .until(
                        "the queue has " + List.of(bodies),
                        () -> jms.messages("orders").equals(List.of(bodies)));
    }
}
