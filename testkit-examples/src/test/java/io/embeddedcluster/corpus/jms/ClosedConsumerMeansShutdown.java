package io.embeddedcluster.corpus.jms;

import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.jms.JmsBroker;
import io.embeddedcluster.jms.junit.EmbeddedJms;
import io.embeddedcluster.world.Instance;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * The consumer's loop takes the exception of a closed consumer for the shutdown of the application, and ends. A lost connection throws the same
 * exception. The twin connects again.
 *
 * @see <a href="https://github.com/virtualcell/vcell/issues/2031">virtualcell/vcell#2031</a>
 */
@EmbeddedJms(queues = "orders")
class ClosedConsumerMeansShutdown extends Shipper {

    @Override
    AutoCloseable start(Instance instance, Consumer<String> shipping) {
        ConnectionFactory factory = Clients.factory(instance);
        AtomicBoolean isRunning = new AtomicBoolean(true);
        Worker worker = new Worker(() -> {
            if (isRunning.get()) {
                try (Connection connection = factory.createConnection()) {
                    consume(connection, isRunning, shipping);
                } catch (JMSException failed) {
                    // The next round connects again.
                }
            }
            work(50);
        });
        return () -> {
            isRunning.set(false);
            worker.close();
        };
    }

    private void consume(Connection connection, AtomicBoolean isRunning, Consumer<String> shipping)
            throws JMSException, InterruptedException {
        Session session = connection.createSession(false, Session.CLIENT_ACKNOWLEDGE);
        MessageConsumer consumer = session.createConsumer(session.createQueue("orders"));
        connection.start();
        while (isRunning.get()) {
            try {
                if (consumer.receive(100) instanceof TextMessage order) {
                    work(20);
                    shipping.accept(order.getText());
                    order.acknowledge();
                }
            } catch (JMSException failed) {
                if (!isWrong) {
                    throw failed;
                }
                if (failed instanceof jakarta.jms.IllegalStateException) {
                    isRunning.set(false);
                }
            }
        }
    }

    @EmbeddedJms(broker = JmsBroker.CLASSIC, queues = "orders")
    static class OnClassic extends ClosedConsumerMeansShutdown {}
}
