package io.embeddedcluster.systems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.internal.junit.ClusterSystem;
import io.embeddedcluster.jms.junit.EmbeddedJms;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.rabbitmq.RabbitCluster;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.rocketmq.RocketMqCluster;
import io.embeddedcluster.rocketmq.junit.EmbeddedRocketMq;
import io.embeddedcluster.world.Lifetime;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.WorldResource;
import io.embeddedcluster.zeromq.ZeroMqLink;
import io.embeddedcluster.zeromq.junit.EmbeddedZeroMq;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;

/** {@code @WorldResource} and the attribute {@code lifetime} work for all systems. */
class FieldsAndLifetimesTest {

    private static List<Throwable> failuresOf(Class<?> testCase) {
        Events events = EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(testCase))
                .execute()
                .allEvents();
        return events.failed()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class)
                        .getThrowable()
                        .orElseThrow())
                .toList();
    }

    @Nested
    @EmbeddedCluster
    @EmbeddedRedis(cluster = false)
    @EmbeddedRabbit
    @EmbeddedRocketMq
    @EmbeddedZeroMq
    class Fields {
        @WorldResource
        static Cluster kafka;

        @WorldResource
        RedisCluster redis;

        @WorldResource
        RabbitCluster rabbit;

        @WorldResource
        RocketMqCluster rocketMq;

        @WorldResource
        ZeroMqLink link;

        @WorldResource
        World world;

        @Test
        void oneAnnotationServesAllSystemsOfAWorld(World parameter) {
            assertThat(world).isSameAs(parameter);
            assertThat(world.clusters()).containsExactlyInAnyOrder(kafka, redis, rabbit, rocketMq, link);
        }
    }

    @Nested
    class ClusterOfAMethod {
        @WorldResource
        RedisCluster redis;

        @Test
        @EmbeddedRedis(cluster = false)
        void fillsAField(RedisCluster parameter) {
            assertThat(redis).isSameAs(parameter);
        }
    }

    @Test
    void fieldWithoutAClusterIsRefused() {
        assertThat(failuresOf(NoClusterTestCase.class))
                .singleElement()
                .asString()
                .contains("@WorldResource on ", ".world: there is no cluster");
    }

    static class NoClusterTestCase {
        @WorldResource
        World world;

        @Test
        void test() {}
    }

    @Test
    void fieldOfAnotherSystemIsRefused() {
        assertThat(failuresOf(OtherSystemTestCase.class))
                .singleElement()
                .asString()
                .contains("RabbitCluster cannot be injected", "one of ", "RedisCluster");
    }

    @EmbeddedRedis(cluster = false)
    static class OtherSystemTestCase {
        @WorldResource
        static RabbitCluster rabbit;

        @Test
        void test() {}
    }

    @Test
    void fieldOfAnInstanceThatIsOlderThanTheClusterIsRefused() {
        assertThat(failuresOf(OneInstanceTestCase.class))
                .singleElement()
                .asString()
                .contains("the instance was created without the cluster of this test");
    }

    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static class OneInstanceTestCase {
        @WorldResource
        RedisCluster redis;

        @Test
        @EmbeddedRedis(cluster = false)
        void test() {}
    }

    @EmbeddedCluster(lifetime = Lifetime.METHOD)
    @EmbeddedRedis(lifetime = Lifetime.SHARED)
    @EmbeddedRabbit(lifetime = Lifetime.METHOD)
    @EmbeddedJms(lifetime = Lifetime.SHARED)
    @EmbeddedRocketMq(lifetime = Lifetime.METHOD)
    @EmbeddedZeroMq(lifetime = Lifetime.CLASS)
    interface Lifetimes {}

    @Test
    void eachSystemReadsItsLifetime() {
        assertThat(Stream.of(Lifetimes.class.getAnnotations())
                        .map(each -> lifetime(ClusterSystem.of(each.annotationType()), each)))
                .containsExactly(
                        Lifetime.METHOD,
                        Lifetime.SHARED,
                        Lifetime.METHOD,
                        Lifetime.SHARED,
                        Lifetime.METHOD,
                        Lifetime.CLASS);
    }

    private static <A extends Annotation> Lifetime lifetime(ClusterSystem<A, ?> system, Annotation annotation) {
        return system.lifetime(system.annotation().cast(annotation));
    }

    @Test
    void sharedLinkIsRefused() {
        assertThat(failuresOf(SharedLinkTestCase.class))
                .singleElement()
                .asString()
                .contains("@EmbeddedZeroMq on ", "lifetime: SHARED", "expected: METHOD or CLASS");
    }

    @EmbeddedZeroMq(lifetime = Lifetime.SHARED)
    static class SharedLinkTestCase {
        @Test
        void test() {}
    }
}
