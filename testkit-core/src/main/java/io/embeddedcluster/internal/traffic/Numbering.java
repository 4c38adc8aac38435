package io.embeddedcluster.internal.traffic;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The keys and values of one traffic. Records are numbered from 0, and take the keys in turn.
 *
 * @param name distinguishes these records from those of other producers, also from the records of an earlier run in the same topic
 * @param keys one key for each partition
 */
public record Numbering(String name, List<String> keys) {

    private static final int MURMUR_SEED = 0x9747b28c;
    private static final int MURMUR_FACTOR = 0x5bd1e995;

    /** {@return a numbering with a new name, whose keys Kafka's default partitioner spreads over all partitions} */
    public static Numbering forPartitions(int partitionCount) {
        SortedMap<Integer, String> keys = new TreeMap<>();
        for (int candidate = 0; keys.size() < partitionCount; candidate++) {
            String key = "key-" + candidate;
            keys.putIfAbsent((murmur2(key) & Integer.MAX_VALUE) % partitionCount, key);
        }
        return new Numbering("traffic-" + UUID.randomUUID().toString().substring(0, 8), List.copyOf(keys.values()));
    }

    /** MurmurHash2, which the public API of Kafka's client does not offer. */
    private static int murmur2(String key) {
        ByteBuffer bytes = ByteBuffer.wrap(key.getBytes(StandardCharsets.UTF_8)).order(ByteOrder.LITTLE_ENDIAN);
        int hash = MURMUR_SEED ^ bytes.remaining();
        while (bytes.remaining() >= Integer.BYTES) {
            int word = bytes.getInt() * MURMUR_FACTOR;
            hash = hash * MURMUR_FACTOR ^ (word ^ word >>> 24) * MURMUR_FACTOR;
        }
        if (bytes.hasRemaining()) {
            for (int shift = 0; bytes.hasRemaining(); shift += Byte.SIZE) {
                hash ^= Byte.toUnsignedInt(bytes.get()) << shift;
            }
            hash *= MURMUR_FACTOR;
        }
        hash = (hash ^ hash >>> 13) * MURMUR_FACTOR;
        return hash ^ hash >>> 15;
    }

    int keyIndex(int number) {
        return number % keys.size();
    }

    String key(int number) {
        return keys.get(keyIndex(number));
    }

    String value(int number) {
        return name + " " + number;
    }

    /** {@return the number of the record with this value; empty if the record comes from another producer} */
    OptionalInt numberOf(@Nullable String value) {
        if (value == null || !value.startsWith(name + " ")) {
            return OptionalInt.empty();
        }
        try {
            return OptionalInt.of(Integer.parseUnsignedInt(value.substring(name.length() + 1)));
        } catch (NumberFormatException changedByAnApplication) {
            return OptionalInt.empty();
        }
    }
}
