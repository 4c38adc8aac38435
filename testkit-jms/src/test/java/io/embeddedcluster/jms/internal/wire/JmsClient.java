package io.embeddedcluster.jms.internal.wire;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A client of the JMS API. */
final class JmsClient implements Client {

    private static final long WAIT_MILLIS = 30_000;

    private final ConnectionFactory factory;
    private final Connection connection;
    private final Session session;
    private final MessageProducer producer;
    private @Nullable MessageConsumer consumer;

    JmsClient(ConnectionFactory factory, boolean isTransacted) throws JMSException {
        this.factory = factory;
        this.connection = factory.createConnection();
        this.session = connection.createSession(
                isTransacted, isTransacted ? Session.SESSION_TRANSACTED : Session.AUTO_ACKNOWLEDGE);
        this.producer = session.createProducer(null);
        connection.start();
    }

    private jakarta.jms.Destination of(Destination destination) throws JMSException {
        return destination.isTopic()
                ? session.createTopic(destination.name())
                : session.createQueue(destination.name());
    }

    @Override
    public void send(Destination target, String text) throws JMSException {
        producer.send(of(target), session.createTextMessage(text));
    }

    @Override
    public void subscribe(Destination source) throws JMSException {
        consumer = session.createConsumer(of(source));
    }

    @Override
    public String receive() throws JMSException {
        if (Objects.requireNonNull(consumer).receive(WAIT_MILLIS) instanceof TextMessage message) {
            return message.getText();
        }
        throw new JMSException("no message has come");
    }

    @Override
    public void commit() throws JMSException {
        session.commit();
    }

    @Override
    public void rollback() throws JMSException {
        session.rollback();
    }

    @Override
    public void close() {
        try {
            connection.close();
            if (factory instanceof AutoCloseable closeable) {
                closeable.close();
            }
        } catch (Exception connectionIsBroken) {
            // A fault has ended the connection.
        }
    }
}
