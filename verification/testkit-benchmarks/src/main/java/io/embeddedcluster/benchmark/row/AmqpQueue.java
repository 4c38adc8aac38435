package io.embeddedcluster.benchmark.row;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.MessageProperties;
import io.embeddedcluster.benchmark.peer.Servers;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** A durable queue on the first node, with a client of this node. */
final class AmqpQueue {

    static final String CLASSIC = "classic";
    static final String QUORUM = "quorum";

    private static final String NAME = "orders";
    private static final int BODY_BYTES = 100;
    private static final int BATCH_COUNT = 1_000;
    private static final int LIMIT_MILLIS = 120_000;

    private final Channel channel;

    AmqpQueue(Servers servers, String type) throws Exception {
        Address first = Address.parseAddresses(servers.addresses())[0];
        this.channel = new ConnectionFactory().newConnection(List.of(first)).createChannel();
        channel.queueDeclare(NAME, true, false, false, Map.of("x-queue-type", type));
        channel.confirmSelect();
    }

    /** {@return the time until all these messages have their confirm} */
    long publishNanos(int count) throws Exception {
        byte[] body = new byte[BODY_BYTES];
        long begin = System.nanoTime();
        for (int number = 1; number <= count; number++) {
            channel.basicPublish("", NAME, MessageProperties.PERSISTENT_BASIC, body);
            if (number % BATCH_COUNT == 0 || number == count) {
                channel.waitForConfirmsOrDie(LIMIT_MILLIS);
            }
        }
        return System.nanoTime() - begin;
    }

    /** {@return the time until a consumer has acknowledged all messages, of which the queue has this many} */
    long consumeNanos(int count) throws Exception {
        CountDownLatch missing = new CountDownLatch(count);
        channel.basicQos(BATCH_COUNT);
        long begin = System.nanoTime();
        String consumer = channel.basicConsume(
                NAME,
                false,
                (tag, delivery) -> {
                    channel.basicAck(delivery.getEnvelope().getDeliveryTag(), false);
                    missing.countDown();
                },
                tag -> {});
        if (!missing.await(LIMIT_MILLIS, TimeUnit.MILLISECONDS)) {
            throw new IllegalStateException(missing.getCount() + " messages have not come");
        }
        channel.basicCancel(consumer); // its answer comes behind the last acknowledgement
        return System.nanoTime() - begin;
    }
}
