package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Servers;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendCallback;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.common.message.Message;

/** Sends messages with RocketMQ's client. A send without {@code SEND_OK} fails the measurement. */
final class RocketMqProducer implements SendCallback, AutoCloseable {

    private static final int MOST_OPEN_SENDS = 100;
    private static final int TIMEOUT_MILLIS = 60_000;

    private final DefaultMQProducer producer = new DefaultMQProducer("shop");
    private final Semaphore window = new Semaphore(MOST_OPEN_SENDS);
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();

    RocketMqProducer(Servers servers) throws MQClientException {
        producer.setNamesrvAddr(servers.addresses());
        producer.setSendMsgTimeout(TIMEOUT_MILLIS);
        producer.setMqClientApiTimeout(TIMEOUT_MILLIS);
        producer.start();
    }

    /** {@return the time of one synchronous send} */
    long sendNanos() throws Exception {
        long begin = System.nanoTime();
        window.acquire();
        onSuccess(producer.send(message()));
        return nanosUntilAcknowledged(begin);
    }

    /** {@return the time of so many asynchronous sends} */
    long sendAsyncNanos(int count) throws Exception {
        long begin = System.nanoTime();
        for (int i = 0; i < count; i++) {
            window.acquire();
            producer.send(message(), this);
        }
        return nanosUntilAcknowledged(begin);
    }

    private static Message message() {
        return new Message("orders", new byte[100]);
    }

    private long nanosUntilAcknowledged(long beginNanos) throws InterruptedException {
        window.acquire(MOST_OPEN_SENDS);
        window.release(MOST_OPEN_SENDS);
        if (failure.isDone()) {
            throw new IllegalStateException("a send has failed", failure.join());
        }
        return System.nanoTime() - beginNanos;
    }

    @Override
    public void onSuccess(SendResult result) {
        if (result.getSendStatus() != SendStatus.SEND_OK) {
            failure.complete(new IllegalStateException(result.toString()));
        }
        window.release();
    }

    @Override
    public void onException(Throwable problem) {
        failure.complete(problem);
        window.release();
    }

    @Override
    public void close() {
        producer.shutdown();
    }
}
