package io.embeddedcluster.corpus.jms;

import io.embeddedcluster.world.Instance;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.MessageListener;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.util.List;
import java.util.function.Consumer;
import org.springframework.jms.listener.DefaultMessageListenerContainer;

/** The clients that the entries share. */
final class Clients {

    private Clients() {}

    /** {@return the broker's own client, which does not connect again by itself} */
    static ConnectionFactory factory(Instance instance) {
        String url = "tcp://" + instance.properties().getProperty("jms.nodes");
        return instance.properties().getProperty("jms.url").startsWith("failover:")
                ? new org.apache.activemq.ActiveMQConnectionFactory(url)
                : new org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory(url);
    }

    /** {@return a listener container of Spring with its defaults, which has not started yet} */
    static DefaultMessageListenerContainer container(Instance instance, String destination, Consumer<String> work) {
        DefaultMessageListenerContainer container = new DefaultMessageListenerContainer();
        container.setConnectionFactory(factory(instance));
        container.setDestinationName(destination);
        container.setMessageListener((MessageListener) message -> {
            try {
                work.accept(((TextMessage) message).getText());
            } catch (JMSException e) {
                throw new IllegalStateException(e);
            }
        });
        return container;
    }

    static AutoCloseable start(DefaultMessageListenerContainer container) {
        container.afterPropertiesSet();
        container.start();
        return container::shutdown;
    }

    static void send(ConnectionFactory factory, boolean isTopic, String name, List<String> texts) throws JMSException {
        try (Connection connection = factory.createConnection()) {
            Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            MessageProducer producer =
                    session.createProducer(isTopic ? session.createTopic(name) : session.createQueue(name));
            for (String text : texts) {
                producer.send(session.createTextMessage(text));
            }
        }
    }
}
