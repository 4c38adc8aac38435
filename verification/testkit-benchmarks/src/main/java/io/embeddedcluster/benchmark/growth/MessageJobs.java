package io.embeddedcluster.benchmark.growth;

import io.embeddedcluster.jms.JmsBroker;
import io.embeddedcluster.jms.JmsCluster;
import io.embeddedcluster.rocketmq.RocketMqCluster;
import io.embeddedcluster.world.World;
import io.embeddedcluster.zeromq.ZeroMq;
import io.embeddedcluster.zeromq.ZeroMqLink;
import jakarta.jms.Connection;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.Message;
import org.zeromq.SocketType;
import org.zeromq.ZContext;
import org.zeromq.ZMQ;

/** Messages through RocketMQ, the JMS brokers and the link for ZeroMQ, each with its own client. */
final class MessageJobs {

    private static final String QUEUE = "orders";
    private static final int LIMIT_MILLIS = 60_000;

    private MessageJobs() {}

    static void rocketMq(Run run) throws Exception {
        RocketMqCluster cluster = run.own(
                RocketMqCluster.builder().groups(1).topic(QUEUE).history(true).start());
        World world = run.own(World.of(cluster));
        DefaultMQProducer producer = new DefaultMQProducer("shop");
        producer.setNamesrvAddr(cluster.nameServerAddress());
        producer.start();
        run.<AutoCloseable>own(producer::shutdown);
        run.each(
                "wire: send one by one",
                i -> producer.send(new Message(QUEUE, ("order-" + i).getBytes(StandardCharsets.UTF_8))));
        run.read("`messages`", () -> cluster.messages(QUEUE));
        DefaultMQPushConsumer consumer = new DefaultMQPushConsumer("shipping");
        CountDownLatch missing = new CountDownLatch(run.count);
        consumer.setNamesrvAddr(cluster.nameServerAddress());
        consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
        consumer.subscribe(QUEUE, "*");
        consumer.registerMessageListener((MessageListenerConcurrently) (_, _) -> {
            missing.countDown();
            return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
        });
        run.<AutoCloseable>own(consumer::shutdown);
        run.once("wire: consume", () -> {
            consumer.start();
            cluster.await().until("the consumer has all messages", () -> missing.getCount() == 0);
        });
        run.read("`history().findings()`", cluster.history()::findings);
        run.inspect(cluster, world);
    }

    /** Both brokers speak OpenWire. */
    static void jms(Run run) throws Exception {
        for (JmsBroker broker : List.of(JmsBroker.ARTEMIS, JmsBroker.CLASSIC)) {
            JmsCluster jms = run.own(JmsCluster.builder()
                    .broker(broker)
                    .queue(QUEUE)
                    .history(true)
                    .start());
            World world = run.own(World.of(jms));
            Connection connection = run.own(new ActiveMQConnectionFactory(jms.openWireUrl()).createConnection());
            connection.start();
            Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            MessageProducer producer = session.createProducer(session.createQueue(QUEUE));
            String name = broker == JmsBroker.ARTEMIS ? "Artemis, " : "ActiveMQ Classic, ";
            run.each(name + "wire: send one by one", i -> producer.send(session.createTextMessage("order-" + i)));
            run.read(name + "`messages`", () -> jms.messages(QUEUE));
            run.once(name + "wire: receive", () -> {
                MessageConsumer consumer = session.createConsumer(session.createQueue(QUEUE));
                for (int i = 0; i < run.count; i++) {
                    Objects.requireNonNull(consumer.receive(LIMIT_MILLIS));
                }
            });
            run.read(name + "`check()`", world::check);
        }
    }

    static void zeroMq(Run run) throws Exception {
        ZContext context = run.own(new ZContext());
        ZMQ.Socket shipper = context.createSocket(SocketType.PULL);
        shipper.setReceiveTimeOut(LIMIT_MILLIS);
        ZeroMqLink link =
                run.own(ZeroMq.start("feed", "tcp://127.0.0.1:" + shipper.bindToRandomPort("tcp://127.0.0.1"), 0, 1));
        World world = run.own(World.of(link));
        world.history().start();
        ZMQ.Socket shop = context.createSocket(SocketType.PUSH);
        shop.setSndHWM(0);
        shop.setHandshakeIvl(1_000);
        shop.connect(link.endpoint());
        run.once("wire: push and pull", () -> {
            run.list(i -> "order-" + i).forEach(shop::send);
            run.list(_ -> shipper.recvStr()).forEach(Objects::requireNonNull);
        });
        run.read("`summary()`", link::summary);
        run.read("`history().findings()`", link.history()::findings);
        run.report(world);
    }
}
