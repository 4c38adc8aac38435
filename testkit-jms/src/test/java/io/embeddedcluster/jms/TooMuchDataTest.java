package io.embeddedcluster.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.jms.junit.EmbeddedJms;
import io.embeddedcluster.support.SmallHeap;
import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The broker shares a small heap with the test. */
@Tag("slow")
class TooMuchDataTest {

    @ParameterizedTest
    @ValueSource(classes = {ArtemisTestCase.class, ClassicTestCase.class})
    void brokerServesOn(Class<?> testCase) throws Exception {
        SmallHeap.assertPasses(testCase);
    }

    @EmbeddedJms(broker = JmsBroker.ARTEMIS, queues = "orders")
    static class ArtemisTestCase extends Flood {

        @Test
        @Order(0)
        void hugeBodyShowsAsANote(JmsCluster jms, ConnectionFactory factory) throws JMSException {
            send(factory, "films", 1, 20_000_000);

            assertThat(jms.messages("films")).singleElement().asString().contains("too large for the heap");
        }
    }

    @EmbeddedJms(broker = JmsBroker.CLASSIC, queues = "orders")
    static class ClassicTestCase extends Flood {}

    abstract static class Flood {

        static void send(ConnectionFactory factory, String queue, int count, int length) throws JMSException {
            try (Connection connection = factory.createConnection()) {
                Session session = connection.createSession(true, Session.SESSION_TRANSACTED);
                MessageProducer producer = session.createProducer(session.createQueue(queue));
                for (int number = 1; number <= count; number++) {
                    BytesMessage message = session.createBytesMessage();
                    message.writeBytes("x".repeat(length).getBytes(StandardCharsets.UTF_8));
                    producer.send(message);
                    if (number % (1 + 100_000 / length) == 0 || number == count) {
                        session.commit();
                    }
                }
            }
        }

        private static void drain(ConnectionFactory factory, String queue, int count) throws JMSException {
            try (Connection connection = factory.createConnection()) {
                connection.start();
                Session session = connection.createSession(true, Session.SESSION_TRANSACTED);
                MessageConsumer consumer = session.createConsumer(session.createQueue(queue));
                for (int number = 1; number <= count; number++) {
                    assertThat(consumer.receive(60_000)).isNotNull();
                    if (number % 100 == 0 || number == count) {
                        session.commit();
                    }
                }
            }
        }

        @Test
        @Order(1)
        void moreBytesThanTheHeapHasPass(JmsCluster jms, ConnectionFactory factory) throws JMSException {
            send(factory, "pictures", 3_000, 90_000);

            assertThat(jms.check().summary()).startsWith("3000 confirmed messages, 0 lost");
            assertThatThrownBy(() -> jms.messages("pictures")).hasMessageContaining("-Xmx");
            drain(factory, "pictures", 3_000);
        }

        @Test
        @Order(2)
        void checkOfTooManyMessagesNamesTheHeap(JmsCluster jms, ConnectionFactory factory) throws JMSException {
            send(factory, "clicks", 100_000, 100);

            assertThatThrownBy(jms::check).hasMessageContaining("-Xmx");
        }

        @Test
        void nextTestPasses(JmsCluster jms, ConnectionFactory factory) throws JMSException {
            send(factory, "orders", 1, 3);

            assertThat(jms.messages("orders")).containsExactly("xxx");
            jms.check();
        }
    }
}
