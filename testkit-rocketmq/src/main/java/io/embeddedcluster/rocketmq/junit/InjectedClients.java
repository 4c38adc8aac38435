package io.embeddedcluster.rocketmq.junit;

import io.embeddedcluster.internal.junit.InjectedResource;
import io.embeddedcluster.rocketmq.RocketMqCluster;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.rocketmq.client.ClientConfig;
import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.TransactionMQProducer;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** Makes the clients of a test. Only this class links to rocketmq-client, and only to the API that versions 4.9 and 5 share. */
final class InjectedClients {

    // Reference rocketmq#rocketmqs-java-client: The start of a consumer of `rocketmq-client` 5 can take 30 s.
    /** By default, a client learns of a new master, and a new master of a client, only after 30 s. */
    private static final int POLL_MILLIS = 100;

    private static final int HEARTBEAT_MILLIS = 500;

    // Reference rocketmq#rocketmqs-java-client: The client's first request in a JVM loads many classes. On an
    // overloaded machine, this request can exceed the client's timeout of 3 s.
    /** The first send of a JVM loads so many classes that the default of 3 s can end on a busy machine. */
    private static final int SEND_TIMEOUT_MILLIS = 10_000;

    private static final AtomicInteger NUMBERS = new AtomicInteger();

    private InjectedClients() {}

    static InjectedResource provide(RocketMqCluster rocket, Class<?> type) {
        int number = NUMBERS.incrementAndGet();
        if (type == DefaultMQPushConsumer.class) {
            DefaultMQPushConsumer consumer =
                    connect(new DefaultMQPushConsumer("test-consumer-" + number), rocket, number);
            consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
            return new InjectedResource(consumer, consumer::shutdown);
        }
        if (type == DefaultLitePullConsumer.class) {
            DefaultLitePullConsumer consumer =
                    connect(new DefaultLitePullConsumer("test-consumer-" + number), rocket, number);
            consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
            return new InjectedResource(consumer, consumer::shutdown);
        }
        String group = "test-producer-" + number;
        DefaultMQProducer producer = connect(
                type == TransactionMQProducer.class ? new TransactionMQProducer(group) : new DefaultMQProducer(group),
                rocket,
                number);
        producer.setSendMsgTimeout(SEND_TIMEOUT_MILLIS);
        if (type == DefaultMQProducer.class) {
            start(producer);
        }
        return new InjectedResource(producer, producer::shutdown)
                .asSenderOfTest(rocket, request -> request.clientId().equals(group));
    }

    // Reference rocketmq#rocketmqs-java-client: `send` of `rocketmq-client` 5 throws an `IllegalStateException` if the
    // client has no route for the topic and reaches no name server.
    // Reference rocketmq#rocketmqs-java-client: The client writes to `~/logs/rocketmqlogs` and `~/.rocketmq_offsets`.
    /** Clients with one instance name share their connections, and a broadcasting consumer keeps its offsets in a file with this name. */
    private static <C extends ClientConfig> C connect(C client, RocketMqCluster rocket, int number) {
        client.setNamesrvAddr(rocket.nameServerAddress());
        client.setInstanceName(
                "test-" + ProcessHandle.current().pid() + "-" + Long.toHexString(rocket.seed()) + "-" + number);
        client.setPollNameServerInterval(POLL_MILLIS);
        client.setHeartbeatBrokerInterval(HEARTBEAT_MILLIS);
        return client;
    }

    private static void start(DefaultMQProducer producer) {
        try {
            producer.start();
        } catch (MQClientException e) {
            throw new ExtensionConfigurationException("cannot start a producer for " + producer.getNamesrvAddr(), e);
        }
    }
}
