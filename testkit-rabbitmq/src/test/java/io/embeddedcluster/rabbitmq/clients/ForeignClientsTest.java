package io.embeddedcluster.rabbitmq.clients;

import io.embeddedcluster.rabbitmq.RabbitCluster;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.world.Lifetime;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Runs clients in other languages. {@code .ci/tools} installs them below {@code target}. */
@Tag("amqp-clients")
@Execution(ExecutionMode.CONCURRENT)
@EmbeddedRabbit(queues = @RabbitQueue(name = "orders"), lifetime = Lifetime.METHOD)
class ForeignClientsTest {

    private static final String PYTHON = "target/python/bin/python";

    @Test
    void pikaWorksThroughTheDeathOfEachNode(RabbitCluster rabbit) throws IOException {
        try (ForeignShop shop = new ForeignShop(PYTHON, "shop_pika.py", rabbit.addresses())) {
            shop.assertWorksThroughTheDeathOfEachNode(rabbit, 1);
        }
    }

    /** After it has lost its connection, a worker tries the dead node for a quarter of a minute to declare its queues for delayed tasks. */
    @Test
    void celeryWorksThroughTheDeathOfEachNode(RabbitCluster rabbit) throws IOException {
        try (ForeignShop shop = new ForeignShop(PYTHON, "shop_celery.py", rabbit.addresses())) {
            shop.assertWorksThroughTheDeathOfEachNode(rabbit, 1);
        }
    }

    @Test
    void amqplibWorksThroughTheDeathOfEachNode(RabbitCluster rabbit) throws IOException {
        try (ForeignShop shop = new ForeignShop("node", "shop_amqplib.js", rabbit.addresses())) {
            shop.assertWorksThroughTheDeathOfEachNode(rabbit, rabbit.nodes().size());
        }
    }
}
