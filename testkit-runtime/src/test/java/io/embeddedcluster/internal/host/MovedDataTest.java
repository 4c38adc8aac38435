package io.embeddedcluster.internal.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.internal.host.live.spill.MappedFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Data moves out of the heap as soon as the disks have 50 kB of it. */
class MovedDataTest {

    private static final int MOVED_BYTES = 50_000;
    private static final int LIMIT_BYTES = 1 << 20;

    private final List<Integer> moves = new ArrayList<>();
    private final List<String> reasons = new ArrayList<>();

    private DiskSpace space(OffHeap outside) {
        return new DiskSpace(LIMIT_BYTES, reasons::add, outside, MOVED_BYTES, new SharedParts());
    }

    private ByteBuffer counted(List<ByteBuffer> parts, int sizeBytes) throws IOException {
        moves.add(sizeBytes);
        return MappedFiles.OF_JVM.copyOf(parts, sizeBytes);
    }

    private static DiskFile log(MemoryDisk disk) {
        return disk.mount(Runnable::run).open("log");
    }

    private static ByteBuffer bytes(long seed, int sizeBytes) {
        byte[] bytes = new byte[sizeBytes];
        new Random(seed).nextBytes(bytes);
        return ByteBuffer.wrap(bytes);
    }

    @Test
    void littleDataStaysInTheHeapHoweverOftenItIsReplaced() {
        DiskFile file = log(space(this::counted).newDisk());

        for (int i = 0; i < 100; i++) {
            file.append(bytes(i, MOVED_BYTES / 2));
            file.truncate(0);
        }

        assertThat(moves).isEmpty();
    }

    @Test
    void replicasMoveTheirDataOnceAndReadItInFewParts() {
        DiskSpace space = space(this::counted);
        List<DiskFile> replicas =
                Stream.generate(() -> log(space.newDisk())).limit(3).toList();

        for (int i = 0; i < 301; i++) {
            for (DiskFile replica : replicas) {
                replica.append(bytes(i, 5_000));
            }
        }

        assertThat(moves.stream().mapToInt(Integer::intValue).sum()).isBetween(1_400_000, 1_700_000);
        assertThat(replicas).allSatisfy(replica -> {
            assertThat(replica.read(0, 5_000).isDirect()).isTrue();
            assertThat(replica.read(1_000_000, 5_000)).isEqualTo(bytes(200, 5_000));
            assertThat(replica.readParts(0, 1_500_000)).hasSizeLessThan(100);
        });
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void diskBehavesAsADiskInTheHeap(long seed) {
        List<MemoryDisk> disks = List.of(new MemoryDisk(), space(this::counted).newDisk());
        List<DiskFile> files = disks.stream().map(MovedDataTest::log).toList();
        Random random = new Random(seed);

        for (int step = 0; step < 300; step++) {
            long stepSeed = random.nextLong();
            int choice = random.nextInt(20);
            if (choice == 0) {
                disks.forEach(MemoryDisk::powerLoss);
                files = disks.stream().map(MovedDataTest::log).toList();
            } else {
                files.forEach(change(choice, stepSeed));
            }
            assertThat(contents(files.get(1))).as("step %d", step).isEqualTo(contents(files.get(0)));
        }
        assertThat(moves).isNotEmpty();
    }

    private static Consumer<DiskFile> change(int choice, long seed) {
        int sizeBytes = new Random(seed).nextInt(choice % 2 == 0 ? 500 : 20_000);
        return switch (choice) {
            case 1 -> file -> file.truncate(Math.max(0, file.length() - sizeBytes));
            case 2 -> file -> file.replace(bytes(seed, sizeBytes));
            case 3, 4, 5 -> file -> file.sync(failure -> assertThat(failure).isNull());
            default -> file -> file.append(bytes(seed, sizeBytes));
        };
    }

    private static ByteBuffer contents(DiskFile file) {
        return file.read(0, (int) file.length());
    }

    @Test
    void dataThatCannotMoveFillsTheLimitAndLosesNothing() {
        DiskFile file = log(space((parts, sizeBytes) -> {
                    throw new IOException("No space left on device");
                })
                .newDisk());

        assertThatThrownBy(
                        () -> Stream.iterate(0, i -> i < 200, i -> i + 1).forEach(i -> file.append(bytes(i, 10_000))))
                .isInstanceOf(DiskException.class);

        assertThat(reasons).singleElement().asString().contains("No space left on device", "1 MiB of the heap");
        assertThat(file.read(1_000_000, 10_000)).isEqualTo(bytes(100, 10_000));
    }

    @Test
    void indexCountsUntilTheNodeStartsAgain() {
        MemoryDisk disk = space(this::counted).newDisk();
        DiskFile file = log(disk);

        file.countIndex(LIMIT_BYTES);

        assertThatThrownBy(() -> file.append(bytes(1, 10))).hasMessageContaining("the indexes");
        log(disk).append(bytes(1, 10));
    }
}
