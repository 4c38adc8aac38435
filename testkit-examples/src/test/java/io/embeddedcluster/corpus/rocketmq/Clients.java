package io.embeddedcluster.corpus.rocketmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.world.Instance;
import java.time.Duration;
import java.util.Queue;
import java.util.function.Consumer;
import org.apache.rocketmq.client.ClientConfig;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.remoting.exception.RemotingException;

/** The clients of the applications. They have the default timers. */
final class Clients {

    /** Two timers of half a minute can follow one another, until a client has a new route and its queues. */
    static final Duration PATIENCE = Duration.ofSeconds(90);

    private Clients() {}

    static <C extends ClientConfig> C of(Instance instance, C client) {
        client.setNamesrvAddr(instance.properties().getProperty("rocketmq.namesrv.addr"));
        return client;
    }

    static Message order(String text) {
        return new Message("orders", text.getBytes(UTF_8));
    }

    static String text(Message order) {
        return new String(order.getBody(), UTF_8);
    }

    static AutoCloseable shipper(Instance instance, Consumer<String> shipping) throws MQClientException {
        DefaultMQPushConsumer consumer = of(instance, new DefaultMQPushConsumer("shipping"));
        consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
        consumer.subscribe("orders", "*");
        consumer.registerMessageListener((MessageListenerConcurrently) (orders, context) -> {
            orders.forEach(order -> shipping.accept(text(order)));
            return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
        });
        consumer.start();
        return consumer::shutdown;
    }

    /** One try to send an order. */
    interface Sending {
        boolean isDone(Message order) throws Exception;
    }

    /** Starts the producer, and a thread that takes each order out of the outbox when a try has sent it. */
    static Worker shop(Instance instance, DefaultMQProducer producer, Queue<String> outbox, Sending sending)
            throws MQClientException {
        Consumer<String> sent = instance.guard("sent", outbox::remove);
        of(instance, producer).start();
        return new Worker(
                () -> {
                    Thread.sleep(10);
                    String next = outbox.peek();
                    try {
                        if (next != null && sending.isDone(order(next))) {
                            sent.accept(next);
                        }
                    } catch (MQClientException | MQBrokerException | RemotingException | IllegalStateException failed) {
                        Thread.sleep(50);
                    }
                },
                producer::shutdown);
    }
}
