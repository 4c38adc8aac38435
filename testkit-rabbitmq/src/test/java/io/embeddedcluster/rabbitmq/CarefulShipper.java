package io.embeddedcluster.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.ShutdownSignalException;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** A correct consumer: it acknowledges after its work, and starts again after each loss of its connection, of its channel, or of itself. */
final class CarefulShipper implements AutoCloseable {

    private static final int PAUSE_MILLIS = 20;
    private static final int TIMEOUT_MILLIS = 2_000;

    private final CountDownLatch closing = new CountDownLatch(1);
    private final Thread thread;

    CarefulShipper(String addresses, String queue, Consumer<String> shipping) {
        thread = new Thread(
                () -> {
                    do {
                        consumeUntilLoss(addresses, queue, shipping);
                    } while (goesOn());
                },
                "shipper");
        thread.start();
    }

    /** {@return a connection that gives up soon, and does not recover} */
    static Connection connect(String addresses) throws IOException, TimeoutException {
        ConnectionFactory factory = new ConnectionFactory();
        factory.setAutomaticRecoveryEnabled(false);
        factory.setConnectionTimeout(TIMEOUT_MILLIS);
        factory.setHandshakeTimeout(TIMEOUT_MILLIS);
        factory.setChannelRpcTimeout(TIMEOUT_MILLIS);
        return factory.newConnection(Address.parseAddresses(addresses));
    }

    private boolean goesOn() {
        try {
            return !closing.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException killed) {
            closing.countDown();
            return false;
        }
    }

    private void consumeUntilLoss(String addresses, String queue, Consumer<String> shipping) {
        try {
            Connection connection = connect(addresses);
            try {
                AtomicBoolean isCancelled = new AtomicBoolean();
                Channel channel = connection.createChannel();
                channel.basicQos(5);
                channel.basicConsume(
                        queue,
                        false,
                        (tag, delivery) -> {
                            shipping.accept(new String(delivery.getBody(), UTF_8));
                            channel.basicAck(delivery.getEnvelope().getDeliveryTag(), false);
                        },
                        tag -> isCancelled.set(true));
                while (channel.isOpen() && !isCancelled.get() && goesOn()) {
                    // The threads of the client do the work.
                }
            } finally {
                connection.abort(PAUSE_MILLIS);
            }
        } catch (IOException | TimeoutException | ShutdownSignalException lost) {
            // The next round connects again.
        }
    }

    @Override
    public void close() {
        closing.countDown();
        try {
            thread.join(Clients.LIMIT_MILLIS);
        } catch (InterruptedException killed) {
            Thread.currentThread().interrupt();
        }
    }
}
