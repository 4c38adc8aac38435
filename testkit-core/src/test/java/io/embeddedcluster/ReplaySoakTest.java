package io.embeddedcluster;

import static io.embeddedcluster.fault.FaultKind.KILL_LEADER;
import static io.embeddedcluster.fault.FaultKind.LOSE_ANSWERS;
import static io.embeddedcluster.fault.FaultKind.PAUSE;
import static io.embeddedcluster.fault.FaultKind.RESET;
import static io.embeddedcluster.fault.FaultKind.SHUTDOWN;
import static io.embeddedcluster.fault.FaultKind.SPLIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultKind;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Predicate;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Measures how often a repeated schedule makes an application fail again, and prints it. The same seed repeats the faults, but not their
 * exact timing.
 */
@Tag("soak")
class ReplaySoakTest {

    private static final int REPLAYS = 20;
    private static final int MOST_SEEDS = 100;
    private static final int FAULTS = 3;

    /**
     * An application with a mistake.
     *
     * @param kind the type of fault that reveals the mistake
     */
    record Careless(String what, FaultKind kind, Map<String, String> config, Predicate<Run> hasFailed) {

        @Override
        public String toString() {
            return what;
        }
    }

    private static List<Careless> applications() {
        Map<String, String> hasty = Map.of("acks", "1", "enable.idempotence", "false");
        return List.of(
                new Careless("loses what only the leader had", SPLIT, hasty, Run::hasLost),
                // The record is lost only if the leader dies after its response, and before the next fetch of its
                // followers.
                new Careless("loses what a leader took with it", KILL_LEADER, hasty, Run::hasLost),
                new Careless(
                        "doubles what it sends again",
                        LOSE_ANSWERS,
                        Map.of("enable.idempotence", "false"),
                        run -> run.distinct().size() < run.stored().size()),
                new Careless(
                        "gives up at once",
                        SHUTDOWN,
                        Map.of("retries", "0", "enable.idempotence", "false"),
                        Run::lacksSome),
                new Careless(
                        "gives up soon",
                        PAUSE,
                        Map.of("request.timeout.ms", "20", "delivery.timeout.ms", "40"),
                        Run::lacksSome),
                new Careless(
                        "overtakes itself",
                        RESET,
                        Map.of("enable.idempotence", "false", "batch.size", "0"),
                        run -> !run.stored().stream().sorted().toList().equals(run.stored())));
    }

    /**
     * The result of one run.
     *
     * @param stored the numbers in the log, in order
     */
    private record Run(int sent, Set<Integer> acknowledged, List<Integer> stored) {

        Set<Integer> distinct() {
            return new TreeSet<>(stored);
        }

        boolean hasLost() {
            return !distinct().containsAll(acknowledged);
        }

        boolean lacksSome() {
            return distinct().size() < sent;
        }
    }

    @ParameterizedTest
    @MethodSource("applications")
    void aPastedScheduleDoesTheSameAgain(Careless application) {
        Predicate<Long> fails = seed -> application.hasFailed().test(run(application, seed));
        long seed = 0;
        while (!fails.test(seed)) {
            assertThat(++seed).as("seeds without a failure").isLessThan(MOST_SEEDS);
        }
        int same = 0;
        for (int replay = 0; replay < REPLAYS; replay++) {
            same += fails.test(seed) ? 1 : 0;
        }
        System.out.println(application + ": seed " + seed + " fails again in " + same + " of " + REPLAYS + " runs");
        assertThat(same).isPositive();
    }

    private static Run run(Careless application, long seed) {
        try (Cluster cluster = Cluster.builder()
                .brokers(3)
                .quorum(3)
                .topic(TopicSpec.of("orders", 1, 3))
                .seed(seed + 1)
                .start()) {
            Set<Integer> acknowledged = new ConcurrentSkipListSet<>();
            int sent = 0;
            Properties properties = cluster.clientProperties();
            properties.putAll(application.config());
            properties.setProperty("linger.ms", "0");
            properties.setProperty("buffer.memory", "100000"); // limits how far the producer runs ahead
            properties.putIfAbsent("batch.size", "1000");
            try (KafkaProducer<String, String> producer =
                    new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer())) {
                Fault storm = cluster.faults()
                        .schedule(seed)
                        .with(application.kind)
                        .every(Duration.ofMillis(400))
                        .start();
                while (storm.timesFired() < FAULTS) {
                    int number = sent++;
                    producer.send(new ProducerRecord<>("orders", String.valueOf(number)), (metadata, problem) -> {
                        if (problem == null) {
                            acknowledged.add(number);
                        }
                    });
                }
                storm.close();
                producer.flush();
            }
            cluster.await().topic("orders").isFullyInSync();
            List<Integer> stored = new ArrayList<>();
            cluster.records("orders")
                    .forEach(record -> stored.add(
                            Integer.valueOf(new String(record.value().orElseThrow(), StandardCharsets.UTF_8))));
            return new Run(sent, acknowledged, stored);
        }
    }
}
