package io.embeddedcluster.internal.launcher.demo;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.internal.command.CommandTable;
import io.embeddedcluster.internal.command.LaunchedSystem;
import io.embeddedcluster.internal.command.ProgramRuns;
import io.embeddedcluster.internal.explore.Exploration;
import io.embeddedcluster.internal.explore.ExplorationSpec;
import io.embeddedcluster.internal.explore.Explored;
import io.embeddedcluster.internal.explore.Shard;
import io.embeddedcluster.internal.explore.Trial;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.world.Effects;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Explores a consumer with a bug, and then the corrected consumer. The test of both consumers knows nothing about the bug. */
record ExploreDemo(Duration limit, long seed, PrintWriter out) {

    private static final int ORDER_COUNT = 10;

    /** {@return whether the exploration has found the bug, and nothing in the corrected consumer} */
    boolean run() {
        out.println("A consumer ships " + ORDER_COUNT
                + " orders. Its test checks that each order is shipped, and injects no fault.");
        boolean isFound = hasBug(true);
        out.println("The corrected consumer ships first, and commits afterwards. The testkit tries it for "
                + limit.toSeconds() + " s.");
        boolean isBlamed = hasBug(false);
        out.flush();
        return isFound && !isBlamed;
    }

    private boolean hasBug(boolean commitsFirst) {
        out.flush();
        ProgramRuns runs = new ProgramRuns(
                List.of(ExploreDemo::start), world -> new ShipperTrial(world.world(), commitsFirst), out);
        ExplorationSpec spec = new ExplorationSpec(
                "the shipper",
                commitsFirst ? ExplorationSpec.limit(ExplorationSpec.DEFAULT_SECONDS) : limit,
                seed,
                List.of(),
                Shard.WHOLE,
                1);
        // One find is enough.
        Optional<Explored> explored = Exploration.run(
                spec,
                (run, ofRun) -> runs.hasFailed() ? CompletableFuture.completedFuture(run) : runs.begin(run, ofRun));
        explored.filter(result -> !commitsFirst)
                .ifPresent(result -> result.summary().text().lines().forEach(out::println));
        return runs.hasFailed();
    }

    private static LaunchedSystem.Launched start(long seed, boolean hasHistory) {
        Cluster cluster = Cluster.builder()
                .seed(seed)
                .history(hasHistory)
                .topic(TopicSpec.of(Shipper.TOPIC, 1, 1))
                .start();
        return new LaunchedSystem.Launched(cluster, List.of(), new CommandTable("command"));
    }

    private record ShipperTrial(JoinedWorld world, boolean commitsFirst) implements Trial {

        @Override
        public void proceed() {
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
            world.await().until("all orders are shipped", () -> shipped.count() >= ORDER_COUNT);
            shipped.check().atLeastOnce(Shipper.TOPIC);
        }

        @Override
        public String symptom(Throwable failure) {
            return failure.getClass().getName();
        }
    }
}
