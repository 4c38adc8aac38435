package io.embeddedcluster.internal.host.live.spill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpillingLogTest {

    private static final int FRAMES = 3_000;
    private static final int MEMORY_BYTES = 512 * 1024;

    @TempDir
    Path directory;

    @Test
    void framesKeepTheirOrderInMemoryAndInTheFile() throws IOException {
        try (SpillingLog log = filled(directory)) {
            SpillingLog.Frames earlier = log.frames();
            log.append(frame(FRAMES));

            assertThat(numbers(earlier))
                    .isEqualTo(IntStream.range(0, FRAMES).boxed().toList());
            assertThat(numbers(log.frames())).hasSize(FRAMES + 1);
            assertThat(Files.size(file())).isGreaterThan(FRAMES * 1_000L - 2 * MEMORY_BYTES);
        }
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aSmallLogHasNoFile() {
        try (SpillingLog log = new SpillingLog(MEMORY_BYTES, directory)) {
            log.append(frame(7));

            assertThat(numbers(log.frames())).containsExactly(7);
            assertThat(directory).isEmptyDirectory();
        }
    }

    @Test
    void aFrameMayBeLargerThanTheMemory() {
        try (SpillingLog log = new SpillingLog(MEMORY_BYTES, directory)) {
            log.append(Arrays.copyOf(frame(1), 3 * MEMORY_BYTES));
            log.append(frame(2));

            assertThat(numbers(log.frames())).containsExactly(1, 2);
        }
    }

    @Test
    void aFileThatWasCutOffIsReported() throws IOException {
        try (SpillingLog log = filled(directory);
                RandomAccessFile file = new RandomAccessFile(file().toFile(), "rw")) {
            file.setLength(file.length() - 1);

            assertThatThrownBy(() -> numbers(log.frames())).hasMessageContaining(file() + " was cut off");
        }
    }

    @Test
    void aFileThatWasChangedIsReported() throws IOException {
        try (SpillingLog log = filled(directory);
                RandomAccessFile file = new RandomAccessFile(file().toFile(), "rw")) {
            file.seek(100);
            file.write(1);

            assertThatThrownBy(() -> numbers(log.frames())).hasMessageContaining(file() + " was changed");
        }
    }

    @Test
    void ifTheFileCannotBeWrittenTheWriterGoesOnAndTheReaderIsTold() {
        try (SpillingLog log = filled(directory.resolve("missing"))) {
            assertThatThrownBy(() -> numbers(log.frames())).hasMessageContaining("missing could not be written");
        }
    }

    private static SpillingLog filled(Path directory) {
        SpillingLog log = new SpillingLog(MEMORY_BYTES, directory);
        IntStream.range(0, FRAMES).forEach(number -> log.append(frame(number)));
        return log;
    }

    private static byte[] frame(int number) {
        return ByteBuffer.allocate(1_000).putInt(number).array();
    }

    private static List<Integer> numbers(SpillingLog.Frames frames) {
        List<Integer> numbers = new ArrayList<>();
        frames.forEach(frame -> numbers.add(frame.getInt()));
        return numbers;
    }

    private Path file() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.findFirst().orElseThrow();
        }
    }
}
