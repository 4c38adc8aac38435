package io.embeddedcluster.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.MessageProperties;
import io.embeddedcluster.fault.ClusterNode;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Short forms of what the tests do with amqp-client. */
final class Clients {

    static final int LIMIT_MILLIS = 30_000;

    private Clients() {}

    /** {@return a connection to one node, which does not recover} */
    static Connection connect(ClusterNode node, int timeoutMillis) throws IOException, TimeoutException {
        ConnectionFactory factory = new ConnectionFactory();
        factory.setAutomaticRecoveryEnabled(false);
        factory.setConnectionTimeout(timeoutMillis);
        factory.setHandshakeTimeout(timeoutMillis);
        factory.setChannelRpcTimeout(timeoutMillis);
        return factory.newConnection(Address.parseAddresses(node.address()));
    }

    static void send(Channel channel, String queue, String... bodies) throws IOException {
        for (String body : bodies) {
            channel.basicPublish("", queue, MessageProperties.PERSISTENT_BASIC, body.getBytes(UTF_8));
        }
    }

    /** {@return whether all messages have got a confirm, and no nack} */
    static boolean confirmed(Channel channel, String queue, String... bodies)
            throws IOException, InterruptedException, TimeoutException {
        channel.confirmSelect();
        send(channel, queue, bodies);
        return channel.waitForConfirms(LIMIT_MILLIS);
    }

    static BlockingQueue<Delivery> consume(Channel channel, String queue, boolean isAutoAck) throws IOException {
        BlockingQueue<Delivery> deliveries = new LinkedBlockingQueue<>();
        channel.basicConsume(queue, isAutoAck, (tag, delivery) -> deliveries.add(delivery), tag -> {});
        return deliveries;
    }

    static Delivery next(BlockingQueue<Delivery> deliveries) throws InterruptedException {
        return Objects.requireNonNull(deliveries.poll(LIMIT_MILLIS, TimeUnit.MILLISECONDS), "no delivery has come");
    }

    static String body(Delivery delivery) {
        return new String(delivery.getBody(), UTF_8);
    }
}
