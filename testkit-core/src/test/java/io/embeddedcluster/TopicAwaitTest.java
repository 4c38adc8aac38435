package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** When a partition counts as in sync while a producer writes to it, so that its follower is always slightly behind. */
class TopicAwaitTest {

    private final Map<Integer, Long> ends = new HashMap<>();

    @Test
    void aFollowerNeedsTheRecordsFromBeforeTheWait() {
        assertThat(hasWhatThereWas(10, 8)).isFalse();
        assertThat(hasWhatThereWas(20, 9)).isFalse();
        assertThat(hasWhatThereWas(30, 10)).isTrue();
    }

    @Test
    void aFollowerWithRecordsThatItsLeaderLacksIsNotInSync() {
        assertThat(hasWhatThereWas(10, 11)).isFalse();
        assertThat(hasWhatThereWas(10, 10)).isTrue();
    }

    @Test
    void aFollowerThatAnswersAfterItsLeaderMayHaveTheNextRecords() {
        assertThat(hasWhatThereWas(10, 12)).isFalse();
        assertThat(hasWhatThereWas(20, 22)).isTrue();
    }

    @Test
    void aLeaderThatHasLessThanTheFormerIsCaughtUpWith() {
        assertThat(hasWhatThereWas(10, 5)).isFalse();
        assertThat(hasWhatThereWas(7, 7)).isTrue();
    }

    private boolean hasWhatThereWas(long leaderEnd, long followerEnd) {
        long committed = Math.min(leaderEnd, followerEnd);
        return TopicAwait.hasWhatThereWas(
                new PartitionView(
                        0,
                        OptionalInt.of(1),
                        0,
                        List.of(1, 2),
                        List.of(),
                        List.of(),
                        List.of(
                                new ReplicaView(1, true, leaderEnd, committed, OptionalInt.of(0)),
                                new ReplicaView(2, true, followerEnd, committed, OptionalInt.empty()))),
                ends);
    }
}
