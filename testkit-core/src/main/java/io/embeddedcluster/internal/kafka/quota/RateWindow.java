package io.embeddedcluster.internal.kafka.quota;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Measures a rate over a sliding window of samples. A sample begins with its first amount, and counts until its last amount is older than
 * the window.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-13+-+Quotas KIP-13
 */
final class RateWindow implements Usage {

    private final QuotaWindow window;
    private final Deque<Sample> samples = new ArrayDeque<>();

    RateWindow(QuotaWindow window) {
        this.window = window;
    }

    @Override
    public void add(double amount, double limit, long nowMillis) {
        add(amount, nowMillis);
    }

    void add(double amount, long nowMillis) {
        if (samples.isEmpty() || nowMillis - samples.getLast().firstMillis >= window.sampleMillis()) {
            if (samples.size() > window.sampleCount()) {
                samples.removeFirst();
            }
            samples.addLast(new Sample(nowMillis));
        }
        Sample newest = samples.getLast();
        newest.amount += amount;
        newest.lastMillis = nowMillis;
    }

    @Override
    public long excessMillis(double limit, long nowMillis) {
        double used = used(nowMillis);
        return samples.isEmpty() ? 0 : Math.max(0, Math.round(used / limit * 1000 - measuredMillis(nowMillis)));
    }

    /** {@return the amount per second since the oldest sample began} Missing samples do not count, so only one sample allows a burst. */
    double rateSinceOldestSample(long nowMillis) {
        double used = used(nowMillis);
        return samples.isEmpty()
                ? 0
                : used * 1000 / Math.max(window.sampleMillis(), nowMillis - samples.getFirst().firstMillis);
    }

    /** Drops the samples that have left the window, and adds up the others. */
    private double used(long nowMillis) {
        while (!samples.isEmpty() && nowMillis - samples.getFirst().lastMillis >= window.millis()) {
            samples.removeFirst();
        }
        double used = 0;
        for (Sample sample : samples) {
            used += sample.amount;
        }
        return used;
    }

    /** If the client has begun recently, the missing samples count as empty samples. */
    private double measuredMillis(long nowMillis) {
        long elapsed = nowMillis - samples.getFirst().firstMillis;
        return Math.max((double) elapsed, window.completeMillis() + elapsed % window.sampleMillis());
    }

    private static final class Sample {

        private final long firstMillis;
        private long lastMillis;
        private double amount;

        Sample(long firstMillis) {
            this.firstMillis = firstMillis;
        }
    }
}
