package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.support.Summaries;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** The calls of an application to Kafka's {@code Admin} are moments, and the calls of its test are not. */
@Timeout(600)
@Isolated
@Tag("explores")
@Tag("comparison")
class ExploredAdminTest {

    private static String summary(Class<?> testCase) {
        return Summaries.ofCases(testCase, "lose-answer at the middle (CREATE|DESCRIBE)_TOPIC[^,]*");
    }

    @Test
    void tenantThatLacksItsSecondTopicAfterALostAnswerIsFound() {
        assertThat(summary(WrongTestCase.class))
                .contains(
                        " 1 with a bug",
                        "Just after CREATE_TOPICS of topic shop-orders",
                        "Tenants.create(Tenants.java:");
    }

    @Test
    void onlyTheCallsOfTheApplicationMeetFaults() {
        assertThat(summary(RightTestCase.class))
                .contains(" 3 passed, 0 with a bug, 0 not judged", "DESCRIBE_TOPIC_PARTITIONS of topic template")
                .doesNotContain("CREATE_TOPICS of topic template", "DESCRIBE_TOPIC_PARTITIONS of topic shop");
    }

    @EmbeddedCluster
    abstract static class Provisioning {
        static void createsBothTopics(Cluster cluster, Admin admin, boolean expectsOwnTopic)
                throws ExecutionException, InterruptedException {
            admin.createTopics(List.of(new NewTopic("template", 2, (short) 1)))
                    .all()
                    .get();

            try (Tenants tenants = new Tenants(cluster.clientProperties(), expectsOwnTopic)) {
                tenants.add("shop");

                await().ignoreExceptions()
                        .untilAsserted(() -> assertThat(admin.describeTopics(List.of("shop-orders", "shop-refunds"))
                                        .allTopicNames()
                                        .get())
                                .hasSize(2));
            }
        }
    }

    static class WrongTestCase extends Provisioning {
        @ExploreTest(seconds = 300)
        void test(Cluster cluster, Admin admin) throws Exception {
            createsBothTopics(cluster, admin, false);
        }
    }

    static class RightTestCase extends Provisioning {
        @ExploreTest(seconds = 300)
        void test(Cluster cluster, Admin admin) throws Exception {
            createsBothTopics(cluster, admin, true);
        }
    }
}
