package io.embeddedcluster.parity.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.parity.fixture.RealKraft;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * After compaction, a log of ours contains the same records and markers as a log of Apache Kafka 4.4. The logs contain committed, aborted
 * and open transactions, records without a transaction, and tombstones.
 *
 * <p>Each seed gives a {@link CompactionStory}, which runs on both brokers. {@code -Dkafka.fuzz.seeds=17-17} runs only this story, with the
 * soak of this class; see {@link KafkaFuzzParityTest}.
 */
@Timeout(3600)
@Tag("seeds")
class CompactionParityTest {

    private static final Map<String, String> SETTINGS = Map.of("log.cleaner.backoff.ms", "20");

    private static RealKraft realBroker;
    private static Cluster cluster;
    private static String realAddress;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        Map<String, String> realSettings = new TreeMap<>(SETTINGS);
        for (String topic : List.of("offsets.topic", "transaction.state.log")) {
            realSettings.put(topic + ".num.partitions", "1");
            realSettings.put(topic + ".replication.factor", "1");
        }
        realSettings.put("transaction.state.log.min.isr", "1");
        realBroker = RealKraft.launch(
                directory, 1, List.of("-Xmx384m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"), realSettings);
        var builder = Cluster.builder().brokers(1);
        SETTINGS.forEach(builder::brokerConfig);
        cluster = builder.start();
        realAddress = realBroker.awaitAddresses();
    }

    @AfterAll
    static void end() {
        realBroker.close();
        cluster.close();
    }

    @Test
    void theSameIsLeft() throws Exception {
        compare(1, 5);
    }

    @Test
    @Tag("soak")
    void theSameIsLeftOfManyStories() throws Exception {
        String[] seeds = System.getProperty("kafka.fuzz.seeds", "1000-1099").split("-", -1);
        compare(Long.parseLong(seeds[0]), Long.parseLong(seeds[1]));
    }

    private static void compare(long firstSeed, long lastSeed) throws Exception {
        for (long seed = firstSeed; seed <= lastSeed; seed++) {
            try (CompactionStory ours = new CompactionStory(seed, cluster.bootstrapServers());
                    CompactionStory real = new CompactionStory(seed, realAddress)) {
                assertThat(ours.tell()).as("seed %d", seed).isEqualTo(real.tell());
            }
        }
    }
}
