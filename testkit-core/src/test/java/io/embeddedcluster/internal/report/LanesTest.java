package io.embeddedcluster.internal.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.history.Operation;
import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.journal.FaultStep;
import io.embeddedcluster.internal.report.PageFacts.Lane;
import java.util.List;
import org.junit.jupiter.api.Test;

class LanesTest {

    private final StagedCluster cluster = new StagedCluster();

    /** {@return the run, which ends after 100 ms} */
    private PageFacts run() {
        cluster.endAt(100);
        return new PageFactsReader(cluster).read("", "", 0);
    }

    private static List<String> told(List<Span> spans) {
        return spans.stream()
                .map(span -> span.beginMicros() / 1_000 + ".." + span.endMicros() / 1_000 + " " + span.kind() + " "
                        + span.label() + (span.kind() == Span.Kind.MEMBER ? " " + span.subject() : ""))
                .map(String::strip)
                .toList();
    }

    private static List<String> toldLanes(List<Lane> lanes) {
        return lanes.stream()
                .flatMap(lane -> told(lane.spans()).stream().map(span -> lane.name() + " " + span))
                .toList();
    }

    private void assign(long millis, String client, String detail) {
        cluster.operations.add(
                new Operation(client, "broker-1", "assign", "g", detail, Outcome.OK, millis * 1_000, millis * 1_000));
    }

    private void share(long millis, String client, String function, String detail) {
        cluster.operations.add(new Operation(
                client,
                "broker-1",
                function,
                "orders-0",
                "group=g member=" + client + " " + detail,
                Outcome.OK,
                millis * 1_000,
                millis * 1_000));
    }

    @Test
    void lockLastsUntilItsAcknowledgementItsTimeoutOrTheNextLeader() {
        share(10, "x", "acquire", "offsets=0..3 delivery=1");
        share(15, "x", "acknowledge", "offsets=0..3 type=renew");
        share(20, "x", "acknowledge", "offsets=1..1 type=accept");
        cluster.at(
                29,
                "broker-1",
                "records-released",
                "group=g topicPartition=orders-0 member=x offsets=2..3 reason=lock-timeout");
        cluster.at(40, "broker-1", "leader-elected", "topicPartition=orders-0 leader=2");
        share(50, "y", "acquire", "offsets=2..3 delivery=2");

        assertThat(run().groups().get(0).spans())
                .extracting(span -> span.beginMicros() / 1_000 + ".." + span.endMicros() / 1_000 + " " + span.label()
                        + " " + span.detail())
                .containsExactly(
                        "10..20 x offsets=1..1 delivery=1",
                        "10..30 x offsets=2..3 delivery=1",
                        "10..40 x offsets=0..0 delivery=1",
                        "50..100 y offsets=2..3 delivery=2");
    }

    @Test
    void killEndsAllRolesAndLeadershipsButPauseDoesNot() {
        cluster.at(0, "broker-1", "start", "");
        cluster.at(1, "broker-1", "controller-elected", "node=1");
        cluster.at(2, "broker-1", "leader-began", "topicPartition=orders-0 leaderEpoch=0");
        cluster.at(3, "broker-1", "leader-began", "topicPartition=orders-1 leaderEpoch=0");
        cluster.at(4, "broker-1", "leader-began", "topicPartition=__consumer_offsets-0 leaderEpoch=0");
        cluster.at(5, "broker-1", "leader-ended", "topicPartition=orders-1 leaderEpoch=0");
        cluster.at(10, "broker-1", "pause", "");
        cluster.at(20, "broker-1", "resume", "");
        cluster.at(30, "broker-1", "kill", "");
        cluster.at(40, "broker-1", "start", "");
        cluster.at(50, "broker-1", "power-loss", "");

        assertThat(toldLanes(run().nodes()))
                .containsExactly(
                        "broker-1 1..30 LEADS controller",
                        "broker-1 2..30 PARTITION orders-0",
                        "broker-1 3..5 PARTITION orders-1",
                        "broker-1 10..20 PAUSED paused",
                        "broker-1 30..40 DOWN killed",
                        "broker-1 50..100 DOWN without power");
        assertThat(told(run().faults()))
                .containsExactly(
                        "10..20 FAULT broker-1 paused",
                        "30..40 FAULT broker-1 killed",
                        "50..100 FAULT broker-1 without power");
    }

    @Test
    void quorumHasOneLeaderAtATime() {
        cluster.at(0, "quorum-1", "start", "");
        cluster.at(0, "quorum-2", "start", "");
        cluster.at(1, "quorum-1", "raft-leader-elected", "term=1 leader=1");
        cluster.at(2, "quorum-1", "quorum-serving", "mode=leader leader=1 term=1");
        cluster.at(3, "quorum-2", "quorum-serving", "mode=follower leader=1 term=1");
        cluster.at(10, "quorum-2", "quorum-not-serving", "reason=no leader");
        cluster.at(20, "quorum-2", "raft-leader-elected", "term=2 leader=2");

        assertThat(toldLanes(run().nodes()))
                .containsExactly(
                        "quorum-1 1..20 LEADS leader",
                        "quorum-2 3..10 FOLLOWS follower",
                        "quorum-2 20..100 LEADS leader");
    }

    @Test
    void faultLastsUntilItIsHealedOrTheRunEnds() {
        cluster.at(0, new FaultStep.Begin("faults.schedule(7L)", FaultStep.Effect.PLAN));
        cluster.at(1, new FaultStep.Begin("lag", FaultStep.Effect.STEADY));
        cluster.at(2, new FaultStep.Begin("lag", FaultStep.Effect.STEADY));
        cluster.at(3, new FaultStep.End("lag", 9));
        cluster.at(4, "cluster", "reset", "connections=2");

        assertThat(told(run().faults()))
                .containsExactly(
                        "0..100 PLAN faults.schedule(7L)", "1..3 FAULT lag", "2..100 FAULT lag", "4..4 FAULT reset");
    }

    @Test
    void clientOwnsAPartitionUntilItGetsOthersOrIsExpelled() {
        assign(1, "a", "generation=1 partitions=orders-0,orders-1");
        assign(10, "a", "generation=2 partitions=orders-0");
        assign(12, "b", "generation=2 partitions=orders-1");
        cluster.at(12, "broker-1", "group-rebalanced", "group=g generation=2 members=[a, b]");
        cluster.at(20, "broker-1", "member-expelled", "group=g client=b reason=its session has ended");

        assertThat(toldLanes(run().groups()))
                .containsExactly(
                        "g 1..100 MEMBER a orders-0", "g 1..10 MEMBER a orders-1", "g 12..20 MEMBER b orders-1");
    }

    @Test
    void membersWithTheSameNameKeepTheirPartitions() {
        assign(1, "a", "generation=1 partitions=orders-0");
        assign(2, "a", "generation=1 partitions=orders-1");

        assertThat(toldLanes(run().groups()))
                .containsExactly("g 1..100 MEMBER a orders-0", "g 2..100 MEMBER a orders-1");
    }

    @Test
    void groupWithoutAHistoryShowsItsMembers() {
        cluster.at(1, "broker-1", "group-rebalanced", "group=g generation=1 members=[a, b] committed={}");
        cluster.at(5, "broker-1", "group-rebalanced", "group=g generation=2 members=[b] committed={}");
        cluster.at(9, "broker-1", "member-left", "group=g client=b");

        assertThat(toldLanes(run().groups())).containsExactly("g 1..5 MEMBER a", "g 1..9 MEMBER b");
    }
}
