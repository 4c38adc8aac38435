package io.embeddedcluster.parity.fuzz;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * The record batches of a producer. Most are valid, and some have a wrong field.
 *
 * @param bytes the bytes to send
 * @param description what the generator has chosen
 */
record DrawnRecords(ByteBuffer bytes, String description) {

    /** The timestamp of the first records. It is in the past, and so are all other timestamps, except for those that must be refused. */
    static final long FIRST_TIMESTAMP = 1_700_000_000_000L;

    private static final int LENGTH_AT = 8;
    private static final int CRC_AT = 17;
    private static final int CRC_FROM = 21;
    private static final int COMPRESSION_MASK = 7;
    private static final int HEADER_SIZE = 61;
    private static final List<Compression> COMPRESSIONS = List.of(
            Compression.NONE,
            Compression.NONE,
            Compression.NONE,
            Compression.gzip().build(),
            Compression.snappy().build(),
            Compression.lz4().build(),
            Compression.zstd().build());

    /**
     * Generates the records of a produce request, sometimes none. Never returns null, because the real broker does not answer such a
     * request.
     */
    static Object draw(Scene scene) {
        Dice dice = scene.dice();
        if (dice.isOneIn(25)) {
            return new DrawnRecords(ByteBuffer.allocate(0), "no records");
        }
        DrawnRecords first = batch(dice);
        if (dice.isOneIn(6)) {
            first = first.damaged(dice);
        }
        return dice.isOneIn(30) ? first.and(batch(dice)) : first;
    }

    /** {@return a valid batch with this many records} */
    static DrawnRecords plain(int count) {
        SimpleRecord[] records = new SimpleRecord[count];
        Arrays.fill(records, new SimpleRecord(FIRST_TIMESTAMP, new byte[] {1}));
        return new DrawnRecords(
                MemoryRecords.withRecords(Compression.NONE, records).buffer(), count + " records");
    }

    private static DrawnRecords batch(Dice dice) {
        SimpleRecord[] records = new SimpleRecord[1 + dice.below(4)];
        for (int i = 0; i < records.length; i++) {
            byte[] key = dice.isOneIn(3) ? null : new byte[] {(byte) ('a' + dice.below(4))};
            byte[] value = dice.isOneIn(8) ? null : new byte[dice.isOneIn(10) ? 3000 : dice.below(40)];
            records[i] = new SimpleRecord(timestamp(dice), key, value);
        }
        boolean hasProducer = dice.isOneIn(3);
        MemoryRecordsBuilder builder = MemoryRecords.builder(
                ByteBuffer.allocate(16_384),
                RecordBatch.CURRENT_MAGIC_VALUE,
                dice.oneOf(COMPRESSIONS),
                dice.isOneIn(20) ? TimestampType.LOG_APPEND_TIME : TimestampType.CREATE_TIME,
                0,
                FIRST_TIMESTAMP,
                hasProducer ? 1_000_000 + dice.below(3) : RecordBatch.NO_PRODUCER_ID,
                hasProducer ? (short) dice.below(2) : RecordBatch.NO_PRODUCER_EPOCH,
                hasProducer ? dice.below(4) : RecordBatch.NO_SEQUENCE,
                hasProducer && dice.isOneIn(20),
                0);
        for (SimpleRecord record : records) {
            builder.append(record);
        }
        MemoryRecords batch = builder.build();
        ByteBuffer bytes = ByteBuffer.allocate(batch.sizeInBytes());
        bytes.put(batch.buffer().duplicate()).flip();
        return new DrawnRecords(bytes, describe(batch) + " of " + List.of(records));
    }

    private static long timestamp(Dice dice) {
        if (dice.isOneIn(60)) {
            return dice.oneOf(List.of(0L, Long.MAX_VALUE, Long.MAX_VALUE / 2));
        }
        return FIRST_TIMESTAMP + dice.below(10) * 1000L;
    }

    /** Changes a field of the header, or any byte. Usually corrects the checksum afterwards. */
    private DrawnRecords damaged(Dice dice) {
        byte[] damaged = new byte[bytes.remaining()];
        bytes.duplicate().get(damaged);
        ByteBuffer buffer = ByteBuffer.wrap(damaged);
        Damage damage = dice.oneOf(List.of(Damage.values()));
        // The real broker fails at some compressed records, instead of refusing them or writing them again.
        boolean isCompressed = (buffer.getShort(CRC_FROM) & COMPRESSION_MASK) != 0;
        int at = damage == Damage.ANYWHERE ? dice.below(isCompressed ? HEADER_SIZE : damaged.length) : damage.at;
        long value = dice.oneOf(List.of(-2L, -1L, 0L, 1L, 2L, 3L, 100L));
        switch (damage.size) {
            case Byte.BYTES -> buffer.put(at, (byte) value);
            case Short.BYTES -> buffer.putShort(at, (short) value);
            case Integer.BYTES -> buffer.putInt(at, (int) value);
            default -> buffer.putLong(at, value);
        }
        boolean isSummed = damage != Damage.CRC && !dice.isOneIn(4);
        if (isSummed) {
            CRC32C crc = new CRC32C();
            crc.update(damaged, CRC_FROM, damaged.length - CRC_FROM);
            buffer.putInt(CRC_AT, (int) crc.getValue());
        }
        String what = " with " + value + " at byte " + at + " (" + damage + ")" + (isSummed ? ", its sum right" : "");
        return new DrawnRecords(buffer, description + what);
    }

    private DrawnRecords and(DrawnRecords next) {
        ByteBuffer both = ByteBuffer.allocate(bytes.remaining() + next.bytes.remaining());
        both.put(bytes.duplicate()).put(next.bytes.duplicate()).flip();
        return new DrawnRecords(both, description + " and then " + next.description);
    }

    MemoryRecords forServer() {
        return MemoryRecords.readableRecords(bytes.duplicate());
    }

    /** Returns a line for each complete batch. The line has the checksum of the batch, and not its records. */
    static List<String> describe(MemoryRecords records) {
        List<String> lines = new ArrayList<>();
        for (MutableRecordBatch batch : records.batches()) {
            lines.add(batch + " maxTimestamp=" + batch.maxTimestamp() + " producer=" + batch.producerId() + "/"
                    + batch.producerEpoch());
        }
        return lines;
    }

    @Override
    public String toString() {
        return description;
    }

    /** A field in the header of a batch that gets a wrong value. */
    private enum Damage {
        BASE_OFFSET(0, Long.BYTES),
        LENGTH(LENGTH_AT, Integer.BYTES),
        LEADER_EPOCH(12, Integer.BYTES),
        MAGIC(16, Byte.BYTES),
        CRC(CRC_AT, Integer.BYTES),
        ATTRIBUTES(CRC_FROM, Short.BYTES),
        LAST_OFFSET_DELTA(23, Integer.BYTES),
        BASE_TIMESTAMP(27, Long.BYTES),
        MAX_TIMESTAMP(35, Long.BYTES),
        PRODUCER_ID(43, Long.BYTES),
        PRODUCER_EPOCH(51, Short.BYTES),
        BASE_SEQUENCE(53, Integer.BYTES),
        COUNT(57, Integer.BYTES),
        ANYWHERE(0, Byte.BYTES);

        private final int at;
        private final int size;

        Damage(int at, int size) {
            this.at = at;
            this.size = size;
        }
    }
}
