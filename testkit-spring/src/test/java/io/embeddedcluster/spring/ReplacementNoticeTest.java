package io.embeddedcluster.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.core.env.Environment;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** A test does not lose its own address without a word. */
@Isolated("it reads the standard output")
@Tag("versions")
class ReplacementNoticeTest {
    private static final String SERVERS = "spring.kafka.bootstrap-servers";

    private static List<String> noticesOf(Class<?> testCase) {
        PrintStream console = System.out;
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        System.setOut(new PrintStream(output, true, UTF_8));
        try {
            EngineTestKit.engine("junit-jupiter")
                    .selectors(selectClass(testCase))
                    .execute()
                    .testEvents()
                    .assertStatistics(tests -> tests.succeeded(1));
        } finally {
            System.setOut(console);
        }
        return output.toString(UTF_8)
                .lines()
                .filter(line -> line.startsWith("testkit-spring: "))
                .toList();
    }

    @Test
    void oneLineNamesTheInlinedPropertiesWithoutTheirValues() {
        assertThat(noticesOf(InlinedTestCase.class))
                .singleElement()
                .asString()
                .contains("own value of " + SERVERS + ", spring.kafka.consumer.bootstrapServers[0]. ")
                .doesNotContain("second.invalid");
    }

    @SpringBootTest(
            classes = Object.class,
            properties = {
                SERVERS + "=second.invalid:9092",
                "spring.kafka.consumer.bootstrapServers[0]=second.invalid:9092",
                "spring.kafka.producer.bootstrap-servers=${embeddedcluster.bootstrap.servers}"
            })
    @EmbeddedCluster
    @DirtiesContext
    static class InlinedTestCase {
        @Test
        void test(@Autowired Environment properties, Cluster kafka) {
            assertThat(List.of(SERVERS, "spring.kafka.consumer.bootstrap-servers"))
                    .map(properties::getProperty)
                    .containsOnly(kafka.bootstrapServers());
        }
    }

    /** The order of the class path decides whether Spring puts the dynamic properties before ours. */
    @Test
    void dynamicPropertyIsKeptOrGetsItsLine() {
        List<String> notices = noticesOf(DynamicTestCase.class);

        assertThat(notices)
                .hasSize(DynamicTestCase.host.equals("second.invalid") ? 0 : 1)
                .allMatch(line -> line.contains("own value of spring.data.redis.host. "));
    }

    @SpringBootTest(classes = Object.class)
    @EmbeddedRedis(cluster = false)
    @DirtiesContext
    static class DynamicTestCase {
        static String host = "";

        @DynamicPropertySource
        static void secondServer(DynamicPropertyRegistry properties) {
            properties.add("spring.data.redis.host", () -> "second.invalid");
        }

        @Test
        void test(@Autowired Environment properties) {
            host = properties.getRequiredProperty("spring.data.redis.host");
        }
    }

    @Test
    void fileOfTheApplicationGetsNoLine() {
        assertThat(noticesOf(FileTestCase.class)).isEmpty();
    }

    @SpringBootTest(classes = Object.class, properties = "spring.config.name=production")
    @EmbeddedCluster
    @DirtiesContext
    static class FileTestCase {
        @Test
        void test(@Autowired Environment properties, Cluster kafka) {
            assertThat(properties.getProperty("shop.name")).isEqualTo("production");
            assertThat(properties.getProperty(SERVERS)).isEqualTo(kafka.bootstrapServers());
        }
    }
}
