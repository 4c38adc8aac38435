package io.embeddedcluster.jms.internal.classic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.jms.internal.bridge.Broker;
import io.embeddedcluster.jms.internal.bridge.MessageStep;
import io.embeddedcluster.jms.internal.bridge.QueueCounts;
import io.embeddedcluster.jms.internal.bridge.QueueName;
import io.embeddedcluster.jms.internal.bridge.StoredMessage;
import io.embeddedcluster.jms.internal.library.Brokers;
import io.embeddedcluster.jms.internal.library.Library;
import io.embeddedcluster.jms.internal.library.LibraryBroker;
import io.embeddedcluster.jms.internal.library.SeenBroker;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import jakarta.jms.Topic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.activemq.ActiveMQConnection;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.command.ActiveMQTextMessage;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What ActiveMQ Classic reports about the messages of real clients, and what it keeps over a kill. */
@Tag("comparison")
@Timeout(120)
class ClassicBrokerTest {

    private static final QueueName ORDERS = QueueName.ofQueue("orders");
    private static final QueueName AUDIT = new QueueName("news", "app.audit");
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Brokers brokers = new Brokers(Library.CLASSIC, Map.of());
    private final LibraryBroker broker = brokers.add("broker");
    private final List<Connection> connections = new ArrayList<>();
    private SeenBroker run;

    @AfterEach
    void close() {
        for (Connection connection : connections) {
            try {
                connection.close();
            } catch (JMSException killed) {
                // The connection has lost its broker.
            }
        }
        brokers.close();
    }

    private Session start(int mode) throws Exception {
        run = SeenBroker.start(broker, Map.of());
        return connect(mode);
    }

    private Session connect(int mode) throws Exception {
        return session(
                new ActiveMQConnectionFactory("tcp://" + run.address()
                        + "?jms.redeliveryPolicy.maximumRedeliveries=1&jms.redeliveryPolicy.initialRedeliveryDelay=0"),
                mode);
    }

    private Session session(ConnectionFactory factory, int mode) throws JMSException {
        Connection connection = factory.createConnection();
        connections.add(connection);
        connection.setClientID("app");
        connection.start();
        return connection.createSession(mode == Session.SESSION_TRANSACTED, mode);
    }

    private static void send(Session session, String body) throws JMSException {
        session.createProducer(session.createQueue("orders")).send(session.createTextMessage(body));
    }

    private static MessageConsumer consumer(Session session) throws JMSException {
        return session.createConsumer(session.createQueue("orders"));
    }

    private static String receive(MessageConsumer consumer) throws JMSException {
        return ((TextMessage) consumer.receive(PATIENCE.toMillis())).getText();
    }

    private List<String> bodies(QueueName queue) {
        return bodies(broker, queue);
    }

    private static List<String> bodies(LibraryBroker active, QueueName queue) {
        return active.ask(adapter -> adapter.messages(queue)).orElseThrow().stream()
                .map(message -> message.fields().get("body"))
                .toList();
    }

    private void awaitSteps(String... expected) {
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(5))
                .untilAsserted(() -> assertThat(run.steps())
                        .map(step -> (step.kind() + " " + step.queue().destination() + " " + step.reason()).strip())
                        .containsExactly(expected));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void messageIsSentDeliveredAndAcknowledged(boolean speaksAmqp) throws Exception {
        run = SeenBroker.start(broker, Map.of());
        Session session = speaksAmqp
                ? session(new JmsConnectionFactory("amqp://" + run.address()), Session.AUTO_ACKNOWLEDGE)
                : connect(Session.AUTO_ACKNOWLEDGE);
        TextMessage message = session.createTextMessage("a");
        message.setStringProperty("shop", "north");
        session.createProducer(session.createQueue("orders")).send(message);
        assertThat(bodies(ORDERS)).containsExactly("a");

        assertThat(receive(consumer(session))).isEqualTo("a");

        awaitSteps("SENT orders", "DELIVERED orders", "ACKNOWLEDGED orders");
        StoredMessage sent = run.steps().get(0).message();
        assertThat(sent.fields()).isEqualTo(Map.of("body", "a", "shop", "north"));
        assertThat(sent.jmsId()).isEqualTo(message.getJMSMessageID());
        assertThat(run.steps()).allMatch(step -> step.message().id().equals(sent.id()) && step.clientPort() > 0);
    }

    @Test
    void transactionTakesItsStepsAtTheCommit() throws Exception {
        Session session = start(Session.SESSION_TRANSACTED);
        send(session, "undone");
        session.rollback();
        send(session, "a");
        session.commit();
        MessageConsumer consumer = consumer(session);
        receive(consumer);
        session.rollback();
        awaitSteps("SENT orders", "DELIVERED orders");
        assertThat(bodies(ORDERS)).containsExactly("a");

        receive(consumer);
        session.commit();

        awaitSteps("SENT orders", "DELIVERED orders", "ACKNOWLEDGED orders");

        assertThat(bodies(ORDERS)).isEmpty();
    }

    @Test
    void messageOfAClosedConsumerIsRedelivered() throws Exception {
        Session session = start(Session.CLIENT_ACKNOWLEDGE);
        send(session, "a");
        try (MessageConsumer first = consumer(session)) {
            receive(first);
        }

        receive(consumer(session));

        awaitSteps("SENT orders", "DELIVERED orders", "DELIVERED orders");
        assertThat(run.steps()).map(MessageStep::isRedelivered).containsExactly(false, false, true);
    }

    @Test
    void deadLetterMovesToItsQueue() throws Exception {
        Session session = start(Session.SESSION_TRANSACTED);
        send(session, "a");
        session.commit();
        MessageConsumer consumer = consumer(session);
        for (int attempt = 0; attempt < 2; attempt++) {
            receive(consumer);
            session.rollback();
        }

        awaitSteps(
                "SENT orders",
                "DELIVERED orders",
                "SENT ActiveMQ.DLQ",
                "REMOVED orders its consumer has given it up as a dead letter");
        assertThat(run.steps().get(2).clientPort()).isZero();
        assertThat(bodies(QueueName.ofQueue("ActiveMQ.DLQ"))).containsExactly("a");
    }

    @Test
    void expiredMessageIsRemoved() throws Exception {
        run = SeenBroker.start(
                broker, Map.of("expireMessagesPeriod", "20", "deadLetterStrategy.processExpired", "false"));
        Session session = connect(Session.AUTO_ACKNOWLEDGE);
        MessageProducer producer = session.createProducer(session.createQueue("orders"));

        // The broker does not store a message that has expired on its way.
        await().atMost(PATIENCE).until(() -> {
            producer.send(session.createTextMessage("a"), DeliveryMode.PERSISTENT, Message.DEFAULT_PRIORITY, 200);
            return !run.steps().isEmpty();
        });

        awaitSteps("SENT orders", "REMOVED orders its time to live has ended");
    }

    @Test
    void repeatedSendThatTheQueueDropsIsNoStep() throws Exception {
        Session session = start(Session.AUTO_ACKNOWLEDGE);
        ActiveMQTextMessage message = (ActiveMQTextMessage) session.createTextMessage("a");
        session.createProducer(session.createQueue("orders")).send(message);

        message.setProducerId(message.getMessageId().getProducerId());
        ((ActiveMQConnection) connections.get(0)).syncSendPacket(message.copy());

        awaitSteps("SENT orders");
        assertThat(bodies(ORDERS)).containsExactly("a");
    }

    @Test
    void durableSubscriptionKeepsItsOwnMessagesOverAKill() throws Exception {
        Session session = start(Session.AUTO_ACKNOWLEDGE);
        Topic news = session.createTopic("news");
        session.createDurableSubscriber(news, "other").close();
        session.createDurableSubscriber(news, "none", "shop = 'south'", false).close();
        try (MessageConsumer audit = session.createDurableSubscriber(news, "audit")) {
            session.createProducer(news).send(session.createTextMessage("a"));
            receive(audit);
        }
        session.createProducer(news).send(session.createTextMessage("b"));
        assertThat(run.steps())
                .map(step -> step.kind() + " " + step.queue().subscription())
                .containsExactlyInAnyOrder(
                        "SENT app.other",
                        "SENT app.other",
                        "SENT app.audit",
                        "SENT app.audit",
                        "DELIVERED app.audit",
                        "ACKNOWLEDGED app.audit");

        broker.kill();
        Session later = start(Session.AUTO_ACKNOWLEDGE);

        assertThat(bodies(AUDIT)).containsExactly("b");
        assertThat(bodies(new QueueName("news", "app.other"))).containsExactly("a", "b");
        assertThat(bodies(new QueueName("news", "app.none"))).isEmpty();
        assertThat(broker.ask(Broker::queues).orElseThrow()).containsEntry(AUDIT, new QueueCounts(1, 0, true));
        later.unsubscribe("audit");
        assertThat(run.deletedQueues()).containsExactly(AUDIT);
    }

    @Test
    void killKeepsOnlyPersistentMessagesAndTheirIds() throws Exception {
        Session session = start(Session.AUTO_ACKNOWLEDGE);
        session.createProducer(session.createQueue("orders"))
                .send(session.createTextMessage("fleeting"), DeliveryMode.NON_PERSISTENT, Message.DEFAULT_PRIORITY, 0);
        send(session, "kept");
        assertThat(bodies(ORDERS)).containsExactly("fleeting", "kept");
        StoredMessage kept = run.steps().get(1).message();

        broker.kill();
        start(Session.AUTO_ACKNOWLEDGE);

        assertThat(broker.ask(adapter -> adapter.messages(ORDERS))).contains(List.of(kept));
    }

    @Test
    void pairUnderLoadHasEachConfirmedMessageAndNoUnreportedOne() throws Exception {
        List<LibraryBroker> pair = List.of(broker, brokers.addOnStoreOf(broker));
        run = SeenBroker.start(broker, Map.of());
        List<String> confirmed = new CopyOnWriteArrayList<>();
        List<String> reported = new ArrayList<>();
        AtomicInteger count = new AtomicInteger();
        for (int round = 0; round < 10; round++) {
            LibraryBroker standby = pair.get((round + 1) % 2);
            SeenBroker next = SeenBroker.start(standby, Map.of());
            Session session = connect(round % 4 < 2 ? Session.AUTO_ACKNOWLEDGE : Session.SESSION_TRANSACTED);
            int goal = confirmed.size() + 20;
            CompletableFuture<Throwable> load =
                    CompletableFuture.supplyAsync(() -> catchThrowable(() -> sendForEver(session, count, confirmed)));
            await().atMost(PATIENCE).pollInterval(Duration.ofMillis(1)).until(() -> confirmed.size() >= goal);
            assertThat(next.isStandby()).isTrue();

            // Without a node, nothing cuts the client off. So only the confirmations before the kill count.
            List<String> promised = List.copyOf(confirmed);
            pair.get(round % 2).kill();
            next.address();
            assertThat(load.get()).isInstanceOf(JMSException.class);

            run.steps().forEach(step -> reported.add(step.message().fields().get("body")));
            assertThat(bodies(standby, ORDERS))
                    .containsAll(promised)
                    .isSubsetOf(reported)
                    .doesNotHaveDuplicates();
            confirmed.retainAll(promised);
            run = next;
        }
    }

    private static void sendForEver(Session session, AtomicInteger count, List<String> confirmed) throws JMSException {
        while (true) {
            String body = "order-" + count.incrementAndGet();
            send(session, body);
            if (session.getTransacted()) {
                session.commit();
            }
            confirmed.add(body);
        }
    }
}
