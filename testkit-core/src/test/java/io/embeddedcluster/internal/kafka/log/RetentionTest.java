package io.embeddedcluster.internal.kafka.log;

import static io.embeddedcluster.internal.kafka.log.LogFixture.NOW;
import static io.embeddedcluster.internal.kafka.log.LogFixture.appendAsLeader;
import static io.embeddedcluster.internal.kafka.log.LogFixture.appendProduced;
import static io.embeddedcluster.internal.kafka.log.LogFixture.assertRejected;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.kafka.log.AppendResult.Appended;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import io.embeddedcluster.internal.kafka.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class RetentionTest {

    private static final List<SegmentView> SEGMENTS =
            List.of(segment(0, NOW - 30), segment(10, NOW - 20), segment(20, NOW - 10));

    private final LogFixture fixture = new LogFixture();

    @Test
    void segmentsThatAreOldGo() {
        assertThat(new Retention(true, 20, -1).countToDelete(SEGMENTS, 30, NOW)).isEqualTo(1);
        assertThat(new Retention(true, 19, -1).countToDelete(SEGMENTS, 30, NOW)).isEqualTo(2);
        assertThat(new Retention(true, -1, -1).countToDelete(SEGMENTS, 30, NOW)).isZero();
    }

    @Test
    void asManyBytesAsAreAskedForStay() {
        assertThat(new Retention(true, -1, 200).countToDelete(SEGMENTS, 30, NOW))
                .isEqualTo(1);
        assertThat(new Retention(true, -1, 201).countToDelete(SEGMENTS, 30, NOW))
                .isZero();
        assertThat(new Retention(true, -1, 0).countToDelete(SEGMENTS, 30, NOW)).isEqualTo(3);
    }

    @Test
    void nothingGoesThatReachesBeyondTheHighWatermark() {
        assertThat(new Retention(true, 0, 0).countToDelete(SEGMENTS, 19, NOW)).isEqualTo(1);
    }

    @Test
    void nothingGoesWhereTheTopicDoesNotDelete() {
        assertThat(new Retention(false, 0, 0).countToDelete(SEGMENTS, 30, NOW)).isZero();
    }

    @Test
    void aNewerSegmentKeepsTheOlderOnesBehindIt() {
        List<SegmentView> segments = List.of(segment(0, NOW), segment(10, NOW - 100));

        assertThat(new Retention(true, 50, -1).countToDelete(segments, 20, NOW)).isZero();
    }

    @Test
    void recordsWithoutATimestampDoNotAge() {
        assertThat(new Retention(true, 0, -1).countToDelete(List.of(segment(0, RecordBatch.NO_TIMESTAMP)), 10, NOW))
                .isZero();
    }

    @Test
    void aLogBeginsBehindWhatWasDeleted() {
        PartitionLog log = threeOldSegments();

        assertThat(log.deleteOldSegments(2, NOW + 1000, announced -> {})).isTrue();

        assertThat(log.startOffset()).isEqualTo(2);
        assertThat(log.read(1, 1000, 3, true).error()).isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE);
        assertThat(LogFixture.values(log)).containsExactly("c");
        fixture.finishSyncs();
        assertThat(fixture.disk.list("orders-3/0")).containsExactly("orders-3/00000000000000000002.log");
        assertThat(log.deleteOldSegments(2, NOW + 1000, announced -> {})).isFalse();
    }

    /** Otherwise the same offsets would be used twice. */
    @Test
    void aLogThatWasDeletedToItsEndGoesOnThereAfterALossOfPower() {
        PartitionLog log = threeOldSegments();
        log.deleteOldSegments(3, NOW + 1000, announced -> {});
        assertThat(log.startOffset()).isEqualTo(3);
        fixture.finishSyncs();

        fixture.memory.powerLoss();

        log = fixture.open();
        assertThat(log.startOffset()).isEqualTo(3);
        assertThat(appendAsLeader(log, 1, "d").baseOffset()).isEqualTo(3);
    }

    /** Records that are deleted before the new log start offset is durable would be missing. */
    @Test
    void aLossOfPowerDuringADeletionCostsNothingElse() {
        PartitionLog log = threeOldSegments();
        fixture.finishSyncs();
        log.deleteOldSegments(2, NOW + 1000, announced -> {});

        fixture.memory.powerLoss();

        log = fixture.open();
        assertThat(log.startOffset()).isZero();
        assertThat(LogFixture.values(log)).containsExactly("a", "b");
    }

    @Test
    void aProducerWhoseRecordsAreDeletedIsStillKnownAfterARestart() {
        fixture.config = LogFixture.config("internal.segment.bytes", "100", "retention.ms", "100");
        PartitionLog log = fixture.open();
        for (int sequence = 0; sequence < 7; sequence++) {
            appendProduced(log, produced(sequence), 0);
        }
        log.deleteOldSegments(4, NOW + 1000, announced -> {});
        log.deleteOldSegments(7, NOW + 1000, announced -> {});
        fixture.finishSyncs();

        fixture.memory.powerLoss();

        log = fixture.open();
        assertThat(log.startOffset()).isEqualTo(7);
        assertThat(appendProduced(log, produced(3), 1)).isEqualTo(new Appended(3, 3, NOW, true));
        assertThat(appendProduced(log, produced(6), 1)).isEqualTo(new Appended(6, 6, NOW, true));
        assertRejected(appendProduced(log, produced(8), 1), ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertThat(appendProduced(log, produced(7), 1)).isEqualTo(new Appended(7, 7, -1, false));
    }

    /**
     * The leader may have had other batches at these offsets, or none, and has deleted them. So this broker must not confirm the batch to
     * its producer.
     */
    @Test
    void aFollowerForgetsProducersWhoseBatchesTheLeaderMayNotHaveHad() {
        PartitionLog log = fixture.open();
        appendProduced(log, produced(0), 0);
        appendProduced(log, produced(1), 0);
        appendProduced(log, at(NOW), 0);

        log.followStartOffset(2, 1, 1);

        assertThat(log.producers().lastSequence(5)).isEmpty();
        fixture.finishSyncs();
        assertThat(fixture.open().producers().lastSequence(5)).isEmpty();
    }

    @Test
    void aFollowerKeepsProducersWhoseBatchesAreTheLeaders() {
        PartitionLog log = fixture.open();
        appendProduced(log, produced(0), 0);
        appendProduced(log, produced(1), 1);
        appendProduced(log, at(NOW), 1);

        log.followStartOffset(2, 1, 1);

        assertThat(log.producers().lastSequence(5)).hasValue(1);
    }

    /** Otherwise new records with these offsets would be deleted at the next start. */
    @Test
    void offsetsOfDeletedRecordsAreNotGivenAgainWhenPowerTakesTheRecords() {
        PartitionLog log = fixture.open();
        appendProduced(log, at(NOW), 0);
        log.close(failure -> {});
        fixture.finishSyncs();
        log = fixture.open();
        for (int i = 1; i < 4; i++) {
            appendProduced(log, at(NOW), 0);
        }
        log.raiseStartOffset(3);
        fixture.finishSyncs();
        fixture.memory.powerLoss(); // only the first record was synced, and so was the deletion

        log = fixture.open();
        assertThat(log.startOffset()).isEqualTo(3);
        assertThat(log.endOffset()).isEqualTo(3);
        appendProduced(log, at(NOW), 0);
        fixture.finishSyncs();
        assertThat(fixture.open().endOffset()).isEqualTo(4);
    }

    @Test
    void aProducerWhoseRecordsAreDeletedIsStillKnownWhereTheRestIsCut() {
        PartitionLog log = fixture.open();
        appendProduced(log, produced(0), 0);
        appendProduced(log, produced(1), 0);
        appendProduced(log, at(NOW), 0);
        log.raiseStartOffset(2);

        log.truncateTo(2);

        assertThat(log.endOffset()).isEqualTo(2);
        assertThat(appendProduced(log, produced(1), 1)).isEqualTo(new Appended(1, 1, NOW, true));
    }

    private static ByteBuffer produced(int sequence) {
        return new RecordBatchBuilder()
                .producer(5, (short) 0, sequence)
                .add(NOW, "k", "v")
                .build()
                .bytes();
    }

    @Test
    void aSegmentEndsWhenItsFirstBatchIsOldEnough() {
        fixture.config = LogFixture.config("segment.ms", "1000");
        PartitionLog log = fixture.open();
        appendProduced(log, at(NOW), 0);
        appendProduced(log, at(NOW + 1000), 0);
        appendProduced(log, at(NOW + 1001), 0);

        assertThat(fixture.disk.list("orders-3/0"))
                .containsExactly("orders-3/00000000000000000000.log", "orders-3/00000000000000000002.log");
    }

    /** Ten records in 100 bytes. */
    private static SegmentView segment(long baseOffset, long maxTimestamp) {
        return new SegmentView(baseOffset, baseOffset + 10, 100, maxTimestamp, maxTimestamp);
    }

    private static ByteBuffer at(long timestamp) {
        return new RecordBatchBuilder().add(timestamp, "k", "v").build().bytes();
    }

    private PartitionLog threeOldSegments() {
        fixture.config = LogFixture.config("internal.segment.bytes", "100", "retention.ms", "100");
        PartitionLog log = fixture.open();
        appendAsLeader(log, 0, "a");
        appendAsLeader(log, 0, "b");
        appendAsLeader(log, 0, "c");
        return log;
    }
}
