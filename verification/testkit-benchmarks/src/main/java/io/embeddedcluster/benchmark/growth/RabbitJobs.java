package io.embeddedcluster.benchmark.growth;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.MessageProperties;
import io.embeddedcluster.rabbitmq.RabbitCluster;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/** Three RabbitMQ nodes, with RabbitMQ's own client. */
final class RabbitJobs {

    private static final int LIMIT_MILLIS = 60_000;

    private RabbitJobs() {}

    static void messages(Run run) throws Exception {
        RabbitCluster rabbit =
                run.own(RabbitCluster.builder().nodes(3).history(true).start());
        World world = run.own(World.of(rabbit));
        Channel channel = connect(run, rabbit);
        Effects<String> shipments = world.effects("shipments");
        for (String type : List.of("classic", "quorum")) {
            channel.queueDeclare(type, true, false, false, Map.of("x-queue-type", type));
            run.once("wire: publish to a " + type + " queue", () -> publish(channel, "", run.count, _ -> type));
            run.read("`messages` of a " + type + " queue", () -> rabbit.messages(type));
            run.once("wire: consume a " + type + " queue", () -> consume(channel, type, run.count));
        }
        run.list(i -> "order-" + i).forEach(shipments);
        run.once("`happenedOnceFor` a queue", () -> shipments.check().happenedOnceFor("quorum"));
        run.read("`history().findings()`", rabbit.history()::findings);
        run.inspect(rabbit, world);
    }

    static void queues(Run run) throws Exception {
        RabbitCluster rabbit = run.own(RabbitCluster.builder().nodes(3).start());
        World world = run.own(World.of(rabbit));
        Channel channel = connect(run, rabbit);
        run.each(
                "wire: declare each; every tenth is a quorum queue",
                i -> channel.queueDeclare(
                        "q" + i, true, false, false, Map.of("x-queue-type", i % 10 == 0 ? "quorum" : "classic")));
        run.once("wire: publish to all", () -> publish(channel, "", run.count, i -> "q" + i));
        run.each("`queue` for each", i -> rabbit.queue("q" + i));
        run.read("management API: list the queues", () -> Http.get(rabbit.managementUrl() + "/api/queues"));
        run.inspect(rabbit, world);
        run.each("wire: delete each", i -> channel.queueDelete("q" + i));
    }

    static void bindings(Run run) throws Exception {
        RabbitCluster rabbit =
                run.own(RabbitCluster.builder().nodes(1).queue("orders").start());
        Channel channel = connect(run, rabbit);
        run.each("wire: bind each", i -> channel.queueBind("orders", "amq.topic", "shop" + i + ".*"));
        run.once(
                "wire: route a message by the topic of each",
                () -> publish(channel, "amq.topic", run.count, i -> "shop" + i + ".new"));
        run.each("wire: unbind each", i -> channel.queueUnbind("orders", "amq.topic", "shop" + i + ".*"));
    }

    private static Channel connect(Run run, RabbitCluster rabbit) throws Exception {
        Address first = Address.parseAddresses(rabbit.addresses())[0];
        Channel channel =
                run.own(new ConnectionFactory().newConnection(List.of(first))).createChannel();
        channel.confirmSelect();
        return channel;
    }

    private static void publish(Channel channel, String exchange, int count, IntFunction<String> key) throws Exception {
        for (int i = 0; i < count; i++) {
            channel.basicPublish(
                    exchange,
                    key.apply(i),
                    MessageProperties.PERSISTENT_BASIC,
                    ("order-" + i).getBytes(StandardCharsets.UTF_8));
        }
        channel.waitForConfirmsOrDie(LIMIT_MILLIS);
    }

    /** The consumer has no prefetch limit, so the queue holds many unacknowledged messages. */
    private static void consume(Channel channel, String queue, int count) throws Exception {
        CountDownLatch missing = new CountDownLatch(count);
        String consumer = channel.basicConsume(
                queue,
                false,
                (_, delivery) -> {
                    channel.basicAck(delivery.getEnvelope().getDeliveryTag(), false);
                    missing.countDown();
                },
                _ -> {});
        if (!missing.await(LIMIT_MILLIS, TimeUnit.MILLISECONDS)) {
            throw new IllegalStateException(missing.getCount() + " messages have not come");
        }
        channel.basicCancel(consumer);
    }
}
