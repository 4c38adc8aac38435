package io.embeddedcluster.internal.engine.real;

import io.embeddedcluster.internal.engine.DurationText;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The files of one replica on the disk of a Kafka broker, while the broker writes them. Threading: immutable.
 *
 * @param disk the folder in {@code log.dirs}
 * @param partition its name, as in {@code orders-0}
 */
record ReplicaFiles(Path disk, String partition) {

    private static final String SEGMENT_ENDING = ".log";
    private static final String SWAP_ENDING = ".swap";
    private static final Duration SWAP_LIMIT = Duration.ofSeconds(30);

    /** {@return whether the broker has this replica} */
    boolean exist() {
        return Files.isDirectory(disk.resolve(partition));
    }

    /** {@return the segments, oldest first; a batch that the broker has written only in part is not included} */
    List<ByteBuffer> segments() {
        return consistently(
                files -> files.stream().map(ReplicaFiles::completeBatches).toList());
    }

    /** Repeats a read during which the broker has replaced or deleted a segment. Its cleaner removes old segments before it renames the new one. */
    private <T> T consistently(Function<List<Path>, T> read) {
        return Polling.ask(
                        "the broker has replaced the segments of " + partition,
                        SWAP_LIMIT,
                        () -> {
                            List<Path> before = files(SEGMENT_ENDING);
                            boolean isSwapping = !files(SWAP_ENDING).isEmpty();
                            T result = read.apply(before);
                            List<Path> after = files(SEGMENT_ENDING);
                            boolean isSame = after.size() >= before.size()
                                    && after.subList(0, before.size()).equals(before);
                            return isSame && !isSwapping ? Optional.of(result) : Optional.<T>empty();
                        },
                        Optional::isPresent)
                .orElseThrow(() -> new EngineException("cannot read " + partition
                        + ": the broker has been replacing its segments for " + DurationText.of(SWAP_LIMIT)));
    }

    private List<Path> files(String ending) {
        try (Stream<Path> files = Files.list(disk.resolve(partition))) {
            return files.filter(file -> file.toString().endsWith(ending))
                    .sorted()
                    .toList();
        } catch (NoSuchFileException deleted) {
            return List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ByteBuffer completeBatches(Path segment) {
        try {
            ByteBuffer bytes = read(segment);
            return bytes.slice(0, (int) end(bytes));
        } catch (NoSuchFileException deleted) {
            return ByteBuffer.allocate(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A mapping needs no heap. But on Windows, the broker could neither truncate nor delete the file until the next garbage collection. */
    private static ByteBuffer read(Path segment) throws IOException {
        if (!segment.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            return ByteBuffer.wrap(Files.readAllBytes(segment));
        }
        try (FileChannel file = FileChannel.open(segment)) {
            return file.map(FileChannel.MapMode.READ_ONLY, 0, file.size());
        }
    }

    private static long end(ByteBuffer bytes) {
        int position = 0;
        while (bytes.remaining() - position >= RecordBatch.HEADER_BYTES) {
            long size = RecordBatch.sizeAt(bytes, position);
            if (size < RecordBatch.HEADER_BYTES || position + size > bytes.remaining()) {
                break;
            }
            position += (int) size;
        }
        return position;
    }

    /** {@return the offset of the first record that is kept} */
    long startOffset() {
        long firstSegment = consistently(files -> files.isEmpty() ? 0 : baseOffset(files.get(0)));
        return Math.max(firstSegment, checkpoint("log-start-offset-checkpoint").orElse(0L));
    }

    /** {@return the end of the records that may be missing, because the broker has compacted them; exclusive} */
    long compactedEnd() {
        return checkpoint("cleaner-offset-checkpoint").orElse(0L);
    }

    /** {@return the first offset of the segment to which the broker appends} */
    long activeSegmentOffset() {
        return files(SEGMENT_ENDING).stream()
                .mapToLong(ReplicaFiles::baseOffset)
                .max()
                .orElse(0);
    }

    /** {@return the next offset to write} */
    long endOffset() {
        List<Path> files = files(SEGMENT_ENDING);
        if (files.isEmpty()) {
            return 0;
        }
        Path last = files.get(files.size() - 1);
        ByteBuffer bytes = completeBatches(last);
        long end = baseOffset(last);
        for (int position = 0; position < bytes.remaining(); ) {
            end = bytes.getLong(position) + bytes.getInt(position + RecordBatch.LAST_OFFSET_DELTA_AT) + 1;
            position += (int) RecordBatch.sizeAt(bytes, position);
        }
        return end;
    }

    private static long baseOffset(Path segment) {
        String name = String.valueOf(segment.getFileName());
        return Long.parseLong(name.substring(0, name.length() - SEGMENT_ENDING.length()));
    }

    /** {@return the high watermark that the broker has written last; it may know a higher one} */
    long highWatermark() {
        return checkpoint("replication-offset-checkpoint").orElse(0L);
    }

    /** {@return the leader epochs in which the replica has got records} */
    List<Integer> leaderEpochs() {
        return lines(disk.resolve(partition).resolve("leader-epoch-checkpoint")).stream()
                .skip(2)
                .map(line -> Integer.valueOf(line.substring(0, line.indexOf(' '))))
                .toList();
    }

    /** The lines of these files are "topic partition offset", after two lines with the version and the number of lines. */
    private Optional<Long> checkpoint(String file) {
        int dash = partition.lastIndexOf('-');
        String line = partition.substring(0, dash) + " " + partition.substring(dash + 1) + " ";
        return lines(disk.resolve(file)).stream()
                .filter(each -> each.startsWith(line))
                .findFirst()
                .map(each -> Long.parseLong(each.substring(line.length())));
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file, StandardCharsets.UTF_8);
        } catch (NoSuchFileException notWritten) {
            return List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
