package io.embeddedcluster.internal.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.internal.host.live.spill.MappedFiles;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Three disks have space for slightly more than one batch of records. */
class DiskSpaceTest {

    private static final int BATCH_BYTES = 10_000;

    private final AtomicInteger timesFull = new AtomicInteger();
    private final DiskSpace space =
            new DiskSpace(BATCH_BYTES * 3 / 2, reason -> timesFull.incrementAndGet(), MappedFiles.OF_JVM);
    private final List<MemoryDisk> disks =
            Stream.generate(space::newDisk).limit(3).toList();

    private static ByteBuffer batch(int seed) {
        byte[] bytes = new byte[BATCH_BYTES];
        new Random(seed).nextBytes(bytes);
        return ByteBuffer.wrap(bytes);
    }

    private static Disk mounted(MemoryDisk disk) {
        return disk.mount(Runnable::run);
    }

    private void appendEverywhere(ByteBuffer... data) {
        for (MemoryDisk disk : disks) {
            // Each replica receives bytes of its own.
            mounted(disk).open("log").append(Buffers.joined(data[0].duplicate(), ByteBuffer.allocate(0)), data[1]);
        }
    }

    @Test
    void replicasNeedTheSpaceOfOne() {
        appendEverywhere(batch(1), ByteBuffer.allocate(10));

        for (MemoryDisk disk : disks) {
            assertThat(mounted(disk).open("log").read(0, BATCH_BYTES)).isEqualTo(batch(1));
        }
        assertThat(timesFull).hasValue(0);
    }

    @Test
    void otherDataNeedsItsOwnSpace() {
        appendEverywhere(batch(1), ByteBuffer.allocate(10));
        DiskFile file = mounted(disks.get(0)).open("log");

        assertThatThrownBy(() -> file.append(batch(2)))
                .isInstanceOf(DiskException.class)
                .hasMessageContaining("no space left for 10000 bytes of log");
        assertThat(timesFull).hasValue(1);
        assertThat(file.length()).isEqualTo(BATCH_BYTES + 10);
    }

    @Test
    void spaceIsFreeWhenTheLastDiskHasDeletedTheData() {
        appendEverywhere(batch(1), ByteBuffer.allocate(10));
        mounted(disks.get(0)).delete("log");
        mounted(disks.get(1)).delete("log");
        DiskFile next = mounted(disks.get(0)).open("next");
        assertThatThrownBy(() -> next.append(batch(2))).isInstanceOf(DiskException.class);

        mounted(disks.get(2)).delete("log");

        next.append(batch(2));
        assertThat(next.read(0, BATCH_BYTES)).isEqualTo(batch(2));
    }

    @Test
    void powerLossTakesTheDataFromOneDiskOnly() {
        appendEverywhere(batch(1), ByteBuffer.allocate(10));
        mounted(disks.get(1)).open("log").sync(failure -> assertThat(failure).isNull());

        disks.get(0).powerLoss();
        disks.get(1).powerLoss();

        assertThat(mounted(disks.get(0)).exists("log")).isFalse();
        assertThat(mounted(disks.get(1)).open("log").read(0, BATCH_BYTES)).isEqualTo(batch(1));
    }

    @Test
    void smallPieceDoesNotKeepTheWholeMessageInMemory() {
        ByteBuffer message = ByteBuffer.allocate(BATCH_BYTES);

        ByteBuffer kept = space.keep("log", message.slice(100, 50))[0];

        assertThat(kept).isEqualTo(ByteBuffer.allocate(50));
        assertThat(kept.arrayOffset()).isZero();
        assertThat(kept.array()).hasSize(50);
    }
}
