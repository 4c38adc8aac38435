package io.embeddedcluster.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import io.lettuce.core.RedisURI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** Mistakes in a test get advice. Some of them need the modules of two systems, which this module has. */
@Timeout(120)
class HintsTest {
    private static Throwable failureOf(Class<?> testCase) {
        return EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(testCase))
                .execute()
                .allEvents()
                .failed()
                .list()
                .get(0)
                .getRequiredPayload(TestExecutionResult.class)
                .getThrowable()
                .orElseThrow();
    }

    @Test
    void parameterOfAnotherTypeGetsTheKnownTypes() {
        assertThat(failureOf(WrongTypeTestCase.class))
                .hasStackTraceContaining("@EmbeddedRedis fills parameters of these types: ")
                .hasStackTraceContaining("JedisPooled");
    }

    @Test
    @EmbeddedRedis(cluster = false)
    void effectWithoutATextGetsAdvice(World world) {
        Effects<Object> accepted = world.effects("accepted");
        Effects<Object> shipped = world.effects("shipped");
        accepted.add(new Object());
        shipped.add(new Object());

        assertThatThrownBy(() -> shipped.check().happenedOnceFor(accepted)).hasMessageContaining("needs a toString()");
    }

    @EmbeddedRedis(cluster = false)
    static class WrongTypeTestCase {
        @Test
        void test(RedisURI address) {
            assertThat(address).isNotNull();
        }
    }
}
