package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.support.Summaries;
import io.embeddedcluster.world.junit.ExploreTest;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** An exploration finds an application that expects each broker to know its new topic at once. */
@Timeout(600)
@Isolated
@Tag("explores")
@Tag("comparison")
class ExploredStaleMetadataTest {

    private static String summary(Class<?> testCase) {
        return Summaries.ofCases(testCase, "stale-metadata at the \\w+ CREATE_TOPICS[^,]*");
    }

    @Test
    void applicationThatAsksOnceIsFound() {
        assertThat(summary(WrongTestCase.class)).contains(" 1 with a bug", "the brokers did not know the new topic");
    }

    @Test
    void applicationThatAsksAgainPasses() {
        assertThat(summary(RightTestCase.class)).contains(" 1 passed, 0 with a bug, 0 not judged");
    }

    @EmbeddedCluster
    abstract static class Provisioning {

        /** The test's own {@code Admin} asks only once, and must not meet the fault. */
        static void knowsItsTopic(Cluster cluster, Admin admin, int tries) throws Exception {
            try (Provisioner provisioner = new Provisioner(cluster.clientProperties(), tries)) {
                provisioner.add("orders");

                cluster.await()
                        .until(
                                "the topic exists",
                                () -> cluster.topics().stream()
                                        .anyMatch(topic -> topic.name().equals("orders")));
                assertThat(admin.listTopics().names().get()).contains("orders");
                await().untilAsserted(
                                () -> assertThat(provisioner.partitionCounts()).containsEntry("orders", 2));
            }
        }
    }

    static class WrongTestCase extends Provisioning {

        @ExploreTest(seconds = 300)
        void test(Cluster cluster, Admin admin) throws Exception {
            knowsItsTopic(cluster, admin, 1);
        }
    }

    static class RightTestCase extends Provisioning {

        @ExploreTest(seconds = 300)
        void test(Cluster cluster, Admin admin) throws Exception {
            knowsItsTopic(cluster, admin, 50);
        }
    }
}
