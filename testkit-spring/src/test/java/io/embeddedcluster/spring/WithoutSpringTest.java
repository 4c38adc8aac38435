package io.embeddedcluster.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.testkit.engine.EngineTestKit;

/** This module does not disturb the plain tests of a project that lacks Spring's test support, or all of Spring. */
@Tag("slow")
class WithoutSpringTest {

    @ParameterizedTest
    @ValueSource(strings = {"spring-test-", "spring-"})
    @Timeout(120)
    void plainTestPasses(String missingJars) throws Exception {
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !Path.of(entry).getFileName().toString().startsWith(missingJars))
                .collect(Collectors.joining(File.pathSeparator));
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process test = new ProcessBuilder(
                        java,
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        classPath,
                        getClass().getName())
                .redirectErrorStream(true)
                .start();

        String output = new String(test.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(test.waitFor()).as(output).isZero();
    }

    /** Runs the test case in the other JVM. */
    public static void main(String[] none) {
        EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(PlainTestCase.class))
                .execute()
                .allEvents()
                .debug()
                .assertStatistics(events -> events.failed(0).succeeded(3));
    }

    @EmbeddedCluster
    @EmbeddedRedis(cluster = false)
    static class PlainTestCase {

        @Test
        void hasBothClusters(Cluster kafka, RedisCluster redis) {
            assertThat(kafka.brokers()).hasSize(1);
            assertThat(redis.nodes()).isNotEmpty();
        }
    }
}
