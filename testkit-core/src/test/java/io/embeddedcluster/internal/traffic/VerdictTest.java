package io.embeddedcluster.internal.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.check.Anomaly;
import io.embeddedcluster.internal.journal.EventJournal;
import io.embeddedcluster.internal.journal.FaultStep;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;

/** For each promise, the smallest traffic that breaks it, and a similar traffic that keeps it. */
class VerdictTest {

    private final AtomicLong nanos = new AtomicLong();
    private final EventJournal journal = new EventJournal(nanos::get);
    private final Numbering numbering = new Numbering("traffic", List.of("key"));
    private final Ledger ledger = new Ledger(numbering, "orders", "orders", journal);

    private void acknowledge(int count) {
        IntStream.range(0, count).forEach(offset -> ledger.acknowledge(ledger.send(), new Position(0, offset)));
    }

    private void read(int... numbers) {
        IntStream.range(0, numbers.length)
                .forEach(offset -> ledger.read(numbering.value(numbers[offset]), new Position(0, offset)));
    }

    /** @param numbers the record at each offset; -1 for an empty offset */
    private Verdict withLog(int... numbers) {
        return withLogFrom(0, numbers);
    }

    private Verdict withLogFrom(long startOffset, int... numbers) {
        TopicLog log = new TopicLog(numbering, Map.of(0, new TopicLog.Range(startOffset, numbers.length)));
        IntStream.range(0, numbers.length)
                .filter(offset -> numbers[offset] >= 0)
                .forEach(offset -> log.add(numbering.value(numbers[offset]), new Position(0, offset)));
        return new Verdict("orders", "orders", ledger, log, new Disturbances(journal, journal, 0));
    }

    private static List<String> stories(Verdict.Breach breach) {
        return breach.anomalies().stream().map(Anomaly::toString).toList();
    }

    private void pass(long millis) {
        nanos.addAndGet(Duration.ofMillis(millis).toNanos());
    }

    @Test
    void recordsThatAreReadOnceInOrderBreakNothing() {
        acknowledge(3);
        read(0, 1, 2);
        Verdict verdict = withLog(0, 1, 2);

        assertThat(List.of(verdict.lost(), verdict.doubled(), verdict.outOfOrder(), verdict.failed()))
                .containsOnly(new Verdict.Breach(0, List.of()));
    }

    @Test
    void lossNamesItsRecordsAndTheNearestFaults() {
        journal.record("cluster", new FaultStep.Begin("a schedule", FaultStep.Effect.PLAN));
        journal.record("cluster", new FaultStep.Begin("cut broker-1->broker-2", FaultStep.Effect.STEADY));
        pass(100);
        acknowledge(3);
        read(0);
        pass(5);
        journal.recordByTest("broker-1", "kill", "");
        journal.recordByTest("broker-1", "start", "");

        assertThat(stories(withLog(0).lost()))
                .containsExactly(
                        "lost-record: orders-0: 2 records acknowledged, but not in the log, and never read: 1, 2."
                                + " Record 1 was acknowledged at offset 1. Sent and answered from 0.100 s to 0.100 s."
                                + " Nearest faults: cut broker-1->broker-2 at 0.000 s; kill of broker-1 at 0.105 s.");
    }

    @Test
    void recordThatATruncationTakesAfterItsReadIsLost() {
        acknowledge(3);
        read(0, 1, 2);

        assertThat(withLog(0, 2).lost().recordCount()).isOne();
        assertThat(stories(withLog(0).lost())).singleElement().asString().contains("gone from the log", ": 1, 2.");
    }

    @Test
    void retentionLosesTheUnreadRecordsAndCompactionLosesNone() {
        acknowledge(3);
        ledger.read(numbering.value(0), new Position(0, 0));
        ledger.read(numbering.value(2), new Position(0, 2));

        assertThat(withLog(-1, -1, 2).lost().anomalies()).isEmpty();
        assertThat(stories(withLogFrom(2, -1, -1, 2).lost()))
                .singleElement()
                .asString()
                .contains("1 record acknowledged, but deleted by retention before the consumer's read: 1.");
    }

    @Test
    void recordThatTheConsumerSkipsIsLost() {
        acknowledge(2);
        ledger.read(numbering.value(1), new Position(0, 1));

        assertThat(stories(withLog(0, 1).lost())).singleElement().asString().contains("skipped by the consumer: 0.");
    }

    @Test
    void failedRecordIsNeitherLostNorOutOfOrder() {
        ledger.fail(ledger.send(), new TimeoutException("too late"));
        ledger.fail(ledger.send(), new TimeoutException("too late"));
        acknowledge(1);
        read(2, 1);
        Verdict verdict = withLog(2, 1);

        assertThat(verdict.lost().anomalies()).isEmpty();
        assertThat(verdict.outOfOrder().anomalies()).isEmpty();
        assertThat(stories(verdict.failed())).singleElement().asString().contains("2 records", "too late");
    }

    @Test
    void onlyASecondOffsetDoublesARecord() {
        acknowledge(2);
        read(0, 1);
        read(0, 1);

        assertThat(withLog(0, 1).doubled().anomalies()).isEmpty();
        assertThat(withLog(0, 1).outOfOrder().anomalies()).isEmpty();
        assertThat(stories(withLog(0, 1, 1).doubled()))
                .singleElement()
                .asString()
                .contains("Record 1 is at orders-0@1 and at orders-0@2");
    }

    @Test
    void recordAfterALaterRecordOfItsKeyIsOutOfOrder() {
        acknowledge(2);
        read(1, 0);

        assertThat(stories(withLog(1, 0).outOfOrder()))
                .singleElement()
                .asString()
                .contains("Record 0 is at orders-0@1, and record 1 at orders-0@0");
    }

    @Test
    void keyInTwoPartitionsHasNoOrder() {
        acknowledge(2);
        read(0);
        ledger.read(numbering.value(1), new Position(1, 0));

        assertThat(stories(withLog(0).outOfOrder())).singleElement().asString().contains("began in orders-0");
    }

    @Test
    void recordsOfOtherProducersDoNotCount() {
        acknowledge(1);
        List.of("traffic-2 0", "traffic 7", "traffic x", "").forEach(value -> ledger.read(value, new Position(0, 0)));
        ledger.read(null, new Position(0, 1));

        assertThat(ledger.unreadCount()).isOne();
    }

    @Test
    void pauseBeginsWithTheFirstRecordAndLastsUntilTheEndOfSending() {
        acknowledge(2);
        pass(900);
        read(0);
        pass(200);
        read(0, 1);
        assertThat(ledger.longestPauses()).isEqualTo(Map.of(0, Duration.ofMillis(200)));

        pass(300);
        ledger.endSending();
        assertThat(ledger.longestPauses()).isEqualTo(Map.of(0, Duration.ofMillis(300)));
    }

    @Test
    void progressNeedsTheAcknowledgementAndTheReadOfANewRecord() {
        acknowledge(1);
        read(0);
        int next = ledger.send();
        read(0, next);
        assertThat(ledger.partitionsWithoutProgress(next)).containsExactly(0);

        ledger.acknowledge(next, new Position(0, 1));
        assertThat(ledger.partitionsWithoutProgress(next)).isEmpty();
    }

    @Test
    void kafkasHashGivesEachPartitionOneKey() {
        assertThat(Numbering.forPartitions(2_000).keys())
                .map(key -> Utils.toPositive(Utils.murmur2(key.getBytes(StandardCharsets.UTF_8))) % 2_000)
                .isEqualTo(IntStream.range(0, 2_000).boxed().toList());
    }
}
