package io.embeddedcluster.redis.internal.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.embeddedcluster.check.Anomaly;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.journal.EventJournal;
import io.embeddedcluster.redis.internal.history.WriteLedger;
import io.embeddedcluster.redis.internal.history.WriteLedger.Election;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class RedisCheckerTest {

    private final WriteLedger ledger = new WriteLedger();
    private final RedisChecker checker = new RedisChecker(ledger, new NoServers());

    private void elect(int winner, long epoch, int fromSlot, int toSlot) {
        BitSet slots = new BitSet();
        slots.set(fromSlot, toSlot + 1);
        ledger.elected(new Election(NodeName.of("redis", winner), epoch, slots));
    }

    @Test
    void slotWithTwoWinnersInOneEpochIsFound() {
        elect(4, 7, 0, 100);
        elect(5, 7, 90, 200);

        assertThat(checker.check().anomalies())
                .containsExactly(new Anomaly(
                        "two-masters", "redis-4 and redis-5 both won 11 slots in epoch 7, the first is slot 90"));
        assertThat(findings())
                .extracting(Finding::name, Finding::status)
                .containsExactly(tuple("two-masters", Finding.Status.BROKEN));
    }

    @Test
    void electionsOfOtherSlotsOrInOtherEpochsAreRight() {
        elect(4, 7, 0, 100);
        elect(5, 8, 0, 100);
        elect(6, 7, 101, 200);

        assertThat(checker.check().anomalies()).isEmpty();
        assertThat(findings()).isEmpty();
    }

    private List<Finding> findings() {
        return new RedisFindings(ledger, new NoServers(), new EventJournal(() -> 0)).after(Map.of());
    }

    /** A cluster that does not run. */
    private static final class NoServers implements Servers {

        @Override
        public List<ServerView> views() {
            return List.of();
        }

        @Override
        public Optional<DataDigest> digest(NodeName node) {
            return Optional.empty();
        }

        @Override
        public NavigableMap<String, Long> keyDigests(NodeName node) {
            return Collections.emptyNavigableMap();
        }

        @Override
        public Set<NodeName> lyingDisks() {
            return Set.of();
        }

        @Override
        public List<Throwable> defects() {
            return List.of();
        }

        @Override
        public void record(LossStory write) {
            throw new AssertionError(write);
        }

        @Override
        public boolean await(String what, BooleanSupplier condition) {
            return condition.getAsBoolean();
        }
    }
}
