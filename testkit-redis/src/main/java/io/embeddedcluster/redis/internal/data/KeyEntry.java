package io.embeddedcluster.redis.internal.data;

/** The value of one key, with its expiry and its uses. */
final class KeyEntry {

    static final long NEVER = Long.MIN_VALUE;

    /** As in Redis with its defaults: the counter of a new key, the highest counter, and how much rarer each further step is. */
    private static final int FIRST_FREQUENCY = 5;

    private static final int HIGHEST_FREQUENCY = 255;
    private static final int LOG_FACTOR = 10;
    private static final double DECAY_MILLIS = 60_000;

    Value value;
    long expiryMillis = NEVER;
    long lastUseMillis;

    /** The bytes with which the key counts for the memory of its database. */
    long countedBytes;

    /** Redis raises a whole counter by chance. This counter rises by the chance itself. */
    double frequency = FIRST_FREQUENCY;

    KeyEntry(Value value, long nowMillis) {
        this.value = value;
        this.lastUseMillis = nowMillis;
    }

    void use(long nowMillis) {
        double left = frequencyAt(nowMillis);
        frequency = Math.min(HIGHEST_FREQUENCY, left + 1 / (Math.max(0, left - FIRST_FREQUENCY) * LOG_FACTOR + 1));
        lastUseMillis = nowMillis;
    }

    double frequencyAt(long nowMillis) {
        return Math.max(0, frequency - (nowMillis - lastUseMillis) / DECAY_MILLIS);
    }
}
