package io.embeddedcluster.jms.internal.artemis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.jms.internal.artemis.LoneBroker.Client;
import io.embeddedcluster.jms.internal.bridge.MessageStep;
import io.embeddedcluster.jms.internal.bridge.QueueName;
import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import jakarta.jms.Topic;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.activemq.artemis.api.jms.ActiveMQJMSConstants;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The adapter reports what Artemis does with each message, whichever client has sent it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ArtemisStepsTest {

    private static final long WAIT_MILLIS = 30_000;

    private final LoneBroker artemis = new LoneBroker();

    @BeforeAll
    void start() throws Exception {
        artemis.start(Map.of(
                "addressSettings.#.maxDeliveryAttempts", "2",
                "addressSettings.refusing.maxSizeMessages", "1",
                "addressSettings.refusing.addressFullMessagePolicy", "FAIL",
                "addressSettings.dropping.maxSizeMessages", "1",
                "addressSettings.dropping.addressFullMessagePolicy", "DROP"));
    }

    @BeforeEach
    void forgetSteps() {
        artemis.steps.clear();
    }

    @AfterAll
    void stop() {
        artemis.close();
    }

    @ParameterizedTest
    @EnumSource
    void reportsOnlyCommittedSteps(Client client) throws Exception {
        try (Connection connection = artemis.connect(client)) {
            Session session = connection.createSession(Session.SESSION_TRANSACTED);
            Queue orders = session.createQueue("orders");
            MessageProducer producer = session.createProducer(orders);
            producer.send(session.createTextMessage("rolled back"));
            session.rollback();
            Message order = session.createTextMessage("order");
            order.setIntProperty("count", 3);
            producer.send(order);
            session.commit();

            MessageStep sent = artemis.steps.get(0);
            assertThat(sent.message().fields()).isEqualTo(Map.of("body", "order", "count", "3"));
            assertThat(sent.message().jmsId()).isEqualTo(order.getJMSMessageID());
            assertThat(sent.message().isPersistent()).isTrue();
            assertThat(session.createBrowser(orders).getEnumeration().hasMoreElements())
                    .isTrue();
            assertThat(session.createConsumer(orders).receive(WAIT_MILLIS)).isNotNull();
            assertThat(artemis.bodies("orders")).containsExactly("order");
            session.commit();

            assertSteps("SENT orders", "DELIVERED orders", "ACKNOWLEDGED orders");
            assertThat(artemis.steps).allMatch(step -> step.clientPort() == sent.clientPort() && step.clientPort() > 0);
            assertThat(artemis.steps)
                    .allMatch(step -> step.message().id().equals(sent.message().id()));
        }
    }

    @ParameterizedTest
    @EnumSource
    void reportsDurableSubscription(Client client) throws Exception {
        try (Connection connection = artemis.connect(client)) {
            Session session = connection.createSession(Session.AUTO_ACKNOWLEDGE);
            Topic prices = session.createTopic("prices");
            session.createDurableSubscriber(prices, "all").close();
            MapMessage price = session.createMapMessage();
            price.setInt("tea", 2);
            session.createProducer(prices).send(price);
            try (MessageConsumer consumer = session.createDurableSubscriber(prices, "all")) {
                assertThat(consumer.receive(WAIT_MILLIS)).isNotNull();
            }
            session.unsubscribe("all");

            assertSteps("SENT prices", "DELIVERED prices", "ACKNOWLEDGED prices");
            assertThat(artemis.steps.get(0).message().fields()).isEqualTo(Map.of("body", "{tea=2}"));
            assertThat(artemis.deleted).contains(new QueueName("prices", "shop.all"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void readsBodiesWithoutUsingThemUp(Client client) throws Exception {
        try (Connection connection = artemis.connect(client)) {
            Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            Queue files = session.createQueue("files-" + client);
            String large = "x".repeat(200_000);
            BytesMessage bytes = session.createBytesMessage();
            bytes.writeBytes("bytes".getBytes(StandardCharsets.UTF_8));
            MessageProducer producer = session.createProducer(files);
            for (Message message : List.of(session.createTextMessage(large), bytes, session.createMessage())) {
                producer.send(message);
            }

            assertThat(artemis.steps)
                    .map(step -> step.message().fields().get("body"))
                    .containsExactly(large, "bytes", "");
            assertThat(artemis.bodies(files.getQueueName())).containsExactly(large, "bytes", "");
            assertThat(((TextMessage) session.createConsumer(files).receive(WAIT_MILLIS)).getText())
                    .isEqualTo(large);
        }
    }

    @Test
    void reportsDeadLetter() throws Exception {
        try (Connection connection = artemis.connect(Client.CORE)) {
            Session session = connection.createSession(Session.SESSION_TRANSACTED);
            Queue orders = session.createQueue("orders");
            session.createProducer(orders).send(session.createTextMessage("poison"));
            session.commit();
            MessageConsumer consumer = session.createConsumer(orders);
            for (int attempt = 0; attempt < 2; attempt++) {
                assertThat(consumer.receive(WAIT_MILLIS)).isNotNull();
                session.rollback();
            }

            assertSteps(
                    "SENT orders",
                    "DELIVERED orders",
                    "DELIVERED orders again",
                    "SENT DLQ",
                    "REMOVED orders it has reached the delivery limit");
        }
    }

    @Test
    void reportsExpiry() throws Exception {
        try (Connection connection = artemis.connect(Client.CORE)) {
            Session session = connection.createSession();
            Queue offers = session.createQueue("offers");
            MessageProducer producer = session.createProducer(offers);
            producer.setDeliveryDelay(20);
            producer.send(session.createTextMessage("offer"), DeliveryMode.PERSISTENT, Message.DEFAULT_PRIORITY, 1);
            session.createConsumer(offers);

            assertSteps("SENT offers", "SENT ExpiryQueue", "REMOVED offers its time to live has ended");
        }
    }

    @Test
    void reportsDeliveryBeforeItsEarlyAcknowledgement() throws Exception {
        try (Connection connection = artemis.connect(Client.CORE)) {
            Session session = connection.createSession(false, ActiveMQJMSConstants.PRE_ACKNOWLEDGE);
            Queue ticks = session.createQueue("ticks");
            MessageConsumer consumer = session.createConsumer(ticks);
            session.createProducer(ticks).send(session.createTextMessage("tick"));
            assertThat(consumer.receive(WAIT_MILLIS)).isNotNull();

            assertSteps("SENT ticks", "DELIVERED ticks", "ACKNOWLEDGED ticks");
        }
    }

    @Test
    void reportsNoSendThatTheBrokerRefusesOrKnows() throws Exception {
        try (Connection connection = artemis.connect(Client.CORE)) {
            Session session = connection.createSession();
            MessageProducer producer = session.createProducer(null);
            Message message = session.createTextMessage("order");
            producer.send(session.createQueue("refusing"), message);
            assertThatThrownBy(() -> producer.send(session.createQueue("refusing"), message))
                    .isInstanceOf(JMSException.class);
            producer.send(session.createQueue("dropping"), message);
            producer.send(session.createQueue("dropping"), message);
            message.setStringProperty("_AMQ_DUPL_ID", "1");
            producer.send(session.createQueue("once"), message);
            producer.send(session.createQueue("once"), message);

            assertSteps(
                    "SENT refusing",
                    "SENT dropping",
                    "SENT dropping",
                    "REMOVED dropping its address was full",
                    "SENT once");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "addressSettings.#.maxDeliveryAtempts",
                "journalDirectory",
                "acceptorConfigurations.artemis.params.host",
                "HAPolicyConfiguration"
            })
    void refusesSettingThatCannotAct(String name) {
        try (LoneBroker other = new LoneBroker()) {
            assertThatThrownBy(() -> other.start(Map.of(name, "1")))
                    .cause()
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageStartingWith(name + "=1 (expected: ");
        }
    }

    private void assertSteps(String... expected) {
        Polling.await("all steps", Duration.ofMillis(WAIT_MILLIS), () -> artemis.steps.size() >= expected.length);
        assertThat(artemis.steps.stream().map(ArtemisStepsTest::words)).containsExactlyElementsOf(List.of(expected));
    }

    private static String words(MessageStep step) {
        return (step.kind() + " " + step.queue().destination() + (step.isRedelivered() ? " again" : "") + " "
                        + step.reason())
                .strip();
    }
}
