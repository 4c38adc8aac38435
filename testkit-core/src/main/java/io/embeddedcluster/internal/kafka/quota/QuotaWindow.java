package io.embeddedcluster.internal.kafka.quota;

import io.embeddedcluster.internal.kafka.config.BrokerConfig;

/**
 * The time over which a broker measures usage. A client may use the quota of this whole time in one burst.
 *
 * @param sampleCount the number of samples, including the sample that is not complete yet
 * @param sampleMillis the length of one sample
 */
record QuotaWindow(int sampleCount, long sampleMillis) {

    // Reference kafka#quotas: The brokers allow a client to use the quota of ten seconds in one burst: with a quota of
    // 1 MB/s, a client can send 10 MB at once. So a short test may never be throttled. To shorten the burst to one
    // second, add `quota.window.num=2` and `controller.quota.window.num=1` to `brokerConfig`.
    static QuotaWindow of(QuotaType type, BrokerConfig config) {
        return type == QuotaType.CONTROLLER_MUTATION_RATE
                ? new QuotaWindow(
                        config.intValue("controller.quota.window.num"),
                        config.intValue("controller.quota.window.size.seconds") * 1000L)
                : new QuotaWindow(
                        config.intValue("quota.window.num"), config.intValue("quota.window.size.seconds") * 1000L);
    }

    /** {@return the length of all samples} */
    double millis() {
        return (double) sampleCount * sampleMillis;
    }

    /** {@return the length of the complete samples} */
    double completeMillis() {
        return millis() - sampleMillis;
    }
}
