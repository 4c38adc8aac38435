package io.embeddedcluster.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** A fault of a {@code @BeforeAll} method hits only its own class, also if a parallel class has the same application context. */
@Isolated("other classes close contexts in Spring's cache, which all classes of a JVM share")
class ParallelSetUpTest {

    @Test
    void classHasTheClusterAloneFromItsFaultToItsEnd() {
        Events events = EngineTestKit.engine("junit-jupiter")
                .configurationParameter("junit.jupiter.execution.parallel.enabled", "true")
                .configurationParameter("junit.jupiter.execution.parallel.mode.classes.default", "concurrent")
                .configurationParameter("junit.jupiter.execution.parallel.config.strategy", "fixed")
                .configurationParameter("junit.jupiter.execution.parallel.config.fixed.parallelism", "4")
                .selectors(selectClass(KillingTestCase.class), selectClass(PeacefulTestCase.class))
                .execute()
                .allEvents();

        assertThat(events.failed().list()).isEmpty();
        assertThat(events.succeeded().count()).isGreaterThan(20);
    }

    @Configuration
    static class Empty {}

    @SpringJUnitConfig(Empty.class)
    @EmbeddedRedis(masters = 1, replicasPerMaster = 0)
    abstract static class OneContext {}

    static class KillingTestCase extends OneContext {
        @BeforeAll
        static void kill(@Autowired RedisCluster redis) {
            redis.servers().get(0).kill();
        }

        @Test
        void findsTheServerDown(RedisCluster redis) {
            assertThat(redis.servers().get(0).isRunning()).isFalse();
        }
    }

    static class PeacefulTestCase extends OneContext {
        @RepeatedTest(20)
        void findsTheServerRunning(RedisCluster redis) {
            assertThat(redis.servers().get(0).isRunning()).isTrue();
        }
    }
}
