package io.embeddedcluster.redis.junit;

import static io.embeddedcluster.redis.junit.Explorations.WITHOUT_WORKERS;
import static io.embeddedcluster.redis.junit.Explorations.retrying;
import static io.embeddedcluster.redis.junit.Explorations.run;
import static io.embeddedcluster.redis.junit.Explorations.summary;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.world.World;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.platform.testkit.engine.EngineExecutionResults;

/** An application outlives the runs of an exploration, as in a static field. */
@Timeout(300)
@Tag("explores")
@Tag("slow")
@Isolated("the switch explores each cluster of the JVM")
class LastingApplicationTest {

    @Test
    void closeThatHangsAfterTheExplorationFails() {
        try (RedisCluster redis = RedisCluster.builder()
                .config("appendonly", "yes")
                .singleServer()
                .start()) {
            World world = World.of(redis);
            world.application("mailer", 1, instance -> new CompletableFuture<>()::join);
            CartTestCase.redis = redis;

            EngineExecutionResults results = run(
                    CartTestCase.class,
                    "junit.jupiter.extensions.autodetection.enabled=true",
                    "embeddedcluster.explore=true",
                    "embeddedcluster.explore.seconds=1",
                    WITHOUT_WORKERS);

            assertThat(summary(results)).contains("  passed: ");
            assertThatThrownBy(world::close).hasMessageContaining("close() of mailer-1 has not returned within");
        }
    }

    static class CartTestCase {
        private static RedisCluster redis;

        @Test
        void test() {
            retrying(redis, client -> client.sadd("cart", "coat"));
        }
    }
}
