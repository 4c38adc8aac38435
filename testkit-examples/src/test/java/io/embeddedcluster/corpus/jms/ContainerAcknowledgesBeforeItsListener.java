package io.embeddedcluster.corpus.jms;

import io.embeddedcluster.jms.JmsBroker;
import io.embeddedcluster.jms.junit.EmbeddedJms;
import io.embeddedcluster.world.Instance;
import java.util.function.Consumer;
import org.springframework.jms.listener.DefaultMessageListenerContainer;

/**
 * With its defaults, Spring's listener container acknowledges a message before it calls the listener. The twin has a transacted session.
 *
 * @see <a href="https://github.com/spring-attic/spring-xd/pull/1499">spring-attic/spring-xd#1499</a>
 */
@EmbeddedJms(queues = "orders")
class ContainerAcknowledgesBeforeItsListener extends Shipper {

    @Override
    AutoCloseable start(Instance instance, Consumer<String> shipping) {
        DefaultMessageListenerContainer container = Clients.container(instance, "orders", shipping);
        container.setSessionTransacted(!isWrong);
        return Clients.start(container);
    }

    @EmbeddedJms(broker = JmsBroker.CLASSIC, queues = "orders")
    static class OnClassic extends ContainerAcknowledgesBeforeItsListener {}
}
