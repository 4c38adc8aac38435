package io.embeddedcluster.parity.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.Cluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Our brokers answer random requests as those of Apache Kafka 4.4 do, field by field.
 *
 * <p>Each seed gives a {@link Story}: {@value #REQUESTS} valid and invalid requests of all served APIs and versions, which both servers get
 * in the same order. Some fields cannot be equal. The {@link FuzzedApi} of each API removes them, if {@code docs/reference/kafka.md} lists the
 * difference or if no client can notice it.
 *
 * <p>A failure names its seed. {@code -Dkafka.fuzz.seeds=17-17} runs only this story, with the soak of this class. A larger range runs more
 * stories: {@code mvn test -Pall -pl verification/testkit-parity -am -Dtest=KafkaFuzzParityTest -Dsurefire.failIfNoSpecifiedTests=false
 * -Dtest.excludedGroups= -Dkafka.fuzz.seeds=1000-2000}.
 *
 * <p>For a new API, add a {@link FuzzedApi} and a line in {@link FuzzedApis}.
 */
@Timeout(3600)
@Tag("seeds")
class KafkaFuzzParityTest {

    private static final int REQUESTS = 200;

    private static ComparedBrokers brokers;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        brokers = new ComparedBrokers(directory, Cluster.builder(), Map.of(), Map.of());
    }

    @AfterAll
    static void end() {
        brokers.close();
    }

    @Test
    void randomRequestsAreAnsweredAlike() throws Exception {
        tell(1, 6, FuzzedApis.all()).areNone();
    }

    @Test
    void randomRequestsToCoordinatorsAreAnsweredAlike() throws Exception {
        tell(1, 6, FuzzedApis.ofCoordinators()).areNone();
    }

    @Test
    void randomRequestsAboutShareGroupsAreAnsweredAlike() throws Exception {
        tell(11, 14, FuzzedApis.ofShareGroups()).areNone();
    }

    @Test
    void randomShareFetchesAndAcknowledgementsAreAnsweredAlike() throws Exception {
        tell(21, 23, FuzzedApis.ofShareDelivery()).areNone();
    }

    @TestFactory
    Stream<DynamicTest> scriptedShareRequestsAreAnsweredAlike() {
        AtomicLong story = new AtomicLong(100);
        return ShareCases.all().entrySet().stream()
                .map(each -> DynamicTest.dynamicTest(each.getKey(), () -> {
                    Findings findings = new Findings();
                    try (FuzzedServer ours = brokers.ours();
                            FuzzedServer real = brokers.real()) {
                        new Story(story.incrementAndGet(), List.of(), ours, real)
                                .follow(each.getValue(), findings::add);
                    } catch (AssertionError end) {
                        findings.add(end);
                    }
                    findings.areNone();
                }));
    }

    @Test
    @Tag("soak")
    void manyRandomShareRequestsAreAnsweredAlike() throws Exception {
        String[] seeds = System.getProperty("kafka.fuzz.seeds", "1000-1099").split("-", -1);
        Findings findings = new Findings();
        for (long seed = Long.parseLong(seeds[0]); seed <= Long.parseLong(seeds[1]); seed++) {
            // A story must not find the groups of the story with the same seed in another test.
            tell(-seed, seed % 2 == 0 ? FuzzedApis.ofShareGroups() : FuzzedApis.ofShareDelivery(), findings);
        }
        findings.areNone();
    }

    @Test
    void randomRequestsAboutStreamsGroupsAreAnsweredAlike() throws Exception {
        String[] seeds = System.getProperty("kafka.fuzz.seeds", "21-26").split("-", -1);
        tell(Long.parseLong(seeds[0]), Long.parseLong(seeds[1]), StreamsApis.all())
                .areNone();
    }

    @Test
    @Tag("soak")
    void manyRandomRequestsToCoordinatorsAreAnsweredAlike() throws Exception {
        String[] seeds = System.getProperty("kafka.fuzz.seeds", "1000-1099").split("-", -1);
        tell(Long.parseLong(seeds[0]), Long.parseLong(seeds[1]), FuzzedApis.ofCoordinators())
                .areNone();
    }

    @Test
    @Tag("soak")
    void manyRandomRequestsAreAnsweredAlike() throws Exception {
        String[] seeds = System.getProperty("kafka.fuzz.seeds", "1000-1099").split("-", -1);
        Findings findings = tell(Long.parseLong(seeds[0]), Long.parseLong(seeds[1]), FuzzedApis.all());
        findings.areNone();
        assertThat(findings.exchanges()).isPositive();
    }

    @Test
    void oneWrongFieldInManyAnswersIsFoundAndSaysHowToSeeItAgain() throws Exception {
        Findings findings = tell(42, 42, List.of(new WrongOnce(7)));
        assertThatThrownBy(findings::areNone)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("1 kinds of difference in " + REQUESTS + " requests")
                .hasMessageContaining("seed 42, request 7: DESCRIBE_CLUSTER version ")
                .hasMessageContaining("differs: throttle_time_ms: ours 99, real 0");
    }

    /** Makes one answer of our brokers wrong. */
    private static final class WrongOnce extends FuzzedDescribeCluster {

        private final int wrongExchange;
        private int answers;

        WrongOnce(int wrongExchange) {
            this.wrongExchange = wrongExchange;
        }

        @Override
        void normalise(Map<String, Object> answer, World world) {
            super.normalise(answer, world);
            answers++;
            // For each request, the real answer comes first, and then ours.
            if (answers == 2 * wrongExchange) {
                answer.put("throttle_time_ms", 99);
            }
        }
    }

    private static Findings tell(long firstSeed, long lastSeed, List<FuzzedApi> apis) throws IOException {
        Findings findings = new Findings();
        for (long seed = firstSeed; seed <= lastSeed; seed++) {
            tell(seed, apis, findings);
        }
        return findings;
    }

    private static void tell(long seed, List<FuzzedApi> apis, Findings findings) throws IOException {
        try (FuzzedServer ours = brokers.ours();
                FuzzedServer real = brokers.real()) {
            new Story(seed, apis, ours, real).tell(REQUESTS, findings::add);
        } catch (AssertionError end) {
            findings.add(end);
        }
    }
}
