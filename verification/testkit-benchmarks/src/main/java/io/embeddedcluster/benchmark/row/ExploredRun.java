package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.internal.bridge.Trial;
import io.embeddedcluster.internal.explore.Exploration;
import io.embeddedcluster.internal.explore.run.Outcome;
import io.embeddedcluster.internal.explore.run.Run;
import io.embeddedcluster.internal.explore.setting.ExplorationSpec;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * How long one run of an exploration takes without the application's own time: three new brokers, an instance, the history, a fault, the check and
 * the end. The application writes some records, and loses the connection of one request.
 */
final class ExploredRun implements Measurement {

    private static final int EXPLORATIONS = 20;
    private static final int RECORDS = 10;
    private static final List<String> OTHER_FAULTS =
            List.of("instance", "answer", "close", "refuse", "leader", "replica", "outage", "restart");

    private final List<Long> ownNanos = new ArrayList<>();
    private long applicationNanos;

    @Override
    public void measure(Peer peer, Figures figures) {
        ExplorationSpec spec = ExplorationSpec.ofOwnTest("benchmark", Duration.ofMinutes(1), 0, OTHER_FAULTS, false);
        for (int count = 0; count < EXPLORATIONS; count++) {
            if (Exploration.summarize(spec, this::execute).isEmpty()) {
                throw new IllegalStateException("the application fails without faults");
            }
        }
        figures.addMedianMillis(
                "the testkit's own time for one run of an exploration, warm",
                ownNanos.stream()
                        .skip(ownNanos.size() / 2)
                        .mapToLong(Long::longValue)
                        .toArray());
    }

    private CompletableFuture<Outcome> execute(Run run, long seed) {
        long begin = System.nanoTime();
        try (Cluster cluster = Cluster.builder()
                        .brokers(3)
                        .quorum(3)
                        .seed(seed)
                        .topic(TopicSpec.of(KafkaClients.TOPIC, 1, 3))
                        .start();
                JoinedWorld world = new JoinedWorld(List.of(cluster), List.of())) {
            run.execute(new Writing(world));
        } catch (Throwable failure) {
            return CompletableFuture.failedFuture(failure);
        }
        if (run.hasFaults()) {
            ownNanos.add(System.nanoTime() - begin - applicationNanos);
        }
        return CompletableFuture.completedFuture(run.outcome());
    }

    private final class Writing implements Trial {

        private final JoinedWorld world;

        Writing(JoinedWorld world) {
            this.world = world;
        }

        @Override
        public JoinedWorld world() {
            return world;
        }

        @Override
        public void proceed() {
            world.application("shop", 1, instance -> {
                long begin = System.nanoTime();
                try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                        instance.properties(), new ByteArraySerializer(), new ByteArraySerializer())) {
                    KafkaClients.sendOneByOne(producer, RECORDS);
                }
                applicationNanos = System.nanoTime() - begin;
                return () -> {};
            });
        }

        @Override
        public String symptom(Throwable failure) {
            return failure.toString();
        }
    }
}
