package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import java.nio.file.Files;
import java.nio.file.Path;

/** The threads and the memory of new servers that no client has used yet. */
final class Footprint implements Measurement {

    private static final double BYTES_PER_MEBIBYTE = 1 << 20;
    private static final double KIBIBYTES_PER_MEBIBYTE = 1 << 10;

    /** The file in which Linux reports the memory of this process. */
    private static final Path STATUS = Path.of("/proc/self/status");

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        int threadsBefore = Thread.getAllStackTraces().size();
        long heapBefore = Heap.usedBytes();
        peer.start();
        figures.add("threads", Unit.COUNT, Thread.getAllStackTraces().size() - threadsBefore);
        figures.add("heap after a collection", Unit.MEBIBYTES, (Heap.usedBytes() - heapBefore) / BYTES_PER_MEBIBYTE);
        if (Files.exists(STATUS)) {
            figures.add("memory of the process", Unit.MEBIBYTES, residentKibibytes() / KIBIBYTES_PER_MEBIBYTE);
        }
    }

    private static long residentKibibytes() throws Exception {
        return Files.readAllLines(STATUS).stream()
                .filter(line -> line.startsWith("VmRSS:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .findFirst()
                .orElseThrow();
    }
}
