package io.embeddedcluster.redis.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.world.Lifetime;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;

/** The annotation has the lifetimes, the inheritance and the failure report of the annotation for Kafka. */
@Tag("versions")
class RedisLifetimesTest {

    private static final Map<Class<?>, List<RedisCluster>> SEEN = new ConcurrentHashMap<>();

    abstract static class Witness {

        @RepeatedTest(2)
        void seesItsServers(RedisCluster redis, TestInfo test) {
            SEEN.computeIfAbsent(test.getTestClass().orElseThrow(), type -> new CopyOnWriteArrayList<>())
                    .add(redis);
        }
    }

    @EmbeddedRedis(masters = 2, replicasPerMaster = 0)
    abstract static class Parent extends Witness {}

    static class InheritingTestCase extends Parent {}

    @EmbeddedRedis(cluster = false, lifetime = Lifetime.METHOD)
    static class MethodTestCase extends Witness {}

    @EmbeddedRedis(cluster = false, lifetime = Lifetime.SHARED)
    static class SharingTestCase extends Witness {

        @Nested
        @EmbeddedRedis(cluster = false, lifetime = Lifetime.SHARED)
        class Meanwhile extends Witness {}
    }

    @EmbeddedRedis(cluster = false, lifetime = Lifetime.SHARED)
    static class LaterTestCase extends Witness {}

    static class FailingTestCase {

        @Test
        @EmbeddedRedis(seed = 4711)
        void fails(RedisCluster redis) {
            redis.node(6).kill();
            throw new AssertionError("no coat");
        }
    }

    private static Events run(Class<?>... classes) {
        EngineTestKit.Builder kit = EngineTestKit.engine("junit-jupiter");
        for (Class<?> type : classes) {
            kit.selectors(selectClass(type));
        }
        return kit.execute().testEvents();
    }

    @Test
    void subclassInheritsOneClusterForAllItsTests() {
        run(InheritingTestCase.class).assertStatistics(tests -> tests.succeeded(2));

        List<RedisCluster> seen = SEEN.get(InheritingTestCase.class);
        assertThat(seen.get(0)).isSameAs(seen.get(1));
        assertThat(seen.get(0).nodes()).hasSize(2).noneMatch(node -> node.isRunning());
    }

    @Test
    void eachMethodGetsNewServers() {
        run(MethodTestCase.class).assertStatistics(tests -> tests.succeeded(2));

        assertThat(SEEN.get(MethodTestCase.class)).doesNotHaveDuplicates();
    }

    @Test
    void classesShareServersWhileOneOfThemRuns() {
        run(SharingTestCase.class, LaterTestCase.class).assertStatistics(tests -> tests.succeeded(6));

        assertThat(SEEN.get(SharingTestCase.class))
                .isEqualTo(SEEN.get(SharingTestCase.Meanwhile.class))
                .doesNotContainAnyElementsOf(SEEN.get(LaterTestCase.class));
    }

    @Test
    void failureShowsTheSeedAndTheServers() {
        Throwable failure = run(FailingTestCase.class)
                .failed()
                .list()
                .get(0)
                .getRequiredPayload(TestExecutionResult.class)
                .getThrowable()
                .orElseThrow();

        assertThat(failure)
                .hasMessageContaining("no coat")
                .hasStackTraceContaining("4711")
                .hasStackTraceContaining("master redis-1 serves slots");
    }
}
