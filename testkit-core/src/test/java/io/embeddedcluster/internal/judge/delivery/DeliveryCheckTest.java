package io.embeddedcluster.internal.judge.delivery;

import static io.embeddedcluster.internal.judge.delivery.Past.ORDERS;
import static io.embeddedcluster.internal.judge.delivery.Past.batch;
import static io.embeddedcluster.internal.judge.delivery.Past.idempotent;
import static io.embeddedcluster.internal.judge.delivery.Past.member;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.journal.FaultStep;
import io.embeddedcluster.internal.journal.RecordedEntry;
import io.embeddedcluster.internal.judge.operation.AbortedStart;
import io.embeddedcluster.internal.judge.operation.Assigned;
import io.embeddedcluster.internal.judge.operation.Call;
import io.embeddedcluster.internal.judge.operation.Fetched;
import io.embeddedcluster.internal.judge.operation.Heartbeat;
import io.embeddedcluster.internal.judge.operation.Joined;
import io.embeddedcluster.internal.judge.operation.Member;
import io.embeddedcluster.internal.judge.operation.OffsetRead;
import io.embeddedcluster.internal.judge.operation.PartitionId;
import io.embeddedcluster.internal.judge.operation.ProducerEpoch;
import io.embeddedcluster.internal.judge.operation.TransactionEnded;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.record.RecordBatchBuilder;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** For each finding: the smallest history that shows it, and a near miss. */
class DeliveryCheckTest {

    private static Past past() {
        return new Past();
    }

    private static void shows(Past past, String beginning, String... parts) {
        assertThat(Past.lines(past.findings()))
                .singleElement()
                .asString()
                .startsWith(beginning)
                .containsSubsequence(
                        Stream.concat(Stream.of(beginning), Stream.of(parts)).toList());
    }

    private static void showsNothing(Past past) {
        assertThat(past.findings()).isEmpty();
    }

    private static Past writtenWith(int acks) {
        Past past = past();
        return past.append(acks == 0 ? past.unanswered("shop") : past.ok("shop"), acks, batch("a coat"));
    }

    @Test
    void lostWrite() {
        shows(
                writtenWith(-1).elect(0),
                "BROKEN lost-write",
                "producer shop sent \"a coat\" to orders-0",
                "broker-1 acknowledged it at 3 ms");
        shows(writtenWith(-1).elect(0).write("a hat"), "BROKEN lost-write");
        shows(writtenWith(-1).electUncleanly(0), "ALLOWED lost-write", "unclean election (leader epoch 1)");
        shows(past().electUncleanly(0).write("a coat").elect(0), "BROKEN lost-write");
        shows(writtenWith(1).elect(0), "ALLOWED lost-write", "acks=1");
        shows(writtenWith(0).elect(0), "ALLOWED lost-write", "acks=0");
        showsNothing(writtenWith(-1).elect(1));
        showsNothing(writtenWith(-1).deleteBefore(1));
    }

    @Test
    void abandonedWrite() {
        shows(
                past().refuse(batch("a coat")),
                "ALLOWED abandoned-write",
                "answered NOT_LEADER_OR_FOLLOWER",
                "has not sent it again");
        shows(past().refuse(batch("a coat")).refuse(batch("a coat")), "ALLOWED abandoned-write", "after 2 attempts");
        showsNothing(past().refuse(batch("a coat")).write("a coat"));
    }

    @Test
    void aClientThatDiesBeforeItsAnswerWasPromisedNothing() {
        Past kept = past();
        showsNothing(kept.append(kept.unanswered("shop"), -1, batch("a coat")));
        Past lost = past();
        shows(
                lost.append(lost.unanswered("shop"), -1, batch("a coat")).elect(0),
                "ALLOWED abandoned-write",
                "no answer");
    }

    @Test
    void duplicateBatch() {
        shows(
                past().write("a coat").reconnect().write("a coat"),
                "ALLOWED duplicate-batch",
                "offsets 0 and 1",
                "enable.idempotence=false");
        shows(
                past().write(idempotent("a coat", 0)).reconnect().write(idempotent("a coat", 0)),
                "BROKEN duplicate-batch");
        showsNothing(past().write("a coat", "a coat"));
        showsNothing(past().write(idempotent("a coat", 0)).reconnect().write(idempotent("a coat", 1)));
    }

    @Test
    void reorderedWrite() {
        shows(
                past().refuse(batch("1")).write("2", "1"),
                "ALLOWED reordered-write",
                "sent \"1\" to orders-0 before \"2\"");
        shows(past().write(idempotent("2", 1)).write(idempotent("1", 0)), "BROKEN reordered-write");
        showsNothing(past().refuse(batch("1")).refuse(batch("2")).write("1", "2"));
        showsNothing(past().refuse(idempotent("2", 1)).write(idempotent("1", 0)).write(idempotent("2", 1)));
        showsNothing(past().write(idempotent("1", Integer.MAX_VALUE)).write(idempotent("2", 0)));
    }

    private static Past inTransaction() {
        return past().write(idempotent("a bill", 0).transactional());
    }

    @Test
    void tornTransaction() {
        shows(
                inTransaction().endTransaction(true).marker(false),
                "BROKEN torn-transaction",
                "committed, but the log has it as aborted");
        shows(
                inTransaction().endTransaction(false).marker(true),
                "BROKEN torn-transaction",
                "aborted, but the log has it as committed");
        shows(
                inTransaction().endTransaction(true).electCoordinatorUncleanly().marker(false),
                "ALLOWED torn-transaction");
        showsNothing(inTransaction().endTransaction(true).marker(true));
        showsNothing(inTransaction().endTransaction(true));
        Past timedOut = inTransaction();
        showsNothing(timedOut.add(new TransactionEnded(timedOut.unanswered("shop"), "billing", Past.PRODUCER, true))
                .marker(false));
    }

    @Test
    void uncommittedRead() {
        Past unanswered = past();
        unanswered
                .append(unanswered.unanswered("shop"), -1, batch("a coat"))
                .fetch("a", 0, 1)
                .elect(0)
                .write("a coat");
        shows(unanswered, "BROKEN uncommitted-read", "consumer a got offset 0 of orders-0 from broker-1");
        assertThat(Past.lines(past().write("a coat")
                        .fetch("a", 0, 1)
                        .electUncleanly(0)
                        .findings()))
                .anyMatch(line -> line.startsWith("ALLOWED uncommitted-read"))
                .noneMatch(line -> line.startsWith("BROKEN"));
        showsNothing(past().write("a coat").fetch("a", 0, 1).elect(1));
        showsNothing(past().write("a coat").fetch("a", 0, 1).deleteBefore(1));
    }

    @Test
    void abortedRead() {
        shows(inTransaction().marker(false).fetchCommitted(0, 2), "BROKEN aborted-read", "is aborted");
        shows(inTransaction().fetchCommitted(0, 1), "BROKEN aborted-read", "still open");
        shows(inTransaction().marker(false).fetch("a", 0, 2), "ALLOWED aborted-read", "read_uncommitted");
        showsNothing(inTransaction().marker(false).fetchCommitted(0, 2, new AbortedStart(Past.PRODUCER.id(), 0)));
        showsNothing(inTransaction().marker(true).fetchCommitted(0, 2));
        showsNothing(inTransaction().marker(false).write("a coat").fetchCommitted(2, 3));
    }

    private static Past askedForTheFirstAndGotTheSecond() {
        Past past = past().write("1", "2");
        return past.add(new Fetched(past.ok("a"), ORDERS, false, 0, 1, 2, 0, List.of()));
    }

    @Test
    void recordsThatABrokerSkips() {
        shows(askedForTheFirstAndGotTheSecond(), "BROKEN skipped-records", "had asked for offset 0");
        showsNothing(askedForTheFirstAndGotTheSecond().deleteBefore(1));
    }

    @Test
    void recordsThatAGroupSkips() {
        shows(
                past().write("1").takeOver("a", 1, -1).fetch("a", 1, 1),
                "ALLOWED skipped-records",
                "never got offset 0",
                "auto.offset.reset=latest");
        shows(
                past().write("1", "2", "3")
                        .takeOver("a", 1, -1)
                        .fetch("a", 0, 1)
                        .fetch("a", 2, 3),
                "ALLOWED skipped-records",
                "never got offset 1",
                "later offset");
        showsNothing(past().write("1").takeOver("a", 1, -1).fetch("a", 0, 1));
        showsNothing(past().write("1").takeOver("a", 1, 1).fetch("a", 1, 1));
        showsNothing(past().takeOver("a", 1, -1).fetch("a", 0, 0).write("1"));
    }

    @Test
    void lostCommit() {
        shows(
                past().commit("a", 1).commit("a", 2).readOffset("b", 1),
                "BROKEN lost-commit",
                "committed offset 1",
                "a had committed offset 2");
        shows(
                past().commit("a", 1)
                        .atCoordinator("broker-2", 1)
                        .commit("a", 2)
                        .atCoordinator("broker-1", 0)
                        .readOffset("b", 1),
                "ALLOWED lost-commit");
        shows(
                past().commit("a", 1)
                        .commit("a", 2)
                        .atCoordinator("broker-2", 1)
                        .readOffset("b", 1),
                "BROKEN lost-commit");
        shows(
                past().commit("a", 1).commit("a", 2).electCoordinatorUncleanly().readOffset("b", 1),
                "ALLOWED lost-commit");
        showsNothing(past().commit("a", 1).commit("a", 2).readOffset("b", 2));
        showsNothing(past().commit("a", 1).commit("a", 2).readOffset("b", OffsetRead.NONE));
        Past late = past();
        showsNothing(late.commit(late.unanswered("a"), 1, ProducerEpoch.NONE)
                .commit("a", 2)
                .readOffset("b", 1));
    }

    private static Past withOffsetInTransaction(Past past) {
        return past.commit(past.ok("shop"), 5, Past.PRODUCER);
    }

    @Test
    void abortedCommit() {
        shows(
                withOffsetInTransaction(past().readOffset("a", 0))
                        .endTransaction(false)
                        .readOffset("a", 5),
                "BROKEN aborted-commit");
        showsNothing(withOffsetInTransaction(past().readOffset("a", 0))
                .endTransaction(true)
                .readOffset("a", 5));
        showsNothing(withOffsetInTransaction(past().readOffset("a", 0))
                .endTransaction(false)
                .readOffset("a", 0));
        showsNothing(
                withOffsetInTransaction(past()).endTransaction(false).readOffset("a", 5)); // from before the history
    }

    /** Member a has lost the partition to member b. */
    private static Past rebalanced() {
        return past().assign("a", 1, ORDERS).assign("b", 2, ORDERS);
    }

    @Test
    void unfencedCommit() {
        Past accepted = rebalanced();
        shows(
                accepted.commitIn(1, accepted.ok("a")),
                "BROKEN unfenced-commit",
                "from a",
                "generation 1",
                "b had got the partition in generation 2");
        shows(accepted.electCoordinatorUncleanly(), "ALLOWED unfenced-commit");
        Past refused = rebalanced();
        showsNothing(refused.commitIn(1, refused.call("a", ErrorCode.ILLEGAL_GENERATION)));
        Past rejoined = rebalanced();
        showsNothing(rejoined.commitIn(2, rejoined.ok("a")));
        Past early = past().assign("a", 1, ORDERS);
        showsNothing(early.commitIn(1, early.ok("a")).assign("b", 2, ORDERS));
        Past neverOwner = rebalanced(); // with the consumer protocol, a member's epoch may be behind
        showsNothing(neverOwner.commitIn(1, neverOwner.ok("c")));
    }

    @Test
    void commitThatGoesBack() {
        shows(past().commit("a", 2).commit("b", 1), "ALLOWED commit-went-back", "b committed offset 1");
        showsNothing(past().commit("a", 2).commit("b", 2));
    }

    @Test
    void twoOwnersInAClassicGroup() {
        shows(
                past().assign("a", 1, ORDERS).assign("b", 1, ORDERS),
                "ALLOWED two-owners",
                "to a and to b in generation 1");
        showsNothing(past().assign("a", 1, ORDERS).assign("b", 2, ORDERS));
    }

    private static Past give(Past past, String client) {
        return past.add(new Assigned(past.ok(client), member(client), 1, false, List.of(ORDERS)));
    }

    private static Past heartbeatOfA(Past past, ErrorCode error, PartitionId... owned) {
        return past.add(new Heartbeat(past.call("a", error), member("a"), true, List.of(owned)));
    }

    private static Past ownedByA() {
        return heartbeatOfA(give(past(), "a"), ErrorCode.NONE, ORDERS);
    }

    @Test
    void twoOwnersWithTheConsumerProtocol() {
        shows(
                heartbeatOfA(give(ownedByA(), "b"), ErrorCode.NONE),
                "BROKEN two-owners",
                "gave orders-0 to b",
                "a had not released it");
        showsNothing(heartbeatOfA(give(heartbeatOfA(ownedByA(), ErrorCode.NONE), "b"), ErrorCode.NONE));
        showsNothing(heartbeatOfA(give(ownedByA(), "b"), ErrorCode.UNKNOWN_MEMBER_ID, ORDERS));
        showsNothing(heartbeatOfA(give(ownedByA().at("broker-2"), "b").at("broker-1"), ErrorCode.NONE, ORDERS));
        Past rejoined = give(ownedByA(), "b");
        showsNothing(heartbeatOfA(rejoined.add(new Joined(rejoined.ok("a"), member("a"))), ErrorCode.NONE));
    }

    private static Past fetchedByA() {
        return past().write("1", "2").takeOver("a", 1, -1).fetch("a", 0, 2);
    }

    @Test
    void redeliveredRecords() {
        shows(
                fetchedByA().leave("a").takeOver("b", 2, -1).fetch("b", 0, 2),
                "ALLOWED redelivered-records",
                "offsets 0 to 1 of orders-0 twice",
                "(too slow)");
        showsNothing(fetchedByA().commit("a", 2).takeOver("b", 2, 2).fetch("b", 2, 2));
        showsNothing(fetchedByA().fetch("of another group", 0, 2));
    }

    @Test
    void aFetchThatWaitsThroughARebalanceDoesNotHideARedelivery() {
        Past past = fetchedByA();
        Call waiting = past.unanswered("a");
        past.leave("a").takeOver("a", 2, -1);
        Call answered = waiting.answered(past.unanswered("a").beginMicros(), ErrorCode.NONE.code());

        shows(
                past.write("a scarf").fetch(answered, 2, 3).fetch("a", 0, 3),
                "ALLOWED redelivered-records",
                "offsets 0 to 1 of orders-0 twice");
    }

    @Test
    void aHandoverAfterACommitIsNoFinding() {
        Past past = fetchedByA().commit("a", 2).leave("a").takeOver("b", 2, 2);
        showsNothing(past);
        assertThat(Past.lines(past.hints()))
                .singleElement()
                .asString()
                .contains("left-after-commit", "a committed offset 2", "does not show")
                .doesNotContain("lost");
        assertThat(past.ship("1").hints()).isEmpty();
        assertThat(fetchedByA().commit("a", 1).leave("a").takeOver("b", 2, 1).hints())
                .isEmpty();
    }

    @Test
    void aReplayIsNotBlamedOnAMissingCommit() {
        shows(
                fetchedByA().commit("a", 2).leave("a").takeOver("b", 2, 2).fetch("b", 0, 2),
                "ALLOWED redelivered-records",
                "although the committed offset was 2");
        assertThat(Past.lines(fetchedByA()
                        .commit("a", 2)
                        .leave("a")
                        .commit("admin", 0)
                        .takeOver("b", 2, 0)
                        .fetch("b", 0, 2)
                        .findings()))
                .anyMatch(line -> line.contains("a committed offset 2") && line.contains("the group had offset 0"))
                .noneMatch(line -> line.contains("before it had committed"));
    }

    @Test
    void recordsThatTheGroupGetsLaterAreNotSkipped() {
        showsNothing(
                past().write("1", "2").takeOver("a", 1, -1).fetch("a", 1, 2).fetch("a", 0, 1));
        shows(
                past().write("1", "2", "3", "4")
                        .takeOver("a", 1, -1)
                        .fetch("a", 3, 4)
                        .fetch("a", 0, 2),
                "ALLOWED skipped-records",
                "never got offset 2 of");
    }

    @Test
    void aMarkerThatComesTwiceIsNoRedeliveredRecord() {
        showsNothing(inTransaction()
                .marker(true)
                .takeOver("a", 1, -1)
                .fetch("a", 0, 2)
                .commit("a", 1)
                .takeOver("b", 2, 1)
                .fetch("b", 1, 2));
    }

    @Test
    void aClientIdOfTwoGroupsBlamesNeither() {
        Past past = fetchedByA().commit("a", 2).takeOver("same", 2, 2);
        showsNothing(past.add(new Assigned(past.ok("same"), new Member("audit", "x", false), 1, true, List.of(ORDERS)))
                .fetch("same", 0, 2));
    }

    private static RecordBatchBuilder later(String value) {
        return new RecordBatchBuilder().add(7, null, value);
    }

    @Test
    void anApplicationThatSendsAgainHasAbandonedNothing() {
        showsNothing(past().refuse(batch("a coat")).write(later("a coat")));
        shows(
                past().refuse(batch("a coat").add(0, null, "a hat")).write(later("a coat")),
                "ALLOWED abandoned-write",
                "\"a hat\"",
                "has not sent it again");
        String large = "x".repeat(2_000);
        shows(past().refuse(batch(large)).write(later(large)), "ALLOWED abandoned-write", "does not show whether");
    }

    @Test
    void anApplicationThatSendsAgainCanWriteADuplicate() {
        Past past = past();
        shows(
                past.append(past.unanswered("shop"), -1, batch("a coat")).write(later("a coat")),
                "ALLOWED duplicate-batch",
                "\"a coat\" twice",
                "no answer",
                "as a new record");
    }

    @Test
    void repeatedRecord() {
        Past past = past().write("a bill");
        shows(
                past.append(past.ok("zombie"), -1, batch("a bill")),
                "ALLOWED repeated-record",
                "shop",
                "zombie",
                "transactional.id");
        Past other = past().write("a bill");
        showsNothing(other.append(other.ok("zombie"), -1, batch("another bill")));
    }

    @Test
    void repeatedRebalance() {
        shows(
                past().assign("a", 1)
                        .assign("old", 1)
                        .leave("old")
                        .assign("a", 2)
                        .assign("a", 3)
                        .assign("new", 3),
                "ALLOWED repeated-rebalance",
                "old left",
                "new joined");
        showsNothing(past().assign("a", 1)
                .assign("old", 1)
                .leave("old")
                .assign("a", 2)
                .assign("new", 2));
    }

    private static JournalEntry byTest(long millis, String node, String kind, String detail) {
        return new RecordedEntry(millis, millis, node, kind, detail, true);
    }

    private static JournalEntry fault(long millis, String description, FaultStep.Effect effect) {
        return new RecordedEntry(millis, millis, "cluster", new FaultStep.Begin(description, effect));
    }

    private static JournalEntry election(long millis, String partition, int epoch) {
        return new RecordedEntry(
                millis,
                millis,
                "broker-2",
                "leader-elected",
                "topicPartition=" + partition + " leader=2 leaderEpoch=" + epoch + " isr=[2]",
                false);
    }

    @Test
    void aFindingComesOnlyWithTheEventsThatConcernIt() {
        JournalEntry cut = fault(1, "cut on [broker-1->broker-2]", FaultStep.Effect.STEADY);
        JournalEntry kill = byTest(10, "broker-1", "kill", "");
        JournalEntry election = election(12, "orders-0", 1);

        Finding loss = writtenWith(1)
                .elect(0)
                .findings(
                        fault(-2, "latency on [client->broker-1]", FaultStep.Effect.STEADY),
                        new RecordedEntry(-1, -1, "cluster", new FaultStep.End("latency on [client->broker-1]", 3)),
                        cut,
                        fault(4, "clock of broker-1 jumps by 1 s", FaultStep.Effect.UNSEEN),
                        fault(5, "drop of FETCH at [broker-1]", FaultStep.Effect.FIRINGS),
                        byTest(6, "broker-3", "kill", ""),
                        kill,
                        election(11, "orders-01", 1),
                        election,
                        byTest(13, "broker-1", "start", ""),
                        election(14, "orders-0", 2))
                .get(0);

        assertThat(loss.causes()).containsExactly(cut, kill, election);
        assertThat(loss.endMicros()).isEqualTo(12_000);
    }

    @Test
    void anAbortedReadComesWithItsAbort() {
        JournalEntry abort = new RecordedEntry(
                2, 20, "broker-2", "transaction-aborted", "producerId=7 transactionalId=billing", false);
        JournalEntry ofAnother = new RecordedEntry(
                1, 4, "broker-2", "transaction-aborted", "producerId=70 transactionalId=other", false);

        assertThat(inTransaction()
                        .marker(false)
                        .fetch("a", 0, 2)
                        .findings(ofAnother, abort)
                        .get(0)
                        .causes())
                .containsExactly(abort);
    }

    @Test
    void aFindingHasAtMostTenCauses() {
        JournalEntry[] journal = Stream.concat(
                        IntStream.range(0, 50)
                                .mapToObj(i -> fault(i, "cut on [broker-1->broker-2]", FaultStep.Effect.STEADY)),
                        Stream.of(election(50, "orders-0", 1)))
                .toArray(JournalEntry[]::new);

        assertThat(writtenWith(1).elect(0).findings(journal).get(0).causes())
                .extracting(JournalEntry::sequence)
                .hasSize(10)
                .endsWith(49L, 50L);
    }

    @Test
    void allowedFindingsDoNotDisplaceABrokenPromise() {
        Past past = past();
        IntStream.range(0, 150).forEach(i -> past.append(past.ok("shop"), 1, batch("order " + i)));

        List<Finding> findings = past.write("the last").elect(0).findings();

        assertThat(findings).hasSize(101).first().extracting(Finding::status).isEqualTo(Finding.Status.BROKEN);
    }
}
