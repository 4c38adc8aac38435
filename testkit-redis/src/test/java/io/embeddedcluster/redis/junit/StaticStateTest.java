package io.embeddedcluster.redis.junit;

import static io.embeddedcluster.redis.junit.Explorations.failures;
import static io.embeddedcluster.redis.junit.Explorations.retrying;
import static io.embeddedcluster.redis.junit.Explorations.run;
import static io.embeddedcluster.redis.junit.Explorations.summaries;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.world.junit.ExploreTest;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.testkit.engine.EngineExecutionResults;

/** An unchanged test can keep its results in a static field. */
@Timeout(600)
@Tag("explores")
@Tag("comparison")
class StaticStateTest {

    @ParameterizedTest
    @ValueSource(classes = {MailTestCase.class, ExploredMailTestCase.class})
    void resultOfAnEarlierRunHidesNoLoss(Class<?> testCase) {
        EngineExecutionResults results =
                run(testCase, "embeddedcluster.explore=true", "embeddedcluster.explore.seconds=1");

        assertThat(failures(results)).singleElement().asString().contains("INCR of key attempts");
        assertThat(summaries(results))
                .singleElement()
                .asString()
                .contains("the static field FakeMail.SENT keeps the data of earlier runs");
    }

    private static void sendAndWait(RedisCluster redis) {
        retrying(redis, client -> {
            if (client.incr("attempts") == 1) {
                FakeMail.SENT.add("hello");
            }
        });
        redis.await().atMost(Duration.ofSeconds(1)).until("the mail is sent", () -> FakeMail.SENT.contains("hello"));
    }

    /** Only the test method initializes this class. */
    static final class FakeMail {
        static final Set<String> SENT = ConcurrentHashMap.newKeySet();
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class MailTestCase {

        @Test
        void sends(RedisCluster redis) {
            sendAndWait(redis);
        }
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class ExploredMailTestCase {

        @ExploreTest(seconds = 1)
        void sends(RedisCluster redis) {
            sendAndWait(redis);
        }
    }
}
