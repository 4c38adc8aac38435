package io.embeddedcluster.jms;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.RequestFaults;
import io.embeddedcluster.support.SystemContract;
import io.embeddedcluster.world.ReplicaSet;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.util.List;
import java.util.Optional;
import org.apache.activemq.ActiveMQConnectionFactory;

/** The contract of all systems, with activemq-client, which both brokers serve. */
abstract class JmsContract extends SystemContract<JmsCluster> {

    private static final int TIMEOUT_MILLIS = 500;

    @Override
    protected Optional<ReplicaSet> replicaSet(JmsCluster jms) {
        return Optional.of(jms.replicaSet()).filter(any -> jms.brokers().size() > 1);
    }

    @Override
    protected ClusterNode receiver(JmsCluster jms) {
        return jms.active();
    }

    @Override
    protected RequestFaults<?> appends(JmsCluster jms, ClusterNode node) {
        return jms.faults().on(node).request(JmsRequest.SEND);
    }

    @Override
    protected Client connect(JmsCluster jms) {
        return new Producer(jms);
    }

    /** Connects to the first broker that accepts it, and does not fail over. */
    private static final class Producer implements Client {

        private final JmsCluster jms;

        private Connection connection;
        private MessageProducer producer;
        private Session session;

        Producer(JmsCluster jms) {
            this.jms = jms;
        }

        @Override
        public boolean append(String value) {
            try {
                if (session == null) {
                    open();
                }
                producer.send(session.createTextMessage(value));
                return true;
            } catch (JMSException unknown) {

                close();
                return false;
            }
        }

        private void open() throws JMSException {
            try {
                open(jms.brokers().get(0));
            } catch (JMSException refused) {
                close();
                open(jms.brokers().get(jms.brokers().size() - 1));
            }
        }

        private void open(ClusterNode broker) throws JMSException {

            ActiveMQConnectionFactory factory = new ActiveMQConnectionFactory("tcp://" + broker.address()
                    + "?connectionTimeout=" + TIMEOUT_MILLIS + "&wireFormat.maxInactivityDurationInitalDelay="
                    + TIMEOUT_MILLIS + "&wireFormat.maxInactivityDuration=" + 2 * TIMEOUT_MILLIS);
            factory.setSendTimeout(TIMEOUT_MILLIS);
            factory.setWatchTopicAdvisories(false);
            factory.setCloseTimeout(1);
            connection = factory.createConnection();
            session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            producer = session.createProducer(session.createQueue("list"));
        }

        @Override
        public List<String> stored() {
            return jms.messages("list");
        }

        @Override
        public void close() {
            session = null;
            try {
                if (connection != null) {
                    connection.close();
                }
            } catch (JMSException broken) {
                // The client has closed its socket nevertheless.
            }
        }
    }
}
