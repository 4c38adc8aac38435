package io.embeddedcluster.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.support.Summaries;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

@Timeout(120)
@Tag("explores")
@Tag("slow")
@Isolated("without workers, the agent shows the calls of all tests of this JVM")
class ExploredNamesTest {
    @Test
    void namesKeepTheNumbersThatTellThemApart() {
        assertThat(Summaries.of(QueuesTestCase.class, Map.of("workers", "0")))
                .contains(Stream.of("e2e.events", "test-0", "test-1000", "run-#", "port-#")
                        .map(name -> "PUBLISH of queue " + name + "\n  passed: nack [1]")
                        .toList())
                .doesNotContain("old-1");
    }

    @EmbeddedRabbit(nodes = 1)
    static class QueuesTestCase {
        @ExploreTest(except = {"old-#", "lose", "close", "late", "outage", "restart", "block"})
        void test(Channel channel) throws Exception {
            channel.confirmSelect();
            for (String queue :
                    List.of("e2e.events", "test-0", "test-1000", "old-1", "port-8080", "run-" + UUID.randomUUID())) {
                channel.queueDeclare(queue, true, false, false, Map.of());
                channel.basicPublish("", queue, null, new byte[0]);
                channel.waitForConfirms(15_000);
            }
        }
    }
}
