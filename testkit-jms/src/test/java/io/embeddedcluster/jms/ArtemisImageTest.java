package io.embeddedcluster.jms;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.ClusterNode;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A killed Artemis leaves its data as a killed process does. */
class ArtemisImageTest {

    private static final long WAIT_MILLIS = 30_000;
    private static final int KILL_COUNT = 5;
    private static final int MESSAGES_BETWEEN_KILLS = 40;

    @ParameterizedTest
    @ValueSource(strings = {"CORE", "AMQP", "OPENWIRE"})
    @Tag("comparison")
    void killStoresNoDeliveryCount(String protocol) throws JMSException {
        try (JmsCluster cluster = JmsCluster.builder().queue("orders").start()) {
            ClusterNode broker = cluster.active();
            ConnectionFactory factory = switch (protocol) {
                case "CORE" -> withoutFailover(broker);
                case "AMQP" -> new JmsConnectionFactory("amqp://" + broker.address());
                default -> new org.apache.activemq.ActiveMQConnectionFactory("tcp://" + broker.address());
            };
            Connection lost = factory.createConnection();
            Session session = lost.createSession(Session.SESSION_TRANSACTED);
            session.createProducer(session.createQueue("orders")).send(session.createTextMessage("order"));
            session.commit();
            assertThat(consumer(lost, session).receive(WAIT_MILLIS)).isNotNull();
            assertThat(cluster.messages("orders")).containsExactly("order");

            broker.kill();
            broker.start();
            cluster.await().isRecovered();

            try (Connection connection = factory.createConnection()) {
                Message again = consumer(connection, connection.createSession(false, Session.AUTO_ACKNOWLEDGE))
                        .receive(WAIT_MILLIS);
                assertThat(again.getJMSRedelivered()).isFalse();
            } finally {
                closeAfterKill(lost);
            }
        }
    }

    private static void closeAfterKill(Connection lost) {
        try {
            lost.close();
        } catch (JMSException expected) {
            // Some clients report the lost connection once more.
        }
    }

    /** From 100 KiB on, a message has a file of its own. A limit of -1 keeps all messages out of page files. */
    @ParameterizedTest
    @CsvSource({"1, 2000, 20000", "1, 120000, -1", "1, 120000, 1000", "2, 2000, 20000", "2, 120000, 1000"})
    @Tag("comparison")
    void killsKeepPagedAndLargeMessages(int nodeCount, int bodyLength, int memoryBytes) throws Exception {
        try (JmsCluster cluster = JmsCluster.builder()
                .nodes(nodeCount)
                .queue("orders")
                .config("addressSettings.orders.maxSizeBytes", String.valueOf(memoryBytes))
                .config("addressSettings.orders.pageSizeBytes", "20000")
                .start()) {
            String padding = " " + "x".repeat(bodyLength);
            List<Integer> confirmed = new CopyOnWriteArrayList<>();
            List<Integer> received = new ArrayList<>();
            AtomicInteger numbers = new AtomicInteger();
            for (int kill = 0; kill < KILL_COUNT; kill++) {
                ClusterNode broker = cluster.active();
                int target = confirmed.size() + MESSAGES_BETWEEN_KILLS;
                CompletableFuture<Void> producer =
                        CompletableFuture.runAsync(() -> sendUntilKilled(broker, numbers, padding, confirmed));
                cluster.await().until("the broker has more messages", () -> confirmed.size() >= target);
                received.addAll(receive(broker, MESSAGES_BETWEEN_KILLS / 2, padding));
                broker.kill();
                producer.get(2, TimeUnit.MINUTES);
                broker.start();
                cluster.await().isRecovered();
            }
            received.addAll(receive(cluster.active(), cluster.messages("orders").size(), padding));

            assertThat(received).containsAll(confirmed).isSorted().doesNotHaveDuplicates();
            assertThat(cluster.check().isValid()).isTrue();
        }
    }

    private static void sendUntilKilled(
            ClusterNode broker, AtomicInteger numbers, String padding, List<Integer> confirmed) {
        try (ActiveMQConnectionFactory factory = withoutFailover(broker);
                Connection connection = factory.createConnection()) {
            Session session = connection.createSession();
            MessageProducer producer = session.createProducer(session.createQueue("orders"));
            while (broker.isRunning()) {
                int number = numbers.incrementAndGet();
                producer.send(session.createTextMessage(number + padding));
                confirmed.add(number);
            }
        } catch (JMSException killed) {
            assertThat(broker.isRunning())
                    .as("the broker runs after %s", killed)
                    .isFalse();
        }
    }

    private static List<Integer> receive(ClusterNode broker, int count, String padding) throws JMSException {
        try (ActiveMQConnectionFactory factory = withoutFailover(broker);
                Connection connection = factory.createConnection()) {
            Session session = connection.createSession(Session.SESSION_TRANSACTED);
            MessageConsumer consumer = consumer(connection, session);
            List<Integer> numbers = new ArrayList<>();
            while (numbers.size() < count) {
                String body = consumer.receive(WAIT_MILLIS).getBody(String.class);
                assertThat(body.endsWith(padding)).as("the body is whole").isTrue();
                numbers.add(Integer.valueOf(body.substring(0, body.length() - padding.length())));
                session.commit();
            }
            return numbers;
        }
    }

    private static MessageConsumer consumer(Connection connection, Session session) throws JMSException {
        connection.start();
        return session.createConsumer(session.createQueue("orders"));
    }

    private static ActiveMQConnectionFactory withoutFailover(ClusterNode broker) {
        return new ActiveMQConnectionFactory("tcp://" + broker.address() + "?useTopologyForLoadBalancing=false");
    }
}
