package io.embeddedcluster.redis.internal.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.host.Clock;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.redis.internal.history.AcknowledgedWrite;
import io.embeddedcluster.redis.internal.history.Branch.Reason;
import io.embeddedcluster.redis.internal.history.DataHistory;
import io.embeddedcluster.redis.internal.history.WriteLedger;
import io.embeddedcluster.redis.internal.history.WrittenKeys;
import io.embeddedcluster.redis.internal.slots.HashSlot;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The smallest history for each way to lose a write, and a similar one that loses nothing. */
class LossFinderTest {

    private static final NodeName MASTER = NodeName.of("redis", 1);
    private static final NodeName REPLICA = NodeName.of("redis", 2);

    private static final Bytes CART = Bytes.of("cart:7");

    private final WriteLedger ledger = new WriteLedger();
    private final DataHistory master = new DataHistory(ledger, MASTER, new TestClock());
    private final DataHistory replica = new DataHistory(ledger, REPLICA, new TestClock());
    private long millis;

    private final class TestClock implements Clock {
        @Override
        public long nanos() {
            return millis * 1_000_000;
        }

        @Override
        public long wallMillis() {
            return millis;
        }
    }

    @BeforeEach
    void start() {
        master.begin(Reason.START, "a", 0);
        replica.begin(Reason.START, "b", 0);
        replica.take(master.mark());
    }

    private AcknowledgedWrite write(boolean isDurable) {
        master.advance();
        return new AcknowledgedWrite(
                master.position(), "set", new WrittenKeys(CART, List.of(CART), List.of()), 0, 1204, millis, isDurable);
    }

    private Optional<Loss> find(AcknowledgedWrite write, DataHistory present) {
        return find(write, new ServerView(REPLICA, present.position(), true, Optional.empty(), Optional.empty()));
    }

    private Optional<Loss> find(AcknowledgedWrite write, ServerView... servers) {
        return new LossFinder(ledger, List.of(servers), Set.of()).find(MASTER, write);
    }

    private void promote() {
        millis += 10;
        replica.begin(Reason.PROMOTION, "c", 904);
    }

    @Test
    void writeThatTheNewMasterHasIsKept() {
        AcknowledgedWrite write = write(false);
        replica.advance();
        promote();

        assertThat(find(write, replica)).isEmpty();
    }

    @Test
    void masterEndedBeforeItsReplicaHadTheWrite() {
        AcknowledgedWrite write = write(false);
        promote();

        Loss loss = find(write, replica).orElseThrow();

        assertThat(loss.isBrokenPromise()).isFalse();
        assertThat(loss.write().cause()).isEqualTo(LossKind.NOT_REPLICATED);
        assertThat(loss.write().story())
                .isEqualTo("redis-1 acknowledged SET cart:7 at offset 1204; redis-2 was promoted at offset 904,"
                        + " without this write, and no WAIT had confirmed that redis-2 has it");
    }

    @Test
    void masterWasCutOff() {
        AcknowledgedWrite write = write(false);
        promote();
        master.seen();

        assertThat(find(write, replica).orElseThrow().write().story())
                .isEqualTo("redis-1 acknowledged SET cart:7 at offset 1204 while it was cut off; redis-2 was promoted"
                        + " at offset 904");
    }

    @Test
    void masterDidNotKnowItsSuccessor() {
        promote();
        millis += 30;
        AcknowledgedWrite write = write(false);

        assertThat(find(write, replica).orElseThrow().write().story())
                .isEqualTo("redis-1 acknowledged SET cart:7 at offset 1204, 30 ms after redis-2 was promoted at"
                        + " offset 904");
    }

    @Test
    void promotedReplicaMustHaveWhatItHasConfirmed() {
        AcknowledgedWrite write = write(false);
        master.confirmed("a", "redis-2", 1204);
        promote();

        Loss loss = find(write, replica).orElseThrow();

        assertThat(loss.isBrokenPromise()).isTrue();
        assertThat(loss.write().story()).contains("WAIT had confirmed that redis-2 has it");
    }

    @Test
    void replicaThatHasNotConfirmedCanLoseTheWrite() {
        AcknowledgedWrite write = write(false);
        master.confirmed("a", "redis-3", 1204);
        master.confirmed("a", "redis-2", 1203);
        promote();

        assertThat(find(write, replica).orElseThrow().isBrokenPromise()).isFalse();
    }

    @Test
    void replicaCopiesAMasterThatStartedWithoutData() {
        AcknowledgedWrite write = write(true);
        replica.advance();
        master.confirmed("a", "redis-2", 1204);
        DataHistory restarted = new DataHistory(ledger, MASTER, new TestClock());
        restarted.begin(Reason.START, "d", 0);
        replica.take(restarted.mark());

        Loss loss = find(write, replica).orElseThrow();

        assertThat(loss.isBrokenPromise()).isFalse();
        assertThat(loss.write().cause()).isEqualTo(LossKind.STARTED_EMPTY);
        assertThat(loss.write().story()).endsWith("; redis-1 started without data");
    }

    @Test
    void syncedWriteMustBeOnTheDisk() {
        var mark = master.mark();
        AcknowledgedWrite synced = write(true);
        AcknowledgedWrite unsynced = write(false);
        DataHistory restarted = new DataHistory(ledger, MASTER, new TestClock());
        restarted.take(mark);
        restarted.begin(Reason.RESTART, "d", 0);

        assertThat(find(synced, restarted).orElseThrow().isBrokenPromise()).isTrue();
        assertThat(find(unsynced, restarted).orElseThrow().isBrokenPromise()).isFalse();
    }

    @Test
    void movedSlotKeepsItsWrites() {
        AcknowledgedWrite write = write(false);
        int slot = HashSlot.of(CART);
        ServerView target = owner(slot);
        master.release(slot, List.of());

        assertThat(find(write, target)).isEmpty();
    }

    @Test
    void keyThatWasLeftInAMovedSlotIsLost() {
        AcknowledgedWrite write = write(false);
        int slot = HashSlot.of(CART);
        ServerView target = owner(slot);
        master.release(slot, List.of(CART));

        assertThat(find(write, target).orElseThrow().write().cause()).isEqualTo(LossKind.SLOT_MOVED);
    }

    private ServerView owner(int slot) {
        DataHistory other = new DataHistory(ledger, REPLICA, new TestClock());
        other.begin(Reason.START, "e", 0);
        BitSet owned = new BitSet();
        owned.set(slot);
        return new ServerView(
                REPLICA,
                other.position(),
                true,
                Optional.empty(),
                Optional.of(new ServerView.Slots(owned, new BitSet(), 1)));
    }

    @Test
    void slotWithoutAMasterCannotBeChecked() {
        AcknowledgedWrite write = write(false);

        assertThatThrownBy(() -> find(write))
                .isInstanceOf(EngineException.class)
                .hasMessageStartingWith("cannot check redis-1 acknowledged SET cart:7");
    }
}
