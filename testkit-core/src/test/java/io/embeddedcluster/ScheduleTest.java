package io.embeddedcluster;

import static io.embeddedcluster.fault.Event.controllerElected;
import static io.embeddedcluster.fault.Event.leaderElected;
import static io.embeddedcluster.fault.FaultKind.KILL_QUORUM_LEADER;
import static io.embeddedcluster.fault.FaultKind.SHUTDOWN;
import static io.embeddedcluster.fault.FaultKind.SPLIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Event;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.fault.FaultSchedule;
import io.embeddedcluster.fault.FaultTarget;
import io.embeddedcluster.fault.kafka.Faults;
import io.embeddedcluster.history.JournalEntry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Faults that the cluster injects by itself, after an event or one after another. */
@Timeout(120)
class ScheduleTest {

    private static Cluster cluster() {
        return Cluster.builder()
                .brokers(3)
                .quorum(3)
                .zones(3)
                .topic(TopicSpec.of("orders", 3, 3).withConfig("min.insync.replicas", "2"))
                .start();
    }

    @Test
    void aNewLeaderIsCutOffAsSoonAsItIsElected() {
        try (Cluster cluster = cluster()) {
            List<FaultTarget> elected = new CopyOnWriteArrayList<>();
            Broker first = cluster.leaderOf("orders", 0);
            Fault reaction = cluster.faults().when(leaderElected("orders", 0)).then(f -> {
                elected.add(f.newLeader());
                f.isolate(f.newLeader());
            });
            assertThat(reaction.timesFired()).isZero();

            first.kill();
            await().until(() -> !elected.isEmpty());
            Broker second = (Broker) elected.get(0);
            assertThat(second).isNotEqualTo(first);
            cluster.await().leaderOf("orders", 0).isNot(second);

            assertThat(elected).hasSize(1);
            assertThat(reaction.timesFired()).isOne();
            cluster.faults().heal();
            first.start();
            cluster.await().topic("orders").isFullyInSync();
        }
    }

    @Test
    void aReactionThatFailsFailsTheTest() {
        Cluster cluster = cluster();
        IllegalStateException cause = new IllegalStateException("no idea");
        cluster.faults().when(controllerElected()).thenEachTime(f -> {
            throw cause;
        });
        Broker controller = cluster.controller();
        controller.kill();
        await().until(() -> cluster.journal().entries().stream()
                .anyMatch(entry -> entry.kind().equals("defect")));

        assertThatThrownBy(cluster::close)
                .hasMessageContaining("what the test does each time when")
                .hasRootCause(cause);
    }

    @Test
    void onlyElectionsHaveAWinner() {
        try (Cluster cluster = cluster()) {
            List<Throwable> refusals = new CopyOnWriteArrayList<>();
            cluster.faults().when(Event.ofKind("topic-created")).then(f -> {
                try {
                    f.newLeader();
                } catch (IllegalStateException e) {
                    refusals.add(e);
                }
            });
            cluster.createTopic(TopicSpec.of("more", 1, 1));
            await().until(() -> !refusals.isEmpty());
            assertThat(refusals.get(0)).hasMessageContaining("nobody was elected");
        }
    }

    @Test
    void everyKindOfFaultPassesAndNothingIsLost() {
        try (Cluster cluster = cluster()) {
            for (FaultKind kind : FaultKind.values()) {
                try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                        cluster.clientProperties(), new StringSerializer(), new StringSerializer())) {
                    Fault storm = cluster.faults()
                            .schedule(7)
                            .with(kind)
                            .every(Duration.ofMillis(50))
                            .start();
                    while (storm.timesFired() < 2) {
                        producer.send(new ProducerRecord<>("orders", "a"));
                        producer.flush();
                    }
                    storm.close();
                    assertThat(cluster.faults().active()).as(kind.name()).isEmpty();
                    assertThat(cluster.brokers()).allMatch(ClusterNode::isRunning);
                }
            }
            cluster.check();
        }
    }

    @Test
    void aScheduleRunsForItsTimeAndIsTheCodeThatMakesItAgain() {
        try (Cluster cluster = cluster()) {
            FaultSchedule schedule = cluster.faults()
                    .schedule(42)
                    .killLeaders()
                    .splits()
                    .every(Duration.ofMillis(100))
                    .during(Duration.ofSeconds(1));
            assertThat(schedule)
                    .hasToString("faults.schedule(42L).with(KILL_LEADER, SPLIT)"
                            + ".every(Duration.ofMillis(100)).during(Duration.ofMillis(1000))");

            schedule.run();

            assertThat(cluster.faults().active()).isEmpty();
            assertThat(cluster.journal().entries())
                    .anyMatch(entry ->
                            entry.kind().equals("heal") && entry.detail().startsWith(schedule.toString() + " fired="));
            Faults faults = cluster.faults();
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> faults.schedule(1).every(Duration.ZERO))
                    .withMessage("every: PT0S (expected: more than nothing)");
        }
    }

    @Test
    void aScheduleInOrderEndsByItself() {
        try (Cluster cluster = Cluster.builder().brokers(2).topic("orders", 1).start()) {
            FaultSchedule schedule = cluster.faults()
                    .schedule(42)
                    .inOrder(SPLIT, KILL_QUORUM_LEADER, SHUTDOWN, SPLIT) // the only quorum node is never killed
                    .every(Duration.ofMillis(20))
                    .during(Duration.ofMinutes(1));
            assertThat(schedule)
                    .hasToString("faults.schedule(42L).inOrder(SPLIT, KILL_QUORUM_LEADER, SHUTDOWN, SPLIT)"
                            + ".every(Duration.ofMillis(20)).during(Duration.ofMillis(60000))");

            Fault running = schedule.start();
            await().until(() -> !running.isActive());

            assertThat(running.timesFired()).isEqualTo(3);
            assertThat(cluster.journal().entries())
                    .filteredOn(entry -> entry.isByTest() && !entry.detail().contains("schedule"))
                    .extracting(JournalEntry::kind)
                    .filteredOn(kind -> kind.equals("fault") || kind.equals("shutdown"))
                    .containsExactly("fault", "shutdown", "fault");
        }
    }

    @Test
    void aFaultHasTheSameTargetIfOtherFaultsAreLeftOut() {
        try (Cluster cluster = Cluster.builder().brokers(3).start()) {
            FaultSchedule schedule = cluster.faults()
                    .schedule(42)
                    .with(FaultKind.REFUSE, FaultKind.WRONG_CLOCK, FaultKind.SLOW_DISK)
                    .every(Duration.ofMillis(5));
            List<String> all = faultsOf(cluster, schedule);
            assertThat(all.get(1)).isNotEqualTo(all.get(0));

            assertThat(faultsOf(cluster, schedule.only(4, 2))).containsExactly(all.get(1), all.get(3));
            assertThat(faultsOf(cluster, schedule.only())).isEmpty();
            assertThat(schedule.only(4, 2).toString()).contains("SLOW_DISK).only(2, 4).every(");
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> schedule.only(3, 0))
                    .withMessage("only: 0 (expected: numbers from 1)");
        }
    }

    /** {@return the descriptions of the faults that a schedule injects until it has counted six} */
    private static List<String> faultsOf(Cluster cluster, FaultSchedule schedule) {
        long from = cluster.journal().last(1).get(0).sequence() + 1;
        try (Fault running = schedule.start()) {
            await().until(() -> running.timesFired() >= 6);
        }
        return cluster.journal().since(from).stream()
                .filter(entry -> entry.kind().equals("fault") && !entry.detail().contains("schedule"))
                .map(JournalEntry::detail)
                .toList();
    }

    @Test
    void aScheduleInOrderOfNothingIsOverAtOnce() {
        try (Cluster cluster = Cluster.builder().start()) {
            cluster.faults()
                    .schedule(1)
                    .inOrder()
                    .during(Duration.ofMinutes(10))
                    .run();
        }
    }

    @Test
    void aClusterIsClosedInTheMiddleOfASchedule() {
        Cluster cluster = cluster();
        Fault storm = cluster.faults().schedule(1).every(Duration.ofMillis(1)).start();
        await().until(() -> storm.timesFired() > 0);
        cluster.close();
    }
}
