package io.embeddedcluster.internal.kafka.quota;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.kafka.fixture.ManualHost;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The journal names a throttled client once. */
class QuotaAccountTest {

    private static final QuotaEntity ENTITY = new QuotaEntity("shop", QuotaEntity.DEFAULT);

    private final ManualHost host = new ManualHost();
    private final QuotaAccount account = new QuotaAccount(host, quota(1000), new QuotaWindow(11, 1000));

    private static Quota quota(double limit) {
        return new Quota(ENTITY, QuotaType.PRODUCER_BYTE_RATE, limit);
    }

    private int produce(int bytes) {
        account.add(bytes);
        return account.throttleMillis("shop", "till");
    }

    @Test
    void aClientThatStaysThrottledIsNamedOnce() {
        assertThat(produce(10_000)).isZero();
        assertThat(host.journalLines()).isEmpty();

        for (int i = 0; i < 5; i++) {
            host.advance(Duration.ofMillis(produce(30_000)));
        }

        assertThat(host.journalLines())
                .containsExactly("client-throttled client till is throttled: it exceeds the quota"
                        + " producer_byte_rate=1000 of user shop and the default client-id"
                        + " (user=shop throttle.time.ms=30000)");
    }

    @Test
    void aClientIsNamedAgainAfterAQuietWindowOrWithAnotherQuota() {
        host.advance(Duration.ofMillis(produce(30_000)).plusSeconds(12));
        produce(30_000);
        assertThat(host.journalLines()).hasSize(2);

        account.obey(quota(500));
        produce(1);
        assertThat(host.journalLines()).hasSize(3).last().asString().contains("producer_byte_rate=500 ");
    }
}
