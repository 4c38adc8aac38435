package io.embeddedcluster.dropin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.dropin.tutorial.Tutorial;
import io.embeddedcluster.dropin.tutorial.corrected.CorrectedShop;
import io.embeddedcluster.dropin.tutorial.wrong.Shipping;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.testcontainers.containers.Network;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.kafka.KafkaContainer;

/** The switch explores brokers that run in the engine of {@code .ci/run deep containers}. */
@Timeout(1_800)
@EnabledIfSystemProperty(named = "test.engine", matches = "true")
public class ExploredEngineTest {
    private static final String REAL_KAFKA = "embeddedcluster.dropIn.docker=apache/kafka";
    private static final String ALL_BUT_A_KILL = "lose-,close-,late-,outage,pause-,-after,then,of topic,shipments";

    /** Each run starts a real Kafka. */
    private static Build exploreKills(Class<?> testCase) {
        return Build.of(
                testCase,
                Map.of(
                        "embeddedcluster.explore",
                        "true",
                        "embeddedcluster.explore.except",
                        ALL_BUT_A_KILL,
                        "embeddedcluster.explore.seconds",
                        "1200"));
    }

    @Test
    void bugIsFoundOnARealRedis() throws Throwable {
        Containers.with("embeddedcluster.dropIn.docker=redis", () -> {
            Build build = Build.withSwitch(ExploredClustersTest.FieldTestCase.class, "close-,late-,outage,then");
            assertThat(build.failures)
                    .as(build.summary())
                    .singleElement()
                    .satisfies(find -> assertThat(find)
                            .hasStackTraceContaining("lose-answer")
                            .hasStackTraceContaining("-Dembeddedcluster.dropIn.links=true"));
            assertThat(build.summary()).contains("passed: lose-request");
        });
    }

    @Test
    void killFindsTheBugOfTheTutorialOnARealKafka() throws Throwable {
        Containers.with(REAL_KAFKA, () -> {
            Build build = exploreKills(ShippingTestCase.class);
            assertThat(build.failures)
                    .as(build.summary())
                    .singleElement()
                    .asString()
                    .contains("[\"coat\", \"coat\", \"hat\"]", "kill-context-before");
        });
    }

    @Test
    void workersServeABrokerThatIsAloneInItsNetworkAndSkipTimeBesideARealDatabase() {
        Build build = Build.withSwitch(ShippingTestCase.class, TutorialTest.ALL_BUT_THE_EXPULSION);

        assertThat(build.failures)
                .as(build.summary())
                .singleElement()
                .asString()
                .contains("expel-member", "ignore=network:apache/kafka", "brokers=3");
        assertThat(build.summary()).doesNotContain("real time", "could not skip");
    }

    @Tutorial
    @Testcontainers
    @SpringBootTest(
            classes = Shipping.class,
            properties = "spring.datasource.url=jdbc:tc:postgresql:14:///shop?TC_INITSCRIPT=tables.sql")
    public static class ShippingTestCase {
        @Container
        static final KafkaContainer KAFKA = new KafkaContainer("apache/kafka:4.4.0").withNetwork(Network.SHARED);

        @DynamicPropertySource
        static void connect(DynamicPropertyRegistry properties) {
            properties.add("spring.kafka.bootstrap-servers", KAFKA::getBootstrapServers);
        }

        @Test
        protected void test(@Autowired KafkaTemplate<String, String> shop, @Autowired JdbcTemplate database) {
            Supplier<List<String>> shipments =
                    () -> database.queryForList("select order_id from shipments order by 1", String.class);
            // A kill also ends the connections of the test.
            for (String order : List.of("coat", "hat")) {
                shop.send("orders", order).join();
                await().ignoreExceptions()
                        .atMost(Duration.ofSeconds(30))
                        .until(() -> shipments.get().contains(order));
            }
            assertThat(await().ignoreExceptions().until(shipments::get, any -> true))
                    .containsExactly("coat", "hat");
        }
    }

    @Test
    void correctedServiceSurvivesTheKill() throws Throwable {
        Containers.with(REAL_KAFKA, () -> {
            Build build = exploreKills(CorrectedShop.class);
            assertThat(build.failures).as(build.summary()).isEmpty();
            assertThat(build.summary()).containsPattern("passed: .*kill-context-before");
        });
    }
}
