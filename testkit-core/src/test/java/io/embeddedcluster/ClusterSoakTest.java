package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fixture.JvmHoldings;
import io.embeddedcluster.fixture.KeyedLoad;
import io.embeddedcluster.support.LiveHeap;
import io.embeddedcluster.world.ClusterStateException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: many clusters in one JVM are started, disturbed, interrupted and closed for an hour. They keep their promises and leave nothing
 * behind, although the heap is small and there are few file descriptors.
 *
 * <p>Method: three threads each start one cluster after another, with a load and with random faults from their own seeds. At the end, the
 * test compares the resources of the JVM. Run it by name:
 *
 * <pre>
 * ulimit -n 1024
 * mvn test -pl testkit-core -am -Dtest=ClusterSoakTest -Dsurefire.failIfNoSpecifiedTests=false \
 *   -Dtest.excludedGroups= "-Dtest.argLine=-Xmx256m -Dclusters.minutes=60"
 * </pre>
 */
@Tag("soak")
class ClusterSoakTest {

    private static final Duration SPAN = Duration.ofMinutes(Long.getLong("clusters.minutes", 60));
    private static final int SIDE_BY_SIDE = 3;
    private static final int FAULTS_OF_A_LIFE = 5;
    private static final int RECORDS_BETWEEN_FAULTS = 200;
    private static final String TOPIC = "orders";
    private static final long HEAP_GROWTH_LIMIT_BYTES = 16L << 20;

    @Test
    void clustersKeepTheirPromisesAndLeaveNothingBehind() throws Exception {
        AtomicLong seeds = new AtomicLong(Long.getLong("clusters.seed", 0));
        liveSideBySide(seeds, Duration.ofSeconds(20));
        Set<Thread> threadsBefore = JvmHoldings.threads();
        long heapBefore = LiveHeap.bytes();
        long filesBefore = JvmHoldings.openFiles();

        liveSideBySide(seeds, SPAN);

        System.out.println("lives of clusters: " + seeds);
        await().pollInSameThread()
                .untilAsserted(() -> assertThat(JvmHoldings.threads()).isSubsetOf(threadsBefore));
        assertThat(JvmHoldings.openFiles() - filesBefore)
                .as("growth of open files")
                .isLessThan(20);
        assertThat(LiveHeap.bytes() - heapBefore)
                .as("growth of the heap in bytes")
                .isLessThan(HEAP_GROWTH_LIMIT_BYTES);
    }

    private static void liveSideBySide(AtomicLong seeds, Duration span) throws Exception {
        long deadlineNanos = System.nanoTime() + span.toNanos();
        ExecutorService executor = Executors.newFixedThreadPool(SIDE_BY_SIDE);
        try {
            List<Future<?>> lives = IntStream.range(0, SIDE_BY_SIDE)
                    .<Future<?>>mapToObj(i -> executor.submit(() -> {
                        while (System.nanoTime() < deadlineNanos) {
                            live(seeds.getAndIncrement());
                        }
                    }))
                    .toList();
            for (Future<?> life : lives) {
                life.get();
            }
        } finally {
            executor.shutdownNow();
            executor.awaitTermination(1, TimeUnit.MINUTES);
        }
    }

    private static void live(long seed) {
        Random random = new Random(seed);
        try (Cluster cluster = Cluster.builder()
                .brokers(3)
                .quorum(random.nextBoolean() ? 1 : 3)
                .topic(TopicSpec.of(TOPIC, 2, 3).withConfig("min.insync.replicas", "2"))
                .seed(seed)
                .start()) {
            try (KeyedLoad load = new KeyedLoad(TOPIC, 2, cluster.clientProperties(), Map.of())) {
                // Sends the first batches before the faults begin. A leader that does not know a producer accepts any
                // of its batches as the
                // first one (KIP-360). If this happens with the second batch, the leader refuses the first batch for
                // ever. Kafka does the
                // same.
                load.send(2);
                load.flush();
                for (int i = 0; i < FAULTS_OF_A_LIFE; i++) {
                    load.send(RECORDS_BETWEEN_FAULTS);
                    disturb(cluster, random);
                    cluster.await().topic(TOPIC).isFullyInSync();
                }
                load.flush();
                load.assertEachRecordIsReadOnceInOrder();
            } catch (RuntimeException | AssertionError problem) {
                throw new AssertionError(cluster.describe() + story(cluster), problem);
            }
            cluster.check();
            if (random.nextInt(4) == 0) {
                Thread.currentThread().interrupt(); // close() must work although the thread is interrupted
            }
        } catch (RuntimeException | AssertionError problem) {
            throw new AssertionError("seed " + seed + " (replay with -Dclusters.seed=" + seed + ")", problem);
        } finally {
            Thread.interrupted();
        }
    }

    private static String story(Cluster cluster) {
        return cluster.journal().last(200).stream().map(Object::toString).collect(Collectors.joining("\n"));
    }

    private static void disturb(Cluster cluster, Random random) {
        List<? extends ClusterNode> nodes =
                cluster.quorum().size() > 1 && random.nextInt(3) == 0 ? cluster.quorum() : cluster.brokers();
        ClusterNode node = nodes.get(random.nextInt(nodes.size()));
        switch (random.nextInt(5)) {
            case 0 -> {
                perhapsInterrupted(random, node::kill);
                node.start();
            }
            case 1 -> {
                perhapsInterrupted(random, node::powerLoss);
                node.start();
            }
            case 2 -> {
                perhapsInterrupted(random, node::shutdown);
                node.start();
            }
            case 3 -> {
                perhapsInterrupted(random, node::pause);
                node.resume();
            }
            default -> {
                try (Fault split = cluster.faults().isolate(node)) {
                    perhapsInterrupted(
                            random, () -> cluster.await().until("the split is felt", () -> split.timesFired() > 0));
                }
            }
        }
    }

    /** An interrupted call may throw, but must not leave its work half done. */
    private static void perhapsInterrupted(Random random, Runnable action) {
        boolean isInterrupted = random.nextInt(4) == 0;
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
        try {
            action.run();
        } catch (ClusterStateException e) {
            if (!isInterrupted || !e.getMessage().startsWith("interrupted")) {
                throw e;
            }
        } finally {
            Thread.interrupted();
        }
    }
}
