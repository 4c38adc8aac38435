package io.embeddedcluster.internal.kafka.quota;

import io.embeddedcluster.internal.host.Host;

/**
 * The usage of the clients that share one quota on one broker.
 *
 * <p>The journal gets one entry when the throttling begins. It gets another entry only if the quota has changed, or if the clients were not
 * throttled for a whole window.
 */
final class QuotaAccount {

    private final Host host;
    private final QuotaWindow window;
    private final Usage usage;
    private Quota quota;
    private double quietUntilMillis = Double.NEGATIVE_INFINITY;

    QuotaAccount(Host host, Quota quota, QuotaWindow window) {
        this.host = host;
        this.quota = quota;
        this.window = window;
        this.usage = quota.type() == QuotaType.CONTROLLER_MUTATION_RATE
                ? new TokenBucket(window, host.clock().millis())
                : new RateWindow(window);
    }

    /** Compares the usage with this quota from now on. */
    void obey(Quota present) {
        if (!present.equals(quota)) {
            quota = present;
            quietUntilMillis = Double.NEGATIVE_INFINITY;
        }
    }

    /** {@return the largest amount that a client without earlier usage gets at once} */
    double burst() {
        return quota.limit() * window.completeMillis() / 1000;
    }

    void add(double amount) {
        usage.add(amount, quota.limit(), host.clock().millis());
    }

    /** Returns how long a client must wait; 0 if it is within the quota. */
    int throttleMillis(String user, String clientId) {
        long now = host.clock().millis();
        // KIP-124: one slow request must not stop a client for longer than one sample.
        long longest = quota.type() == QuotaType.REQUEST_PERCENTAGE ? window.sampleMillis() : Integer.MAX_VALUE;
        int millis = (int) Math.min(usage.excessMillis(quota.limit(), now), Math.min(longest, Integer.MAX_VALUE));
        if (millis > 0) {
            if (now > quietUntilMillis) {
                String client = clientId.isEmpty() ? "a client without an id" : "client " + clientId;
                host.journal()
                        .record(
                                "client-throttled",
                                client + " is throttled: it exceeds the quota " + quota + " (user=" + user
                                        + " throttle.time.ms=" + millis + ")");
            }
            quietUntilMillis = now + millis + window.millis();
        }
        return millis;
    }
}
