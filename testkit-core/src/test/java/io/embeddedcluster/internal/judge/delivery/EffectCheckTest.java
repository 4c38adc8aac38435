package io.embeddedcluster.internal.judge.delivery;

import static io.embeddedcluster.internal.effect.Guarantee.AT_LEAST_ONCE;
import static io.embeddedcluster.internal.effect.Guarantee.EXACTLY_ONCE;
import static io.embeddedcluster.internal.effect.Guarantee.IN_ORDER_PER_KEY;
import static io.embeddedcluster.internal.judge.delivery.Past.batch;
import static io.embeddedcluster.internal.judge.delivery.Past.idempotent;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.internal.effect.Guarantee;
import io.embeddedcluster.internal.effect.NothingComparedException;
import io.embeddedcluster.internal.judge.operation.Assigned;
import io.embeddedcluster.internal.judge.operation.Committed;
import io.embeddedcluster.internal.judge.operation.Member;
import io.embeddedcluster.internal.judge.operation.PartitionId;
import io.embeddedcluster.internal.judge.operation.Produced;
import io.embeddedcluster.internal.judge.operation.ProducerEpoch;
import io.embeddedcluster.internal.judge.operation.SentBatch;
import io.embeddedcluster.internal.kafka.record.RecordBatchBuilder;
import java.util.List;
import java.util.function.Consumer;
import org.assertj.core.api.AbstractStringAssert;
import org.junit.jupiter.api.Test;

/** For each finding about effects: the smallest history that shows it, and a near miss. */
class EffectCheckTest {

    private static Past orders(String... values) {
        return new Past().write(values);
    }

    private static AbstractStringAssert<?> only(List<Finding> findings) {
        return assertThat(Past.lines(findings)).singleElement().asString();
    }

    private static void assertComparesNothing(Past past, Guarantee guarantee) {
        assertThatThrownBy(() -> past.findings(guarantee)).isInstanceOf(NothingComparedException.class);
    }

    @Test
    void eachRecordWithOneEffectPassesAllChecks() {
        for (Guarantee guarantee : Guarantee.values()) {
            assertThat(keyed("ann", "ann").ship("placed", "paid").findings(guarantee))
                    .isEmpty();
        }
    }

    @Test
    void aDoubledEffectNamesTheRebalance() {
        Past past = orders("order-7").takeOver("a", 1, -1).fetch("a", 0, 1).ship("order-7");
        past.takeOver("b", 2, -1).fetch("b", 0, 1).ship("order-7");

        only(past.findings(EXACTLY_ONCE))
                .isEqualTo(
                        "BROKEN doubled-effect: \"order-7\" was shipped twice, at 10 ms and at 18 ms: consumer a fetched at 9 ms, but lost the partition in a"
                                + " rebalance before it had committed; so consumer b, which got the partition at 13 ms, fetched again at 17 ms;"
                                + " any message can come again, so the application must recognize it");
        assertThat(past.findings(AT_LEAST_ONCE)).isEmpty();
    }

    @Test
    void aDoubledEffectNamesATransactionThatWasNotCommitted() {
        String words = "shop sent this offset to a transaction that it has not committed";

        only(twiceAround(past -> {})).contains(words);
        only(twiceAround(past -> past.endTransaction(false))).contains(words);
        only(twiceAround(past -> past.endTransaction(true))).doesNotContain(words);
    }

    @Test
    void aDoubledEffectNamesAnAbortBeforeTheOffsetCameIntoTheTransaction() {
        Past past = orders("order-7").takeOver("a", 1, -1).fetch("a", 0, 1).ship("order-7");
        past.endTransaction(false);

        only(past.fetch("a", 0, 1).ship("order-7").findings(EXACTLY_ONCE))
                .endsWith("asked to abort its transaction, and an abort undoes no effect");
    }

    private static List<Finding> twiceAround(Consumer<Past> endOfTransaction) {
        Past past = orders("order-7").takeOver("a", 1, -1).fetch("a", 0, 1).ship("order-7");
        endOfTransaction.accept(past.commit(past.ok("shop"), 1, Past.PRODUCER));
        return past.fetch("a", 0, 1).ship("order-7").findings(EXACTLY_ONCE);
    }

    @Test
    void aDoubledEffectNamesTheRetryOfTheProducer() {
        Past past = orders("1").reconnect().write("1").fetch("a", 0, 2).ship("1");
        assertThat(past.findings(EXACTLY_ONCE)).isEmpty();

        only(past.ship("1").findings(EXACTLY_ONCE))
                .contains("at offset 0 of orders-0 and at offset 1", "enable.idempotence=false");
    }

    @Test
    void aDoubledEffectOfOneDeliveryIsTheApplicationsOwn() {
        only(orders("1").fetch("a", 0, 1).ship("1", "1", "1").findings(EXACTLY_ONCE))
                .contains("shipped 3 times", "the application itself");
    }

    @Test
    void aMissingEffectSaysHowFarItsRecordCame() {
        only(orders("1").findings(AT_LEAST_ONCE))
                .startsWith("BROKEN missing-effect: \"1\" was never shipped: no consumer has fetched");
        only(orders("1").takeOver("a", 1, -1).fetch("a", 0, 1).findings(AT_LEAST_ONCE))
                .endsWith("group shipping has not committed it since");
        only(orders("1").takeOver("a", 1, -1).fetch("a", 0, 1).commit("a", 1).findings(EXACTLY_ONCE))
                .contains("committed offset 1", "never gets it again");
        only(orders("1").takeOver("a", 1, -1).fetch("a", 1, 1).findings(EXACTLY_ONCE))
                .contains("auto.offset.reset=latest");
        assertComparesNothing(orders("1"), IN_ORDER_PER_KEY);
    }

    @Test
    void aMissingEffectNamesTheTopicToWhichItsValueHasGone() {
        Past past = orders("1").takeOver("a", 1, -1).fetch("a", 0, 1);
        PartitionId dead = new PartitionId("orders-dlt", Past.ORDERS.topicId(), 0);
        past.add(
                new Produced(past.ok("recoverer"), dead, SentBatch.of(batch("1").build()), Produced.ACKS_ALL, 0, 0));

        only(past.findings(AT_LEAST_ONCE)).contains("; producer recoverer wrote the same value to orders-dlt-0 at ");
    }

    private static Past audited(Past past) {
        past.add(new Assigned(past.ok("auditor"), new Member("audit", "auditor", false), 1, true, List.of(Past.ORDERS)))
                .fetch("auditor", 0, 2);
        return past.add(
                new Committed(past.ok("auditor"), "audit", Past.ORDERS, 2, ProducerEpoch.NONE, "auditor", 1, 0));
    }

    @Test
    void ofTwoGroupsAReasonBlamesOnlyTheGroupThatCanHaveDoneTheWork() {
        only(audited(orders("1", "2"))
                        .takeOver("a", 1, -1)
                        .fetch("a", 0, 2)
                        .ship("1")
                        .commit("a", 2)
                        .findings(AT_LEAST_ONCE))
                .contains("does not show whether group audit or group shipping does this work");
        only(audited(orders("1", "2").takeOver("a", 1, -1).fetch("a", 0, 2).ship("1"))
                        .commit("a", 2)
                        .findings(AT_LEAST_ONCE))
                .contains("group shipping never gets it again")
                .doesNotContain("audit");
    }

    @Test
    void theFetchOfAnotherGroupIsNoRedelivery() {
        only(audited(orders("1", "2"))
                        .takeOver("a", 1, -1)
                        .fetch("a", 0, 2)
                        .ship("1", "1", "2")
                        .findings(EXACTLY_ONCE))
                .contains("does not show whether")
                .doesNotContain("again");
        only(audited(orders("1", "2").takeOver("a", 1, -1).fetch("a", 0, 2).ship("1", "1", "2"))
                        .findings(EXACTLY_ONCE))
                .contains("the application itself");
    }

    private static Past committedInATransaction() {
        Past past = orders("1").takeOver("a", 1, -1).fetch("a", 0, 1);
        return past.commit(past.ok("shop"), 1, Past.PRODUCER);
    }

    @Test
    void aCommitInATransactionCountsWhenTheTransactionIsCommitted() {
        only(committedInATransaction().endTransaction(true).findings(AT_LEAST_ONCE))
                .contains("shop committed offset 1", "in a transaction", "never gets it again");
        only(committedInATransaction().endTransaction(false).findings(AT_LEAST_ONCE))
                .contains("aborted the transaction")
                .doesNotContain("never gets");
        only(committedInATransaction().findings(AT_LEAST_ONCE))
                .contains("with an unknown result")
                .doesNotContain("never gets");
    }

    @Test
    void anAcknowledgedRecordNeedsItsEffectEvenIfItIsLost() {
        only(orders("1").electUncleanly(0).findings(AT_LEAST_ONCE))
                .startsWith("BROKEN missing-effect")
                .contains("unclean election");
        assertThat(orders("1")
                        .electUncleanly(0)
                        .write(batch("1").logAppendTime().add(5, "key", null))
                        .ship("1")
                        .findings(AT_LEAST_ONCE))
                .isEmpty();
        assertComparesNothing(new Past().refuse(batch("1")), AT_LEAST_ONCE);
    }

    private static Past aborted() {
        return new Past().write(idempotent("1", 0).transactional()).marker(false);
    }

    @Test
    void anAbortedRecordMustHaveNoEffect() {
        only(aborted().fetch("a", 0, 2).ship("1").findings(AT_LEAST_ONCE))
                .startsWith("BROKEN aborted-effect")
                .contains("consumer a", "read_uncommitted");
        assertThat(aborted().findings(EXACTLY_ONCE)).isEmpty();
        assertThat(aborted()
                        .write(idempotent("1", 1).transactional())
                        .marker(true)
                        .ship("1")
                        .findings(EXACTLY_ONCE))
                .isEmpty();
    }

    @Test
    void aDoubledEffectNamesTheAbortedRecordThatAConsumerHasRead() {
        only(aborted()
                        .write(idempotent("1", 1).transactional())
                        .marker(true)
                        .fetch("a", 0, 4)
                        .ship("1", "1")
                        .findings(EXACTLY_ONCE))
                .startsWith("BROKEN doubled-effect")
                .endsWith("read_uncommitted; this record is equal, but its transaction was aborted")
                .doesNotContain("the application itself");
    }

    private static Past keyed(String firstKey, String secondKey) {
        return new Past()
                .write(new RecordBatchBuilder().add(0, firstKey, "placed").add(0, secondKey, "paid"))
                .fetch("a", 0, 2);
    }

    @Test
    void effectsOfOneKeyKeepTheirOrder() {
        only(keyed("ann", "ann").ship("paid", "placed").findings(IN_ORDER_PER_KEY))
                .startsWith("BROKEN reordered-effect")
                .contains("the application has changed it");
        assertComparesNothing(keyed("ann", "bob").ship("paid", "placed"), IN_ORDER_PER_KEY);
        assertThat(keyed("ann", "ann").ship("placed", "paid", "placed").findings(IN_ORDER_PER_KEY))
                .isEmpty();
    }

    @Test
    void effectsMayNameKeys() {
        assertThat(keyed("ann", "bob").ship("ann", "bob").findings(EXACTLY_ONCE))
                .isEmpty();
        only(keyed("ann", "bob").ship("ann").findings(EXACTLY_ONCE)).contains("\"bob\" was never shipped");
    }

    @Test
    void anEffectWithoutARecordMakesTheResultUnknown() {
        only(orders("order 1").ship("1").findings(EXACTLY_ONCE))
                .startsWith("UNKNOWN unmatched-effect")
                .contains("a name such as \"order 1\"");
        only(orders("1").ship("2").deleteBefore(1).findings(EXACTLY_ONCE))
                .startsWith("UNKNOWN")
                .contains("retention");
        only(new Past().write(idempotent("1", 0).transactional()).ship("1").findings(EXACTLY_ONCE))
                .startsWith("UNKNOWN")
                .contains("still open");
    }

    @Test
    void recordThatCompactionHasRemovedCanHaveHadOneEffect() {
        assertThat(orders("1").ship("1").deleteBefore(1).findings(EXACTLY_ONCE)).isEmpty();
        only(orders("1").ship("1", "1").deleteBefore(1).findings(EXACTLY_ONCE))
                .startsWith("UNKNOWN")
                .contains("compaction has removed its record");
    }

    @Test
    void aNameOfSeveralKeysHasNoOrder() {
        Past past = new Past()
                .write(new RecordBatchBuilder().add(0, "ann", "paid").add(0, "bob", "paid"))
                .ship("paid", "paid");

        only(past.findings(IN_ORDER_PER_KEY)).startsWith("UNKNOWN").contains("several keys");
    }

    @Test
    void largeValuesAreComparedAsAWhole() {
        String large = "ü".repeat(100_000);

        assertThat(orders(large + 1).ship(large + 1).findings(EXACTLY_ONCE)).isEmpty();
        only(orders(large + 1, large + 2).ship(large + 1).findings(EXACTLY_ONCE))
                .startsWith("BROKEN missing-effect")
                .hasSizeLessThan(300);
        only(orders(large).electUncleanly(0).findings(EXACTLY_ONCE))
                .startsWith("UNKNOWN")
                .contains("has not kept the contents");
    }
}
