package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.world.Lifetime;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

/** While JUnit runs tests in parallel, a test that injects faults has its cluster alone. */
class FaultsInParallelTest {

    private static final AtomicInteger RUNNING = new AtomicInteger();
    private static final Set<Cluster> SEEN = ConcurrentHashMap.newKeySet();
    private static CyclicBarrier together = new CyclicBarrier(2);

    @BeforeEach
    void forget() {
        SEEN.clear();
        together = new CyclicBarrier(2);
    }

    private static void meet() throws Exception {
        together.await(30, TimeUnit.SECONDS);
    }

    @Test
    void classThatKillsABrokerSharesItsClusterWithNoRunningClass() {
        Runs.assertAllSucceeded(Runs.inParallel(KillingTestCase.class, PeacefulTestCase.class), 2);
    }

    @EmbeddedCluster(lifetime = Lifetime.SHARED)
    static class KillingTestCase {

        @Nested
        class Inner {

            @Test
            void kills(Cluster cluster) throws Exception {
                Outages.begin(cluster);
                meet();
                meet();
            }
        }
    }

    static final class Outages {

        private Outages() {}

        static void begin(Cluster cluster) {
            cluster.brokers().forEach(Broker::kill);
        }
    }

    @EmbeddedCluster(lifetime = Lifetime.SHARED)
    static class PeacefulTestCase {

        @Test
        void findsItsBrokerRunning(Cluster cluster) throws Exception {
            meet();
            boolean isRunning = cluster.broker(1).isRunning();
            meet();
            assertThat(isRunning).isTrue();
        }
    }

    @Test
    void methodsThatInjectFaultsTakeTurnsOnTheClusterOfTheirClass() {
        Runs.assertAllSucceeded(Runs.inParallel(TurnsTestCase.class), 4);

        assertThat(SEEN).hasSize(1);
    }

    @EmbeddedCluster
    static class TurnsTestCase {

        @RepeatedTest(4)
        void isAlone(Cluster cluster, Admin admin) throws Exception {
            SEEN.add(cluster);
            RUNNING.incrementAndGet();
            assertThat(admin.listTopics().names().get()).isEmpty();
            cluster.broker(1).pause();
            assertThat(RUNNING.getAndDecrement()).isOne();
        }
    }

    @Test
    void faultThatNoClassFileShowsIsRefusedBesideAnotherTest() {
        assertThat(Runs.failures(Runs.inParallel(ReflectingTestCase.class)))
                .singleElement()
                .satisfies(failure -> assertThat(failure)
                        .hasMessageStartingWith("kill of broker-1 would hit another test")
                        .hasMessageContaining("@Isolated"));
    }

    static class ReflectingTestCase extends PeacefulTestCase {

        @Test
        void kills(Cluster cluster) throws Exception {
            meet();
            try {
                Broker.class.getMethod("kill").invoke(cluster.broker(1));
            } finally {
                meet();
            }
        }
    }
}
