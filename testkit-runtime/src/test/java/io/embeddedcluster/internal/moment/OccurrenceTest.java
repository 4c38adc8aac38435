package io.embeddedcluster.internal.moment;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestSubject;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The names of moments. */
class OccurrenceTest {

    private static void assertNames(String key, String present, String earlier) {
        RequestSubject subject = new RequestSubject("key", key);
        Occurrence set = new Occurrence(
                null,
                "redis-1",
                new EdgeRequest("SET", "", "", 0, new TreeSet<>(Set.of(subject)), false),
                RequestRole.WRITES,
                FaultType.Side.AFTER,
                Optional.empty());

        assertThat(set.name(subject)).isEqualTo("SET of key " + present);
        assertThat(set.describe(new ArmedFault.Aim("SET", 1, "outage")))
                .isEqualTo("SET of key " + present + " (call 1)");
        assertThat(set.isOf("SET of key " + present)).isTrue();
        assertThat(set.isOf("SET of key " + present + " by any client")).isTrue();
        assertThat(set.isOf("SET of key other")).isFalse();
        assertThat(MomentNames.comparable(present)).isEqualTo(MomentNames.comparable(earlier));
        assertThat(MomentNames.contains(present + " by shop", earlier + " by")).isTrue();
    }

    @Test
    void clientKeepsTheDigitsInsideItsWordsAndAnswersToItsMaskedName() {
        RequestSubject subject = new RequestSubject("topic", "orders");
        Occurrence fetch = new Occurrence(
                null,
                "broker-1",
                new EdgeRequest("FETCH", "", "consumer-e2e-17", 0, new TreeSet<>(Set.of(subject)), false),
                RequestRole.RECEIVES,
                FaultType.Side.AFTER,
                Optional.empty());

        assertThat(fetch.name(subject)).isEqualTo("FETCH of topic orders by client consumer-e2e-#");
        assertThat(fetch.isOf(fetch.name(subject))).isTrue();
        assertThat(fetch.isOf("FETCH of topic orders by client consumer-e#e-#")).isTrue();
        assertThat(fetch.isOf("FETCH of topic orders by client consumer-e3e-#")).isFalse();
    }

    @Test
    void binaryPartsHaveAMarkThatAnAcceptedFindMayLack() {
        String magic = new String(new byte[] {(byte) 0xac, (byte) 0xed}, StandardCharsets.UTF_8);

        assertNames(magic + "\0\5t\0\6visits", "[bytes]t[bytes]visits", magic + "??t??visits");
    }

    @Test
    void cutNameHasAMarkThatAnAcceptedFindMayLack() {
        String longest = "k".repeat(80);

        assertNames(longest, longest, longest);
        assertNames(longest + "k", longest + "[...]", longest);
    }

    /** A matcher that backtracks would need years. */
    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void partWithManyNumberSignsGetsItsAnswer() {
        String moment = "SET " + "1".repeat(100);

        assertThat(MomentNames.contains(moment, "#".repeat(30) + "!")).isFalse();
        assertThat(MomentNames.contains(moment, "#".repeat(30))).isTrue();
    }
}
