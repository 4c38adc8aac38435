package io.embeddedcluster.internal.kafka.quota;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.metrics.stats.Rate;
import org.apache.kafka.common.metrics.stats.SimpleRate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A real broker measures usage with classes of Kafka's client. Our classes give the same throttle times for random usage. */
class UsageTest {

    private static final double LIMIT = 1_000;
    private static final int STEPS = 3_000;

    private final Random random = new Random(1);
    private long nowMillis = 1_000_000;

    private static MetricConfig config(int samples, int seconds) {
        return new MetricConfig()
                .samples(samples)
                .timeWindow(seconds, TimeUnit.SECONDS)
                .quota(org.apache.kafka.common.metrics.Quota.upperBound(LIMIT));
    }

    /** Lets some time pass, and returns an amount. On average, the amounts are near the limit. */
    private int step() {
        nowMillis += random.nextInt(300) == 0 ? 60_000 : random.nextInt(200);
        return random.nextInt(100) == 0 ? 5_000 : random.nextInt(120);
    }

    @ParameterizedTest
    @CsvSource({"11, 1", "2, 1", "5, 3"})
    void aWindowMeasuresSteadyReplicationAsKafkasSimpleRate(int samples, int seconds) {
        MetricConfig config = config(samples, seconds);
        SimpleRate real = new SimpleRate();
        RateWindow ours = new RateWindow(new QuotaWindow(samples, seconds * 1000L));
        for (int i = 0; i < STEPS; i++) {
            nowMillis += random.nextInt(200);
            int amount = random.nextInt(5_000);
            real.record(config, amount, nowMillis);
            ours.add(amount, nowMillis);

            assertThat(ours.rateSinceOldestSample(nowMillis)).isCloseTo(real.measure(config, nowMillis), within(0.001));
        }
    }

    @ParameterizedTest
    @CsvSource({"11, 1", "2, 1", "5, 3"})
    void aWindowThrottlesAsKafkasRate(int samples, int seconds) {
        MetricConfig config = config(samples, seconds);
        Rate real = new Rate();
        Usage ours = new RateWindow(new QuotaWindow(samples, seconds * 1000L));
        int throttled = 0;
        for (int i = 0; i < STEPS; i++) {
            int amount = step();
            real.record(config, amount, nowMillis);
            ours.add(amount, LIMIT, nowMillis);

            double excess = (real.measure(config, nowMillis) - LIMIT) / LIMIT * real.windowSize(config, nowMillis);
            throttled += compare(i, ours, excess);
        }
        assertThat(throttled).isBetween(STEPS / 10, STEPS * 9 / 10);
    }

    @ParameterizedTest
    @CsvSource({"11, 1", "1, 1", "2, 3"})
    void aBucketThrottlesAsKafkasTokenBucket(int samples, int seconds) {
        MetricConfig config = config(samples, seconds);
        var real = new org.apache.kafka.common.metrics.stats.TokenBucket();
        Usage ours = new TokenBucket(new QuotaWindow(samples, seconds * 1000L), nowMillis);
        int throttled = 0;
        for (int i = 0; i < STEPS; i++) {
            int amount = step();
            real.record(config, amount, nowMillis);
            ours.add(amount, LIMIT, nowMillis);

            throttled += compare(i, ours, -real.measure(config, nowMillis) / LIMIT * 1000);
        }
        assertThat(throttled).isBetween(STEPS / 10, STEPS * 9 / 10);
    }

    /** Returns 1 if the client is throttled. */
    private int compare(int step, Usage ours, double realExcessMillis) {
        long millis = ours.excessMillis(LIMIT, nowMillis);
        assertThat((double) millis).as("step %d", step).isCloseTo(Math.max(0, realExcessMillis), within(1.0));
        return Long.signum(millis);
    }
}
