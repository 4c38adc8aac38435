package io.embeddedcluster.corpus.jms;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.jms.JmsBroker;
import io.embeddedcluster.jms.junit.EmbeddedJms;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.springframework.jms.listener.DefaultMessageListenerContainer;

/**
 * The shop sends persistent messages to a topic, but the mailer gets only the messages that come while it is connected. The twin has a durable
 * subscription.
 *
 * @see <a href="https://github.com/eclipse-dirigible/dirigible/pull/6834">eclipse-dirigible/dirigible#6834</a>
 */
@EmbeddedJms
class SubscriptionIsNotDurable extends Entry {

    @ExploreTest
    void eachOrderIsMailed(World world, ConnectionFactory shop) throws JMSException {
        Set<String> mailed = ConcurrentHashMap.newKeySet();
        Queue<DefaultMessageListenerContainer> started = new ConcurrentLinkedQueue<>();
        world.application("mailer", 1, instance -> {
            DefaultMessageListenerContainer container =
                    Clients.container(instance, "orders", instance.guard("mailed", mailed::add));
            container.setPubSubDomain(true);
            container.setSessionTransacted(true);
            if (!isWrong) {
                container.setClientId("mailer");
                container.setDurableSubscriptionName("mails");
            }
            started.add(container);
            return Clients.start(container);
        });
        world.await().until("the mailer has subscribed", started.element()::isRegisteredWithDestination);

        Clients.send(shop, true, "orders", ORDERS);

        world.await().until("all orders are mailed", () -> mailed.containsAll(ORDERS));
    }

    @EmbeddedJms(broker = JmsBroker.CLASSIC)
    static class OnClassic extends SubscriptionIsNotDurable {}
}
