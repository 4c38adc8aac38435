package io.embeddedcluster.rocketmq.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.rocketmq.RocketMqCluster;
import io.embeddedcluster.support.Promises;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.rocketmq.client.ClientConfig;
import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageQueue;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Gives each test a cluster and unmodified clients, and checks the cluster at the end. It uses only the API that 4.9 and 5 share. */
@Execution(ExecutionMode.CONCURRENT) // The shutdown of a client often waits for three seconds.
abstract class WithClients {

    static final String ORDERS = "orders";
    static final String GROUP = "shipping";
    static final MessageQueue FIRST_QUEUE = new MessageQueue(ORDERS, "broker-a", 0);
    static final int DEADLINE_MILLIS = 120_000;

    final RocketMqCluster cluster = RocketMqCluster.builder()
            .groups(1)
            .replicasPerGroup(1)
            .topic(ORDERS, 4)
            .topic("%DLQ%" + GROUP, 1)
            .config("messageDelayLevel", "1s 1s 100ms")
            .config("transactionTimeOut", "200")
            .config("transactionCheckInterval", "200")
            .config("transactionCheckMax", "1000")
            .start();

    private final List<Runnable> shutdowns = new ArrayList<>();

    @AfterEach
    void checkAndClose() {
        try (cluster) {
            shutdowns.forEach(Runnable::run);
            Promises.checkEvenIfIdle(cluster);
        }
    }

    DefaultMQProducer producer() throws MQClientException {
        return started(new DefaultMQProducer("shop"));
    }

    <T extends DefaultMQProducer> T started(T producer) throws MQClientException {
        connect(producer, producer::shutdown);
        producer.setSendMsgTimeout(DEADLINE_MILLIS);
        producer.start();
        return producer;
    }

    /** {@return a consumer that has not started} */
    DefaultMQPushConsumer pushConsumer(String tags) throws MQClientException {
        DefaultMQPushConsumer consumer = new DefaultMQPushConsumer(GROUP);
        connect(consumer, consumer::shutdown);
        consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
        consumer.subscribe(ORDERS, tags);
        return consumer;
    }

    /** Starts a consumer that accepts all messages, and returns the list to which it adds them. */
    static List<MessageExt> consume(DefaultMQPushConsumer consumer) throws MQClientException {
        List<MessageExt> received = new CopyOnWriteArrayList<>();
        consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
            received.addAll(messages);
            return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
        });
        consumer.start();
        return received;
    }

    /** {@return a consumer that has not started} */
    DefaultLitePullConsumer pullConsumer() {
        DefaultLitePullConsumer consumer = new DefaultLitePullConsumer("audit");
        connect(consumer, consumer::shutdown);
        consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
        return consumer;
    }

    /** {@return a consumer that reads all queues of a topic} */
    DefaultLitePullConsumer reader(String topic) throws MQClientException {
        DefaultLitePullConsumer consumer = pullConsumer();
        consumer.start();
        consumer.assign(consumer.fetchMessageQueues(topic));
        return consumer;
    }

    /** {@return the messages of as many polls as it takes to get these bodies} */
    static List<MessageExt> pollUntil(DefaultLitePullConsumer consumer, String... bodies) {
        List<MessageExt> received = new ArrayList<>();
        eventually(() -> {
            received.addAll(consumer.poll(100));
            assertThat(bodies(received)).contains(bodies);
        });
        return received;
    }

    private void connect(ClientConfig client, Runnable shutdown) {
        client.setNamesrvAddr(cluster.nameServerAddress());
        client.setInstanceName(UUID.randomUUID().toString());
        client.setMqClientApiTimeout(DEADLINE_MILLIS);
        client.setHeartbeatBrokerInterval(500);
        shutdowns.add(shutdown);
    }

    static void eventually(ThrowingRunnable assertion) {
        await().pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollInterval(Duration.ofMillis(10))
                .atMost(Duration.ofMillis(DEADLINE_MILLIS))
                .untilAsserted(assertion);
    }

    static Message order(String body) {
        return new Message(ORDERS, body.getBytes(StandardCharsets.UTF_8));
    }

    static String body(Message message) {
        return new String(message.getBody(), StandardCharsets.UTF_8);
    }

    static List<String> bodies(List<MessageExt> messages) {
        return messages.stream().map(WithClients::body).toList();
    }
}
