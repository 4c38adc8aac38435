package io.embeddedcluster.internal.kafka.quota;

/**
 * A bucket that is full at first, and refills at the rate of the quota. It holds the quota of one window. One request can take more than
 * the bucket has, and the clients then wait until the debt is paid.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-599%3A+Throttle+Create+Topic%2C+Create+Partition+and+Delete+Topic+Operations
 *     KIP-599
 */
final class TokenBucket implements Usage {

    private final QuotaWindow window;
    private double tokens = Double.POSITIVE_INFINITY; // the first refill cuts this down to a full bucket
    private long refilledMillis;

    TokenBucket(QuotaWindow window, long nowMillis) {
        this.window = window;
        this.refilledMillis = nowMillis;
    }

    @Override
    public void add(double amount, double limit, long nowMillis) {
        refill(limit, nowMillis);
        tokens -= amount;
    }

    @Override
    public long excessMillis(double limit, long nowMillis) {
        refill(limit, nowMillis);
        return Math.max(0, Math.round(-tokens / limit * 1000));
    }

    private void refill(double limit, long nowMillis) {
        tokens = Math.min(limit * window.millis() / 1000, tokens + limit * (nowMillis - refilledMillis) / 1000);
        refilledMillis = nowMillis;
    }
}
