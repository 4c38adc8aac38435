package io.embeddedcluster.internal.launcher.demo;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.internal.command.CommandTable;
import io.embeddedcluster.internal.command.LaunchedSystem;
import io.embeddedcluster.internal.command.OwnTest;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Explores a consumer with a bug, and then the corrected consumer. The test of both consumers knows nothing about the bug. */
record ExploreDemo(Duration limit, long seed, PrintWriter out) {

    private static final int ORDER_COUNT = 10;
    private static final Duration SEARCH_LIMIT = Duration.ofMinutes(1);

    /** The demo has real time, and each run that confirms the bug waits so long. */
    private static final Duration WAIT = Duration.ofSeconds(7);

    /** {@return whether the exploration has found the bug, and nothing in the corrected consumer} */
    boolean run() {
        out.println("A consumer ships " + ORDER_COUNT
                + " orders. Its test checks that each order is shipped, and injects no fault.");
        boolean isFound = hasBug(true, SEARCH_LIMIT).orElse(false);
        out.println("The corrected consumer ships first, and commits afterwards. The testkit tries it for "
                + limit.toSeconds() + " s.");
        boolean isBlamed = hasBug(false, limit).orElse(true);
        return isFound && !isBlamed;
    }

    private Optional<Boolean> hasBug(boolean commitsFirst, Duration time) {
        out.flush();
        return new OwnTest("the shipper", ExploreDemo::start, world -> eachOrderIsShipped(world, commitsFirst))
                .explore(time, seed, out);
    }

    private static LaunchedSystem.Launched start(long seed, boolean hasHistory) {
        Cluster cluster = Cluster.builder()
                .seed(seed)
                .history(hasHistory)
                .topic(TopicSpec.of(Shipper.TOPIC, 1, 1))
                .start();
        return new LaunchedSystem.Launched(cluster, List.of(), new CommandTable("command"));
    }

    private static void eachOrderIsShipped(World world, boolean commitsFirst) {
        Effects<String> shipped = world.effects("shipped");
        Map<String, Object> address =
                Map.of("bootstrap.servers", ((Cluster) world.clusters().get(0)).bootstrapServers());
        try (KafkaProducer<String, String> shop =
                new KafkaProducer<>(address, new StringSerializer(), new StringSerializer())) {
            for (int number = 1; number <= ORDER_COUNT; number++) {
                Future<?> unusedIsSentAtClose = shop.send(new ProducerRecord<>(Shipper.TOPIC, "order-" + number));
            }
        }
        world.application(
                "shipper", 1, instance -> new Shipper(instance.properties(), commitsFirst, shipped.by(instance)));
        world.await().atMost(WAIT).until("all orders are shipped", () -> shipped.count() >= ORDER_COUNT);
        shipped.check().atLeastOnce(Shipper.TOPIC);
    }
}
