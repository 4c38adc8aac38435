package io.embeddedcluster.internal.judge.delivery;

import static io.embeddedcluster.internal.judge.operation.Acknowledged.Type.ACCEPT;
import static io.embeddedcluster.internal.judge.operation.Acknowledged.Type.REJECT;
import static io.embeddedcluster.internal.judge.operation.Acknowledged.Type.RELEASE;
import static io.embeddedcluster.internal.judge.operation.Acknowledged.Type.RENEW;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.effect.Guarantee;
import io.embeddedcluster.internal.engine.kafka.SharePartitionState.Range;
import io.embeddedcluster.internal.judge.operation.Call;
import io.embeddedcluster.internal.judge.operation.GroupReset;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The findings and reasons for share groups. Each history begins with the records a and b. */
class ShareCheckTest {
    private static final String NEVER = "BROKEN missing-effect: \"b\" was never shipped: ";
    private static final String X_ACQUIRED = "at 7 ms consumer x acquired offset 1 of orders-0, and ";

    private final Past past = new Past().write("a", "b");

    @AfterEach
    void close() {
        past.close();
    }

    private List<String> findings() {
        return Past.lines(past.findings());
    }

    private List<String> effects() {
        return Past.lines(past.findings(Guarantee.EXACTLY_ONCE));
    }

    @Test
    void correctConsumerHasNoFindings() {
        past.acquire("x", 0, 1, 1)
                .ship("a", "b")
                .acknowledge(past.ok("x"), 0, 1, ACCEPT)
                .shared(2);

        assertThat(findings()).isEmpty();
        assertThat(effects()).isEmpty();
    }

    @Test
    void acceptanceWithoutEffectIsTheCause() {
        past.acquire("x", 0, 1, 1)
                .acknowledge(past.ok("x"), 0, 1, ACCEPT)
                .ship("a")
                .shared(2);

        assertThat(effects())
                .containsExactly(
                        NEVER + X_ACQUIRED + "accepted it at 8 ms; so share group shipping never gets it again");
    }

    @Test
    void unansweredAcceptanceCountsOnlyIfTheRecordIsFinished() {
        past.acquire("x", 0, 1, 1)
                .acknowledge(past.unanswered("x"), 0, 1, ACCEPT)
                .ship("a")
                .shared(0);
        String asked = NEVER + X_ACQUIRED + "asked to accept it at 8 ms, without an answer; ";
        assertThat(effects()).containsExactly(asked + "no consumer has got it since");

        past.shared(2);
        assertThat(effects()).containsExactly(asked + "so share group shipping never gets it again");
    }

    @Test
    void heldRecordNamesItsHolder() {
        past.acquire("x", 0, 1, 1).ship("a").shared(0, new Range(0, 1, 1, false, "x"));

        assertThat(effects())
                .containsExactly(NEVER + X_ACQUIRED + "has not acknowledged it; the consumer still holds it");
    }

    @Test
    void recordWithoutDeliveriesLeftIsArchived() {
        past.acquire("x", 0, 1, 1)
                .ship("a")
                .acknowledge(past.ok("x"), 0, 0, ACCEPT)
                .acknowledge(past.ok("x"), 1, 1, RELEASE);
        past.acquire("x", 1, 1, 2).acknowledge(past.ok("x"), 1, 1, RELEASE).shared(2);

        assertThat(effects())
                .singleElement()
                .asString()
                .contains("(delivery 2), and released it at 16 ms; share group shipping has given it up");
        assertThat(findings())
                .containsExactly(
                        "ALLOWED archived-record: share group shipping has given up offset 1 of orders-0 after delivery 2, because no consumer has accepted or rejected it",
                        "ALLOWED redelivered-records: share group shipping got a record again: " + X_ACQUIRED
                                + "released it at 12 ms; at 15 ms consumer x acquired it again (delivery 2)");
    }

    @Test
    void rejectedRecordIsOnlyAHint() {
        past.acquire("x", 0, 1, 1)
                .acquire("y", 1, 1, 2)
                .acknowledge(past.ok("y"), 1, 1, REJECT)
                .shared(2);

        assertThat(findings()).noneMatch(line -> line.contains("archived-record") || line.contains("rejected-records"));
        assertThat(Past.lines(past.hints()))
                .containsExactly(
                        "ALLOWED rejected-records: consumer y rejected offset 1 of orders-0 at 10 ms, and share group shipping never gets a rejected record again");
    }

    @Test
    void newGroupSkipsOlderRecords() {
        past.shared(2);
        String hint =
                "; a new share group begins at the end of the log, unless it has the group config share.auto.offset.reset=earliest";

        assertThat(findings())
                .containsExactly(
                        "ALLOWED skipped-records: share group shipping never got offsets 0 to 1 of orders-0" + hint);
        assertThat(effects())
                .contains(NEVER
                        + "share group shipping has not got offset 1 of orders-0 since the history began, and never gets it"
                        + hint);
    }

    @Test
    void lateAcknowledgementExplainsADoubledEffectEvenIfTheSecondFetchBeganFirst() {
        Call waiting = past.unanswered("y");
        past.acquire("x", 0, 1, 1).ship("a", "b");
        past.acquire(waiting.answered(past.ok("y").endMicros(), ErrorCode.NONE.code()), 1, 1, 2, 0)
                .ship("b");
        past.acknowledge(past.call("x", ErrorCode.INVALID_RECORD_STATE), 0, 1, ACCEPT);

        assertThat(effects())
                .singleElement()
                .asString()
                .endsWith(": at 9 ms consumer x acquired offset 1 of orders-0, and asked to accept it at 18 ms,"
                        + " but broker-1 answered INVALID_RECORD_STATE; at 15 ms consumer y acquired it again (delivery 2);"
                        + " any message can come again, so the application must recognize it");
    }

    @Test
    void renewalExplainsADoubledEffectOfOneDelivery() {
        past.acquire("x", 0, 1, 1)
                .ship("a", "b")
                .acknowledge(past.ok("x"), 1, 1, RENEW)
                .ship("b");

        assertThat(effects())
                .singleElement()
                .asString()
                .endsWith(X_ACQUIRED + "renewed its lock; poll() returns a renewed record again");
    }

    @Test
    void deliveryOfAnAcceptedRecordIsBrokenUnlessTheGroupWasReset() {
        past.acquire("x", 0, 0, 1)
                .acknowledge(past.ok("x"), 0, 0, ACCEPT)
                .elect(2)
                .acquire("y", 0, 0, 1);
        String story =
                " redelivered-message: message \"offset 0\" went from orders-0 to client y of group shipping, although it had been taken or acknowledged before";
        assertThat(findings()).contains("BROKEN" + story);

        past.add(new GroupReset(past.unanswered("admin"), Past.GROUP));
        assertThat(findings()).contains("ALLOWED" + story).noneMatch(line -> line.startsWith("BROKEN"));
    }

    @Test
    void formerLeaderAndLateAnswerMayDeliverAnAcceptedRecord() {
        Call slow = past.unanswered("z");
        past.elect(2).acquire("x", 0, 0, 2).acknowledge(past.ok("x"), 0, 0, ACCEPT);
        past.acquire(past.ok("y"), 0, 0, 1, 0);
        past.acquire(slow.answered(past.ok("z").endMicros(), ErrorCode.NONE.code()), 0, 0, 1, 1);

        assertThat(findings()).isNotEmpty().allMatch(line -> line.startsWith("ALLOWED redelivered-records"));
    }
}
