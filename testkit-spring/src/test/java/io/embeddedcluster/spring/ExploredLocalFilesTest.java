package io.embeddedcluster.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.embeddedcluster.internal.explore.setting.ExplorationSpec;
import io.embeddedcluster.internal.jvm.SkippedTime;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.support.ExplorationFiles;
import io.embeddedcluster.support.Summaries;
import io.embeddedcluster.world.junit.ExploreTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.QueryableStoreTypes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.EnableKafkaStreams;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.StreamsBuilderFactoryBean;
import org.springframework.kafka.config.StreamsBuilderFactoryBeanConfigurer;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.test.context.TestPropertySource;
import org.springframework.util.FileSystemUtils;

/** No run meets the files of an earlier run: the stores in the default {@code state.dir} of Kafka Streams, or other temporary files. */
@Timeout(600)
@Tag("explores")
@Tag("comparison")
@Isolated
class ExploredLocalFilesTest {
    /** Ordinary tests leave their files in the temporary folder of the machine, so each test here has its own name for them. */
    private static final String NAME = "name.of.store";

    private static final String EXACTLY_ONCE = "spring.kafka.streams.properties.processing.guarantee=exactly_once_v2";
    private static final Map<String, String> ONE_CASE = Map.of("workers", "1", "seconds", "1", "fail", "none");

    /** Leaves the refused writes and commits, after which Streams reads its input again. */
    private static final String OTHER_FAULTS = "lose-,late-,outage,restart-,close-,long,then,FETCH,JOIN,START";

    private final String name = "counter-" + UUID.randomUUID();
    private final Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
    private final Path stores = temporary.resolve("kafka-streams").resolve(name);

    @BeforeEach
    void chooseName() {
        System.setProperty(NAME, name);
    }

    @AfterEach
    void deleteFiles() throws IOException {
        System.clearProperty(NAME);
        FileSystemUtils.deleteRecursively(stores);
        Files.deleteIfExists(temporary.resolve(name));
    }

    @Test
    void countAtLeastOnceIsFound() {
        assertThat(withSwitch(CountingTestCase.class, Map.of("except", OTHER_FAULTS, "seconds", "300")))
                .contains("\nBug: ", "expected: 2L but was: ");
    }

    @Test
    void countExactlyOnceHasNoFind() {
        assertThat(withSwitch(ExactTestCase.class, Map.of("except", OTHER_FAULTS, "seconds", "300")))
                .contains("  passed: ", " 0 with a bug")
                .doesNotContain("runs without faults");
    }

    @Test
    void runsInTheJvmOfTheTestDoNotMeetTheStoreOfTheOrdinaryRunAndLeaveIt() {
        assertThat(withSwitch(ExactTestCase.class, Map.of("workers", "0", "seconds", "1", "fail", "none")))
                .contains(" passed, ")
                .doesNotContain("runs without faults");
        assertThat(stores).isNotEmptyDirectory();
    }

    @Test
    void exploreTestLeavesNoStoreForTheNextBuild() {
        assertThat(Summaries.of(AnnotatedTestCase.class, ONE_CASE)).contains(" passed, ");
        assertThat(stores).doesNotExist();
    }

    @Test
    void workersInRealTimeGetATestThatWouldMeetItsOldFile() {
        assertThat(withSwitch(RealTimeTestCase.class, ONE_CASE))
                .contains("in real time, because the test fails with skipped time");
    }

    @Test
    void contextThatChangesATemporaryFileIsNotKept() {
        assertThat(withSwitch(
                        LedgerTestCase.class,
                        Map.of(
                                "workers",
                                "1",
                                "seconds",
                                "300",
                                "except",
                                "then,outage,late,restart,close,pause,stall")))
                .contains("Each case needs a new application context, because the temporary file " + name)
                .doesNotContain("runs without faults");
    }

    private static String withSwitch(Class<?> testCase, Map<String, String> settings) {
        Map<String, String> parameters =
                new HashMap<>(Map.of("embeddedcluster.explore", "true", ExplorationSpec.FIRST_FIND, "true"));
        settings.forEach((key, value) -> parameters.put("embeddedcluster.explore." + key, value));
        return EngineTestKit.engine("junit-jupiter")
                .configurationParameters(parameters)
                .selectors(selectClass(ExplorationFiles.forget(testCase)))
                .execute()
                .allEvents()
                .reportingEntryPublished()
                .map(event -> event.getRequiredPayload(ReportEntry.class)
                        .getKeyValuePairs()
                        .getOrDefault("exploration", ""))
                .collect(Collectors.joining());
    }

    @EnableAutoConfiguration
    @EnableKafkaStreams
    static class Counter {
        @Bean
        KTable<String, Long> counts(StreamsBuilder topology) {
            return topology.stream("orders", Consumed.with(Serdes.String(), Serdes.String()))
                    .groupByKey()
                    .count(Materialized.as("counts"));
        }

        @Bean
        StreamsBuilderFactoryBeanConfigurer replaceThreads() {
            return streams ->
                    streams.setStreamsUncaughtExceptionHandler(error -> StreamThreadExceptionResponse.REPLACE_THREAD);
        }
    }

    @SpringBootTest(
            classes = Counter.class,
            properties = {
                "spring.kafka.streams.application-id=${" + NAME + "}",
                "spring.kafka.streams.properties.commit.interval.ms=100"
            })
    @EmbeddedCluster(topics = @Topic(name = "orders", partitions = 1))
    abstract static class Counting {
        @Autowired
        private KafkaTemplate<String, String> shop;

        @Autowired
        private StreamsBuilderFactoryBean streams;

        final void countsOrders() throws Exception {
            for (String item : List.of("coat", "coat", "hat")) {
                shop.send("orders", item, "1").get();
            }
            await().atMost(Duration.ofMinutes(2)).ignoreExceptions().until(() -> count("hat") != null);
            assertThat(count("coat")).isEqualTo(2);
        }

        private Long count(String item) {
            return streams.getKafkaStreams()
                    .store(StoreQueryParameters.fromNameAndType(
                            "counts", QueryableStoreTypes.<String, Long>keyValueStore()))
                    .get(item);
        }
    }

    static class CountingTestCase extends Counting {
        @Test
        void test() throws Exception {
            countsOrders();
        }
    }

    @TestPropertySource(properties = EXACTLY_ONCE)
    static class ExactTestCase extends CountingTestCase {}

    @TestPropertySource(properties = EXACTLY_ONCE)
    static class AnnotatedTestCase extends Counting {
        @ExploreTest
        void test() throws Exception {
            countsOrders();
        }
    }

    @EnableAutoConfiguration
    static class Ledger {
        private final Path file = Path.of(System.getProperty("java.io.tmpdir"), System.getProperty(NAME));

        @KafkaListener(topics = "orders", groupId = "ledger")
        void note(String item) throws IOException {
            Files.write(file, List.of(item), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }

        List<String> items() throws IOException {
            return Files.exists(file) ? Files.readAllLines(file) : List.of();
        }
    }

    /** This test also passes with the file of an earlier run. */
    @SpringBootTest(classes = Ledger.class)
    @EmbeddedCluster(topics = @Topic(name = "orders", partitions = 1))
    static class LedgerTestCase {
        @Autowired
        Ledger ledger;

        @Test
        void test(@Autowired KafkaTemplate<String, String> shop) throws Exception {
            int earlierCount = ledger.items().size();
            shop.send("orders", "coat").get();
            await().atMost(Duration.ofMinutes(2)).until(() -> ledger.items().size() > earlierCount);
        }
    }

    static class RealTimeTestCase extends LedgerTestCase {
        @AfterEach
        void needsRealTime() {
            assertThat(SkippedTime.isOn()).isFalse();
        }

        @BeforeEach
        void beginsEmpty() throws IOException {
            assertThat(ledger.items()).isEmpty();
        }
    }
}
