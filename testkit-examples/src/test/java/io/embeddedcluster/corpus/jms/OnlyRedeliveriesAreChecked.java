package io.embeddedcluster.corpus.jms;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.jms.junit.EmbeddedJms;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.TextMessage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.listener.SessionAwareMessageListener;

/**
 * The transacted consumer looks for a duplicate only if {@code JMSRedelivered} is set. But a broker that dies forgets its deliveries.
 *
 * @see <a href="https://github.com/cloudamqp/lavinmq/issues/1911">cloudamqp/lavinmq#1911</a>
 *     The report differs: a broker for AMQP forgets the flag.
 */
@EmbeddedJms(queues = "orders")
class OnlyRedeliveriesAreChecked extends Entry {

    private final CopyOnWriteArrayList<String> rows = new CopyOnWriteArrayList<>();

    @ExploreTest
    void eachOrderIsBookedOnce(World world, ConnectionFactory shop) throws JMSException {
        Clients.send(shop, false, "orders", ORDERS);
        world.application("booker", 1, instance -> {
            DefaultMessageListenerContainer container = Clients.container(instance, "orders", rows::add);
            container.setSessionTransacted(true);
            container.setMessageListener((SessionAwareMessageListener<TextMessage>) (order, session) -> {
                if (order.getJMSRedelivered() || !isWrong) {
                    rows.addIfAbsent(order.getText());
                } else {
                    rows.add(order.getText());
                }
            });
            return Clients.start(container);
        });

        world.await().until("all orders are booked", () -> rows.containsAll(ORDERS));
        assertThat(rows).doesNotHaveDuplicates();
    }
}
