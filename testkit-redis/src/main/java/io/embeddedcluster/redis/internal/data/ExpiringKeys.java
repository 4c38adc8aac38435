package io.embeddedcluster.redis.internal.data;

import io.embeddedcluster.redis.internal.wire.Bytes;

/** The keys of one database that have an expiry, and the sum of their expiries. */
final class ExpiringKeys {

    final ScannableMap<Long> expiries = new ScannableMap<>();

    /** The sums of the high and the low halves of the expiries, which no number of keys can overflow. */
    private long highSum;

    private long lowSum;

    /** Sets when a key expires, in milliseconds since 1970, or {@link KeyEntry#NEVER}. */
    void set(Bytes key, long millis) {
        Long former = millis == KeyEntry.NEVER ? expiries.remove(key) : expiries.put(key, millis);
        if (former != null) {
            count(former, -1);
        }
        if (millis != KeyEntry.NEVER) {
            count(millis, 1);
        }
    }

    private void count(long millis, int sign) {
        highSum += sign * (millis >> Integer.SIZE);
        lowSum += sign * Integer.toUnsignedLong((int) millis);
    }

    /** {@return the average expiry in milliseconds since 1970; 0 without keys} */
    long averageMillis() {
        return Math.round(
                (Math.scalb((double) highSum, Integer.SIZE) + (double) lowSum) / Math.max(1, expiries.size()));
    }

    long heapBytes() {
        return expiries.heapBytes() + (long) expiries.size() * 3 * Long.BYTES;
    }
}
