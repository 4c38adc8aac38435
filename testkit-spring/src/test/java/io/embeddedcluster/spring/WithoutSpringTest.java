package io.embeddedcluster.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** This module does not disturb the plain tests of a project that lacks Spring's test support, or all of Spring. */
@Tag("slow")
class WithoutSpringTest {

    @ParameterizedTest
    @ValueSource(strings = {"spring-test-", "spring-"})
    @Timeout(120)
    void plainTestPasses(String missingJars) throws Exception {
        ReducedJvm.requirePasses(
                PlainTestCase.class, entry -> entry.getFileName().toString().startsWith(missingJars));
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
