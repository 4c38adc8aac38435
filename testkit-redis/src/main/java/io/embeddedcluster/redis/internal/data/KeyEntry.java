package io.embeddedcluster.redis.internal.data;

import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.HeapCost;
import org.jspecify.annotations.Nullable;

/** The value of one key, with its uses. */
final class KeyEntry {

    static final long NEVER = Long.MIN_VALUE;

    /** As in Redis with its defaults: the counter of a new key, the highest counter, and how much rarer each further step is. */
    private static final int FIRST_FREQUENCY = 5;

    private static final int HIGHEST_FREQUENCY = 255;
    private static final int LOG_FACTOR = 10;
    private static final double DECAY_MILLIS = 60_000;

    private static final int ENTRY_HEAP_BYTES = 32;

    /** The bytes of a string that no command has changed in place, because most keys have such a value. Otherwise a {@link Measured}. */
    private Object content;

    /** Whether {@link ExpiringKeys} has the key. */
    boolean hasExpiry;

    long lastUseMillis;

    /** Redis raises a whole counter by chance. This counter rises by the chance itself. */
    float frequency = FIRST_FREQUENCY;

    KeyEntry(Value value, long nowMillis) {
        this.content = contentOf(value);
        this.lastUseMillis = nowMillis;
    }

    private static Object contentOf(Value value) {
        return value instanceof StringValue string && !string.isRaw()
                ? string.bytes().array()
                : new Measured(value);
    }

    Value value() {
        return content instanceof byte[] string ? new StringValue(Bytes.wrap(string)) : ((Measured) content).value;
    }

    /** {@return the value, as an object that the entry keeps} */
    Value valueForChange() {
        if (content instanceof byte[]) {
            content = new Measured(value(), memoryBytes(), heapBytes() - ENTRY_HEAP_BYTES);
        }
        return value();
    }

    void setValue(Value value) {
        content = contentOf(value);
    }

    /** {@return the value if it is a hash with fields that expire} */
    @Nullable
    HashValue hashWithExpiries() {
        return content instanceof Measured measured && measured.value instanceof HashValue hash && hash.hasExpiries()
                ? hash
                : null;
    }

    /** {@return {@link Value#memoryBytes} at the last change} */
    long memoryBytes() {
        return content instanceof byte[] string ? string.length : ((Measured) content).memoryBytes;
    }

    /** {@return the heap for this entry and its value at the last change} */
    long heapBytes() {
        return ENTRY_HEAP_BYTES
                + (content instanceof byte[] string ? HeapCost.ofArray(string.length) : ((Measured) content).heapBytes);
    }

    void use(long nowMillis) {
        double left = frequencyAt(nowMillis);
        frequency =
                (float) Math.min(HIGHEST_FREQUENCY, left + 1 / (Math.max(0, left - FIRST_FREQUENCY) * LOG_FACTOR + 1));
        lastUseMillis = nowMillis;
    }

    double frequencyAt(long nowMillis) {
        return Math.max(0, frequency - (nowMillis - lastUseMillis) / DECAY_MILLIS);
    }

    /** A value, and the bytes with which it counts for its database. */
    private record Measured(Value value, long memoryBytes, long heapBytes) {

        Measured(Value value) {
            this(value, value.memoryBytes(), ENTRY_HEAP_BYTES + value.heapBytes());
        }
    }
}
