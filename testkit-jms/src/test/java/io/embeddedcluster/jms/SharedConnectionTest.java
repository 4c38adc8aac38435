package io.embeddedcluster.jms;

import io.embeddedcluster.jms.junit.EmbeddedJms;
import io.embeddedcluster.support.SharedClientSaga;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An exploration knows the sender of a message, although the test and the application share a connection. */
@Timeout(300)
@Tag("explores")
@Tag("comparison")
class SharedConnectionTest {

    @ParameterizedTest
    @ValueSource(classes = {CoreTestCase.class, OpenWireTestCase.class, AmqpTestCase.class})
    void onlyTheSendOfTheServiceGetsFaults(Class<?> testCase) {
        SharedClientSaga.requireOnlyTheServiceGetsFaults(testCase);
    }

    private static final class Saga extends SharedClientSaga {
        private final Connection shared;

        Saga(Connection shared) throws JMSException {
            this.shared = shared;
            Session session = shared.createSession();
            for (String queue : DESTINATIONS) {
                session.createConsumer(session.createQueue(queue)).setMessageListener(any -> receive(queue));
            }
            shared.start();
        }

        @Override
        protected void send(String queue) throws JMSException {
            Session session = shared.createSession();
            session.createProducer(session.createQueue(queue)).send(session.createTextMessage(queue));
        }
    }

    private static void run(World world, ConnectionFactory factory) throws JMSException {
        try (Connection shared = factory.createConnection()) {
            new Saga(shared).test(world);
        }
    }

    @EmbeddedJms(broker = JmsBroker.ARTEMIS, nodes = 1)
    static class CoreTestCase {
        @ExploreTest(seconds = 1)
        void test(World world, JmsCluster jms) throws JMSException {
            try (ActiveMQConnectionFactory factory = new ActiveMQConnectionFactory(jms.url())) {
                run(world, factory);
            }
        }
    }

    @EmbeddedJms(broker = JmsBroker.CLASSIC, nodes = 1)
    static class OpenWireTestCase {
        @ExploreTest(seconds = 1)
        void test(World world, JmsCluster jms) throws JMSException {
            run(world, new org.apache.activemq.ActiveMQConnectionFactory(jms.openWireUrl()));
        }
    }

    @EmbeddedJms(broker = JmsBroker.ARTEMIS, nodes = 1)
    static class AmqpTestCase {
        @ExploreTest(seconds = 1)
        void test(World world, JmsCluster jms) throws JMSException {
            run(world, new JmsConnectionFactory(jms.amqpUrl()));
        }
    }
}
