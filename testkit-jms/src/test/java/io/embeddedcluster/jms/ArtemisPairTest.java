package io.embeddedcluster.jms;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestRule;
import io.embeddedcluster.internal.edge.RequestVerdict;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.host.UninterruptibleWait;
import io.embeddedcluster.world.ClusterStateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A replicated pair of Artemis brokers under load: two brokers are never active, and no confirmed persistent message is lost.
 * {@code -Dpair.rounds} sets the number of kills and of splits.
 */
class ArtemisPairTest {

    private static final int ROUND_COUNT = Integer.getInteger("pair.rounds", 50);
    private static final int SHOWN_ENTRIES = 40;

    private final JmsCluster cluster =
            JmsCluster.builder().nodes(2).queue(PairLoad.QUEUE).start();
    private final PairLoad load = new PairLoad(cluster);
    private final Random random = new Random(cluster.seed());
    private final Set<String> active = new TreeSet<>();
    private long nextEntry;

    @AfterEach
    void stop() {
        try (cluster) {
            load.close();
        }
    }

    @Test
    void backupTakesOverFromIsolatedBroker() {
        assertTakeoverFromIsolatedBroker();
    }

    private void assertTakeoverFromIsolatedBroker() {
        ClusterNode former = cluster.active();
        load.awaitProgress();

        cluster.faults().isolate(former);
        awaitActive(other(former));

        assertNoLoss();
    }

    /** The library's own time to live would end in real time, before the lease of the lock. */
    @Test
    @Tag("slow")
    void stallOfTheClusterKeepsTheBackupInSync() {
        load.awaitProgress();
        readJournal();
        CountDownLatch never = new CountDownLatch(1);
        AtomicBoolean hasStalled = new AtomicBoolean();
        RequestRule stall = new RequestRule() {
            @Override
            public RequestVerdict onRequest(EdgeRequest request) {
                if (!hasStalled.getAndSet(true)) {
                    assertThat(UninterruptibleWait.on(never, Duration.ofSeconds(9)))
                            .isFalse();
                }
                return RequestVerdict.PASS;
            }
        };
        ClusterParts.of(cluster).engine().edges().install("stall", node -> stall);

        load.awaitProgress();
        load.awaitProgress();

        assertThat(hasStalled).isTrue();
        assertThat(readJournal()).doesNotContain("broker-waiting");
        assertTakeoverFromIsolatedBroker();
    }

    @Test
    @Tag("comparison")
    @Timeout(3_600)
    void killsLoseNothing() {
        repeat(former -> {
            former.kill();
            // A broker that returns at once competes with its backup for the lock.
            if (random.nextInt(5) > 0) {
                awaitActive(other(former));
            }
            former.start();
        });
    }

    @Test
    @Tag("comparison")
    @Timeout(3_600)
    void splitsLoseNothing() {
        List<Consumer<ClusterNode>> splits = List.of(
                former -> takeOverDuring(cluster.faults().isolate(former), former),
                former -> takeOverDuring(cluster.faults().split(Set.of(former), Set.of(cluster.lock())), former),
                former -> takeOverDuring(
                        cluster.faults().link(cluster.lock(), former).blackHole(), former),
                this::splitPartners,
                this::splitPartnersAndThenLock);
        repeat(former -> splits.get(random.nextInt(splits.size())).accept(former));
    }

    @Test
    @Tag("comparison")
    void backupWithoutTheNewestDataWaitsForItsPartner() {
        ClusterNode former = cluster.active();
        other(former).kill();
        load.awaitProgress();
        former.kill();
        other(former).start();
        cluster.await().until("the lock is free", () -> hasNewEntry("lock-freed"));

        former.start();

        assertThat(cluster.active()).isEqualTo(former);
        assertNoLoss();
    }

    @Test
    @Tag("comparison")
    void pairServesAgainWhenItsLockReturns() {
        load.awaitProgress();
        cluster.lock().kill();
        cluster.await().until("the broker has lost the lock", () -> hasNewEntry("lock-lost"));

        cluster.lock().start();

        assertNoLoss();
    }

    @Test
    @Tag("comparison")
    void shutdownHandsOver() {
        for (int round = 0; round < 4; round++) {
            awaitRecovery();
            load.awaitProgress();
            ClusterNode former = cluster.active();
            former.shutdown();
            awaitActive(other(former));
            former.start();
        }
        assertNoLoss();
    }

    @Test
    @Tag("comparison")
    void pairSurvivesTheKillOfAllNodes() {
        for (int round = 0; round < 4; round++) {
            awaitRecovery();
            load.awaitProgress();
            List<ClusterNode> nodes = new ArrayList<>(cluster.nodes());
            Collections.shuffle(nodes, random);
            // A broker that outlives both its backup and the lock confirms sends that the pair can lose.
            cluster.active().kill();
            nodes.stream().filter(ClusterNode::isRunning).forEach(ClusterNode::kill);
            nodes.forEach(ClusterNode::start);
        }
        assertNoLoss();
    }

    @Test
    @Tag("comparison")
    void replicationUsesTheLinkBetweenTheBrokers() {
        ClusterNode former = cluster.active();
        try (Fault lag = cluster.faults().link(former, other(former)).latency(Duration.ofMillis(25))) {
            load.awaitProgress();
            assertThat(lag.timesFired()).isPositive();
        }
        assertNoLoss();
    }

    private void repeat(Consumer<ClusterNode> fault) {
        for (int round = 0; round < ROUND_COUNT; round++) {
            awaitRecovery();
            load.awaitProgress();

            readJournal();
            fault.accept(cluster.active());
        }
        assertNoLoss();
    }

    private void awaitRecovery() {
        showingJournal(() -> cluster.await().isRecovered());
    }

    private void showingJournal(Runnable wait) {
        try {
            wait.run();
        } catch (ClusterStateException stuck) {
            List<JournalEntry> ofNodes = cluster.journal().since(0).stream()
                    .filter(entry -> entry.kind().matches("broker-.*|lock-.*|fault-.*|start|kill|shutdown"))
                    .toList();
            throw new AssertionError(
                    "the journal ends with "
                            + ofNodes.subList(Math.max(0, ofNodes.size() - SHOWN_ENTRIES), ofNodes.size()),
                    stuck);
        }
    }

    private void takeOverDuring(Fault split, ClusterNode former) {
        try (split) {
            awaitActive(other(former));
        }
    }

    /** The active broker still has the lock, and goes on alone. */
    private void splitPartners(ClusterNode former) {
        try (Fault split = cluster.faults().split(Set.of(former), Set.of(other(former)))) {
            cluster.await().until("the backup knows that it is behind", () -> hasNewEntry("broker-waiting"));
            load.awaitProgress();
            assertThat(split.timesFired()).isPositive();
        }
    }

    /** The active broker has confirmed messages alone when it loses the lock, so its backup must not take over. */
    private void splitPartnersAndThenLock(ClusterNode former) {
        cluster.faults().split(Set.of(former), Set.of(other(former)));
        cluster.await().until("the backup knows that it is behind", () -> hasNewEntry("broker-waiting"));
        load.awaitProgress();
        cluster.faults().split(Set.of(former), Set.of(cluster.lock()));
        cluster.await().until("the lock is free", () -> hasNewEntry("lock-freed"));
        cluster.faults().heal();
        assertThat(cluster.active()).isEqualTo(former);
    }

    private ClusterNode other(ClusterNode broker) {
        return cluster.brokers().get(2 - broker.id());
    }

    private void awaitActive(ClusterNode broker) {
        showingJournal(() -> cluster.await().until(broker + " is active", () -> {
            readJournal();
            return active.equals(Set.of(broker.toString()));
        }));
        load.awaitProgress();
    }

    private boolean hasNewEntry(String kind) {
        return readJournal().contains(kind);
    }

    /** Follows which brokers are active, and returns the kinds of the new entries. */
    private List<String> readJournal() {
        List<JournalEntry> entries = cluster.journal().since(nextEntry);
        for (JournalEntry entry : entries) {
            switch (entry.kind()) {
                case "broker-active" -> active.add(entry.node());
                case "kill", "shutdown", "lock-lost", "broker-waiting" -> active.remove(entry.node());
                default -> {}
            }
            assertThat(active).as("the active brokers at %s", entry).hasSizeLessThan(2);
            nextEntry = entry.sequence() + 1;
        }
        return entries.stream().map(JournalEntry::kind).toList();
    }

    private void assertNoLoss() {
        load.awaitProgress();
        load.assertAllConfirmedMessagesArrive();
        readJournal();
        assertThat(cluster.check().isValid()).isTrue();
    }
}
