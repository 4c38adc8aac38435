package io.embeddedcluster.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The check with real brokers and clients: it names each mishap, and raises no false alarm. */
@Tag("comparison")
@Timeout(120)
class CheckTest {

    private static final String NOTHING = "0 lost, 0 stored twice, 0 delivered again, 0 out of order";
    private static final int RECEIVE_MILLIS = 20_000;

    enum Setup {
        ARTEMIS_CORE(
                JmsBroker.ARTEMIS,
                jms -> new org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory(jms.url())),
        ARTEMIS_OPENWIRE(JmsBroker.ARTEMIS, Setup::openWire),
        ARTEMIS_AMQP(JmsBroker.ARTEMIS, Setup::amqp),
        CLASSIC_OPENWIRE(JmsBroker.CLASSIC, Setup::openWire),
        CLASSIC_AMQP(JmsBroker.CLASSIC, Setup::amqp);

        private final JmsBroker broker;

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

    private final List<Connection> connections = new ArrayList<>();
    private JmsCluster jms;
    private ConnectionFactory factory;

    private void start(Setup setup) {
        jms = JmsCluster.builder()
                .broker(setup.broker)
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

    private void disconnect() throws JMSException {
        for (Connection connection : connections) {
            connection.close();
        }
        connections.clear();
    }

    private Session session(String clientId, int mode) throws JMSException {
        Connection connection = factory.createConnection();
        connections.add(connection);
        connection.setClientID(clientId);
        connection.start();
        return connection.createSession(mode == Session.SESSION_TRANSACTED, mode);
    }

    private Session session(String clientId) throws JMSException {
        return session(clientId, Session.AUTO_ACKNOWLEDGE);
    }

    private static void send(Session session, String... bodies) throws JMSException {
        MessageProducer producer = session.createProducer(session.createQueue("orders"));
        for (String body : bodies) {
            producer.send(session.createTextMessage(body));
        }
    }

    private static MessageConsumer consume(Session session) throws JMSException {
        return session.createConsumer(session.createQueue("orders"));
    }

    private static String take(MessageConsumer consumer) throws JMSException {
        return ((TextMessage) consumer.receive(RECEIVE_MILLIS)).getText();
    }

    private void crash() {
        ClusterNode broker = jms.active();
        broker.kill();
        broker.start();
        jms.await().isRecovered();
    }

    private void awaitOrders(String... bodies) {
        jms.await()
                .until(
                        "the queue has " + List.of(bodies),
                        () -> jms.messages("orders").equals(List.of(bodies)));
    }

    @ParameterizedTest
    @EnumSource
    void messageThatIsNotPersistentIsLostWithItsCause(Setup setup) throws JMSException {
        start(setup);
        Session shop = session("shop");
        send(shop, "a coat");
        shop.createProducer(shop.createQueue("orders"))
                .send(shop.createTextMessage("a hat"), DeliveryMode.NON_PERSISTENT, 4, 0);
        awaitOrders("a coat", "a hat");
        disconnect();
        crash();

        assertThat(jms.check().summary())
                .contains(
                        " 1 lost, 0 stored twice",
                        "message \"a hat\" is lost from orders: jms-1 was killed, and the message or its subscription was not persistent");
        assertThat(jms.history().findings()).singleElement().satisfies(finding -> {
            assertThat(finding.client()).isEqualTo("shop");
            assertThat(finding.causes()).map(JournalEntry::kind).contains("kill");
        });
    }

    @ParameterizedTest
    @EnumSource
    void onlyCommittedWorkCounts(Setup setup) throws JMSException {
        start(setup);
        Session shop = session("shop", Session.SESSION_TRANSACTED);
        send(shop, "rolled back");
        shop.rollback();
        send(shop, "a coat", "a hat");
        shop.commit();
        MessageConsumer consumer = consume(shop);
        assertThat(take(consumer)).isEqualTo("a coat");
        shop.commit();
        assertThat(take(consumer)).isEqualTo("a hat");
        send(shop, "never committed");
        consumer.close();
        assertThat(jms.check().summary()).isEqualTo("2 confirmed messages, " + NOTHING);
        crash();

        assertThat(jms.messages("orders")).containsExactly("a hat");
        assertThat(jms.check().summary()).isEqualTo("2 confirmed messages, " + NOTHING);
    }

    @ParameterizedTest
    @EnumSource
    void expiredMessageIsNotLost(Setup setup) throws JMSException {
        start(setup);
        Session shop = session("shop");
        Message message = shop.createTextMessage("a coat");
        shop.createProducer(shop.createQueue("orders")).send(message, DeliveryMode.PERSISTENT, 4, 300);
        long expiration = message.getJMSExpiration();
        jms.await().until("the time to live has ended", () -> System.currentTimeMillis() > expiration);
        send(shop, "a hat");
        assertThat(take(consume(shop))).isEqualTo("a hat");
        awaitOrders();
        disconnect();
        crash();

        assertThat(jms.check().summary()).isEqualTo("2 confirmed messages, " + NOTHING);
    }

    @ParameterizedTest
    @EnumSource
    void deadLetterIsNotLost(Setup setup) throws JMSException {
        start(setup);
        send(session("shop"), "poison");
        Session shipper = session("shipper", Session.SESSION_TRANSACTED);
        MessageConsumer consumer = consume(shipper);
        String dead = setup.broker == JmsBroker.ARTEMIS ? "DLQ" : "ActiveMQ.DLQ";
        while (!jms.queues().contains(dead) || jms.messages(dead).isEmpty()) {
            if (consumer.receive(100) != null) {
                shipper.rollback();
            }
        }
        awaitOrders();
        disconnect();
        crash();

        assertThat(jms.check().summary()).startsWith("1 confirmed messages, 0 lost, 0 stored twice");
    }

    @ParameterizedTest
    @EnumSource
    void selectorsAndPrioritiesBreakNoOrder(Setup setup) throws JMSException {
        start(setup);
        Session shop = session("shop");
        MessageProducer producer = shop.createProducer(shop.createQueue("orders"));
        for (int number = 0; number < 40; number++) {
            Message order = shop.createTextMessage("order " + number);
            order.setIntProperty("rest", number % 2);
            producer.send(order, DeliveryMode.PERSISTENT, number % 10, 0);
        }
        for (int rest : new int[] {1, 0}) {
            MessageConsumer consumer = shop.createConsumer(shop.createQueue("orders"), "rest = " + rest);
            for (int count = 0; count < 20; count++) {
                assertThat(take(consumer)).startsWith("order ");
            }
        }
        awaitOrders();

        assertThat(jms.check().summary()).isEqualTo("40 confirmed messages, " + NOTHING);
    }

    @ParameterizedTest
    @EnumSource
    void durableSubscriptionKeepsItsMessagesUntilItIsDeleted(Setup setup) throws JMSException {
        start(setup);
        Session reader = session("reader");
        reader.createDurableSubscriber(reader.createTopic("news"), "kept").close();
        reader.createDurableSubscriber(reader.createTopic("news"), "deleted").close();
        reader.createProducer(reader.createTopic("news")).send(reader.createTextMessage("a sale"));
        reader.unsubscribe("deleted");
        disconnect();
        crash();

        assertThat(jms.queues().stream().filter(name -> name.startsWith("news/")))
                .singleElement()
                .satisfies(name -> assertThat(jms.messages(name)).containsExactly("a sale"));
        assertThat(jms.check().summary()).isEqualTo("1 confirmed messages, " + NOTHING);
        Session again = session("reader");
        assertThat(take(again.createDurableSubscriber(again.createTopic("news"), "kept")))
                .isEqualTo("a sale");
        disconnect();
        crash();
        assertThat(jms.check().summary()).isEqualTo("1 confirmed messages, " + NOTHING);
    }

    @ParameterizedTest
    @EnumSource
    void messagesThatEndWithTheirConsumerAreNotLost(Setup setup) throws JMSException {
        start(setup);
        Session client = session("client");
        Destination news = client.createTopic("news");
        for (Destination destination : List.of(client.createTemporaryQueue(), news)) {
            MessageConsumer consumer = client.createConsumer(destination);
            MessageProducer producer = client.createProducer(destination);
            producer.send(client.createTextMessage("taken"));
            producer.send(client.createTextMessage("left"));
            assertThat(take(consumer)).isEqualTo("taken");
        }
        assertThat(jms.check().summary()).endsWith(NOTHING);
        disconnect();
        jms.await()
                .until(
                        "the broker has ended the consumers",
                        () -> jms.queues().stream().allMatch(List.of("orders", "DLQ", "ExpiryQueue")::contains));
        crash();

        assertThat(jms.check().summary()).endsWith(NOTHING);
    }

    @ParameterizedTest
    @EnumSource(names = {"ARTEMIS_CORE", "ARTEMIS_AMQP"})
    void delayedMessageIsNeitherLostNorOutOfOrder(Setup setup) throws JMSException {
        start(setup);
        Session shop = session("shop");
        MessageProducer producer = shop.createProducer(shop.createQueue("orders"));
        for (long delayMillis : new long[] {3_600_000, 500, 0}) {
            Message order = shop.createTextMessage("after " + delayMillis);
            producer.setDeliveryDelay(delayMillis);
            producer.send(order);
        }
        MessageConsumer consumer = consume(shop);
        assertThat(List.of(take(consumer), take(consumer))).containsExactlyInAnyOrder("after 0", "after 500");
        awaitOrders("after 3600000");
        disconnect();
        crash();

        assertThat(jms.check().summary()).isEqualTo("3 confirmed messages, " + NOTHING);
    }

    @ParameterizedTest
    @EnumSource
    void lostReceiptIsADuplicateExactlyIfTheQueueHasTwoCopies(Setup setup) throws JMSException {
        start(setup);
        Session shop = session("shop");
        Fault fault =
                jms.faults().on(jms.active()).request(JmsRequest.SEND).once().serveAndReset();
        try {
            send(shop, "a coat");
        } catch (JMSException unknown) {
            send(shop, "a coat");
        }

        assertThat(fault.timesFired()).isOne();
        assertThat(jms.check().summary())
                .contains("0 lost, " + (jms.messages("orders").size() - 1) + " stored twice");
    }

    @ParameterizedTest
    @EnumSource
    void effectsNameTheSecondDeliveryAfterAKill(Setup setup) throws JMSException {
        start(setup);
        try (World world = World.of(jms)) {
            Effects<String> shipped = world.effects("shipped");
            send(session("shop"), "a coat");
            MessageConsumer consumer = consume(session("shipper", Session.CLIENT_ACKNOWLEDGE));
            shipped.add(take(consumer));
            crash();
            shipped.add(take(consumer));

            assertThatThrownBy(() -> shipped.check().happenedOnceFor("orders"))
                    .isInstanceOf(CheckFailedError.class)
                    .hasMessageStartingWith(
                            "doubled-effect: \"a coat\" was shipped twice: it came into orders once, and was delivered twice");
            assertThat(jms.check().summary())
                    .contains(
                            "1 delivered again", "jms-1 was killed before it had an acknowledgement of client shipper");
        }
    }
}
