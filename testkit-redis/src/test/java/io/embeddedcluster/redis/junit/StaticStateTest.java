package io.embeddedcluster.redis.junit;

import static io.embeddedcluster.redis.junit.Explorations.failures;
import static io.embeddedcluster.redis.junit.Explorations.retrying;
import static io.embeddedcluster.redis.junit.Explorations.run;
import static io.embeddedcluster.redis.junit.Explorations.summaries;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.redis.RedisCluster;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.testkit.engine.EngineExecutionResults;

/** An unchanged test can keep its results in a static field. */
@Timeout(600)
@Tag("explores")
@Tag("comparison")
class StaticStateTest {

    @Test
    void resultOfAnEarlierRunHidesNoLoss() {
        EngineExecutionResults results =
                run(MailTestCase.class, "embeddedcluster.explore=true", "embeddedcluster.explore.seconds=1");

        assertThat(failures(results)).singleElement().asString().contains("INCR of key attempts");
        assertThat(summaries(results))
                .singleElement()
                .asString()
                .contains("the static field MailTestCase.SENT keeps the data of earlier runs");
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class MailTestCase {
        private static final Set<String> SENT = ConcurrentHashMap.newKeySet();

        @Test
        void sends(RedisCluster redis) {
            retrying(redis, client -> {
                if (client.incr("attempts") == 1) {
                    SENT.add("hello");
                }
            });

            redis.await().atMost(Duration.ofSeconds(1)).until("the mail is sent", () -> SENT.contains("hello"));
        }
    }
}
