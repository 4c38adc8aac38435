package io.embeddedcluster.redis.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.ReportPages;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** With a history, the failure of a test begins with the lost writes, and its page has the operations. */
@Tag("portable")
class RedisHistoryFailureTest {

    private static final String FINDING = "redis-1 acknowledged SET cart; redis-1 started without data";

    /** The write comes before the test, and its loss during the test. */
    @EmbeddedRedis(cluster = false)
    static class PlainTestCase {

        @BeforeAll
        static void fillCart(RedisCluster redis) {
            try (Jedis client = new Jedis(HostAndPort.from(redis.addresses()))) {
                client.set("cart", "coat");
            }
        }

        @Test
        void cartIsKept(RedisCluster redis) {
            redis.node(1).kill();
            redis.node(1).wipe();
            redis.node(1).start();
            try (Jedis client = new Jedis(HostAndPort.from(redis.addresses()))) {
                assertEquals("coat", client.get("cart"));
            }
        }
    }

    @EmbeddedRedis(cluster = false, history = true)
    static class RecordedTestCase extends PlainTestCase {}

    private static Throwable failure(Class<?> type, Map<String, String> parameters) {
        List<Throwable> failures = EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(type))
                .configurationParameters(parameters)
                .execute()
                .allEvents()
                .failed()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class)
                        .getThrowable()
                        .orElseThrow())
                .toList();
        assertThat(failures).hasSize(1);
        return failures.get(0);
    }

    @Test
    void theFindingComesBeforeTheMessageOfTheTest() throws IOException {
        Throwable failure = failure(RecordedTestCase.class, Map.of());

        assertThat(failure).hasMessage("The history shows: " + FINDING + "\nexpected: <coat> but was: <null>");
        Matcher page = Pattern.compile("Picture of the run: (\\S+)").matcher(failure.getSuppressed()[0].toString());
        assertThat(page.find()).isTrue();
        assertThat(ReportPages.facts(Path.of(URI.create(page.group(1)))))
                .contains("reply=OK", "reply=null", "lost-write");
    }

    @Test
    void aConfigurationParameterSwitchesTheHistoryOn() {
        assertThat(failure(PlainTestCase.class, Map.of())).hasMessageStartingWith("expected: <coat>");
        assertThat(failure(PlainTestCase.class, Map.of("embeddedcluster.history", "true")))
                .hasMessageStartingWith("The history shows: " + FINDING);
        assertThat(failure(PlainTestCase.class, Map.of("embeddedcluster.history", "yes")))
                .hasMessageContaining("embeddedcluster.history: \"yes\" (expected: true or false)");
    }
}
