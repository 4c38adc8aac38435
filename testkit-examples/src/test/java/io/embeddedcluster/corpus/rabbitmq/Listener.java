package io.embeddedcluster.corpus.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Delivery;
import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.world.Instance;
import java.io.IOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** A consumer of the queue {@code orders}, which starts again after each loss of its connection, of its channel, or of itself. */
final class Listener {

    /** The work for one delivery. */
    interface Handler {
        void handle(Channel channel, long tag, String order) throws IOException, InterruptedException;
    }

    private final boolean isAutoAck;
    private final int prefetchCount;
    private BlockingQueue<Delivery> inbox;
    private AtomicBoolean isCancelled;

    private Listener(boolean isAutoAck, int prefetchCount) {
        this.prefetchCount = prefetchCount;
        this.isAutoAck = isAutoAck;
    }

    static Worker start(Instance instance, boolean isAutoAck, Handler handler) {
        return start(instance, new Listener(isAutoAck, 1), handler);
    }

    /** As above, but the server delivers many messages before their acknowledgements, as it does for most consumers. */
    static Worker startWithPrefetch(Instance instance, Handler handler) {
        return start(instance, new Listener(false, 250), handler);
    }

    private static Worker start(Instance instance, Listener listener, Handler handler) {
        Reconnecting client = new Reconnecting(instance, listener::subscribe);
        return new Worker(() -> client.attempt(channel -> listener.next(channel, handler)), client);
    }

    private void subscribe(Channel channel) throws IOException {
        BlockingQueue<Delivery> deliveries = new LinkedBlockingQueue<>();
        AtomicBoolean cancelled = new AtomicBoolean();
        inbox = deliveries;
        isCancelled = cancelled;
        channel.basicQos(prefetchCount);
        channel.basicConsume(
                "orders", isAutoAck, (tag, delivery) -> deliveries.add(delivery), tag -> cancelled.set(true));
    }

    private void next(Channel channel, Handler handler) throws IOException, InterruptedException {
        if (isCancelled.get()) {
            throw new IOException("the server has cancelled the consumer");
        }
        Delivery delivery = inbox.poll(50, TimeUnit.MILLISECONDS);
        if (delivery != null) {
            handler.handle(channel, delivery.getEnvelope().getDeliveryTag(), new String(delivery.getBody(), UTF_8));
        }
    }
}
