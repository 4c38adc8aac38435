package io.embeddedcluster;

import io.embeddedcluster.internal.engine.kafka.RecordTexts;
import io.embeddedcluster.internal.engine.kafka.StoredBatch;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** The records of a topic. The list decodes a batch when a test reads it, so a topic can be larger than the heap. Threading: any thread. */
final class RecordList extends AbstractList<CommittedRecord> {

    record Part(int partition, StoredBatch batch) {}

    /** @param firstIndex the index of the first record in the whole list */
    private record Decoded(int firstIndex, List<CommittedRecord> records) {

        boolean has(int index) {
            return index >= firstIndex && index - firstIndex < records.size();
        }
    }

    private final String topic;
    private final List<Part> parts;
    private final RecordTexts texts;

    /** The index of the first record of each part, and then the size of the list. */
    private final int[] firstIndexes;

    private volatile Decoded latest = new Decoded(0, List.of());

    RecordList(String topic, List<Part> parts, RecordTexts texts) {
        this.topic = topic;
        this.parts = parts;
        this.texts = texts;
        firstIndexes = new int[parts.size() + 1];
        for (int i = 0; i < parts.size(); i++) {
            firstIndexes[i + 1] =
                    Math.addExact(firstIndexes[i], parts.get(i).batch().count());
        }
    }

    @Override
    public int size() {
        return firstIndexes[parts.size()];
    }

    @Override
    public CommittedRecord get(int index) {
        Objects.checkIndex(index, size());
        Decoded decoded = latest;
        if (!decoded.has(index)) {
            int found = Arrays.binarySearch(firstIndexes, index);
            decoded = decode(found >= 0 ? found : -found - 2);
            latest = decoded;
        }
        return decoded.records().get(index - decoded.firstIndex());
    }

    private Decoded decode(int partIndex) {
        Part part = parts.get(partIndex);
        return new Decoded(
                firstIndexes[partIndex],
                part.batch().records().get().stream()
                        .map(record -> new CommittedRecord(topic, part.partition(), record, texts))
                        .toList());
    }
}
