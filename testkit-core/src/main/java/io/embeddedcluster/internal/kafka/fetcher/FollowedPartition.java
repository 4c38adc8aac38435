package io.embeddedcluster.internal.kafka.fetcher;

import io.embeddedcluster.internal.host.DiskException;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.internal.kafka.log.AppendResult;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.replica.FetchAnswer;
import io.embeddedcluster.internal.kafka.replica.FollowerAction;
import io.embeddedcluster.internal.kafka.replica.FollowerFetch;
import io.embeddedcluster.internal.kafka.replica.FollowerReplica;
import io.embeddedcluster.internal.kafka.replica.PartitionFetch;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A partition that this broker fetches from the leader, and whether it may be fetched now. */
final class FollowedPartition {

    /** How often a throttled partition looks at its quota, which an administrator can raise at any time. */
    private static final Duration THROTTLE_PAUSE = Duration.ofMillis(50);

    private final Host host;
    private final FetchSettings settings;
    private final FollowedReplica replica;
    private final FollowerReplica follower;
    private final TopicIdPartition key;
    private final Consumer<TopicPartition> onChange;
    private final Runnable onReady;
    private final FollowerAction.Handler actions = new Actions();
    private Timers.@Nullable Timer pause;
    private Timers.@Nullable Timer throttlePause;
    private boolean ready = true;
    private boolean hasCaughtUp;
    private OffsetsLookup offsetsLookup = OffsetsLookup.NONE;
    private int errorCount;

    /**
     * Begins to follow.
     *
     * @param onChange called after each change of the log or of the high watermark
     * @param onReady runs when the partition may be fetched again after a pause
     */
    FollowedPartition(
            Host host,
            FetchSettings settings,
            FollowedReplica replica,
            Consumer<TopicPartition> onChange,
            Runnable onReady) {
        this.host = host;
        this.settings = settings;
        this.replica = replica;
        this.follower = replica.follower();
        this.onChange = onChange;
        this.onReady = onReady;
        key = new TopicIdPartition(replica.topicId(), replica.topicPartition().partition());
        awaitFlush();
    }

    /**
     * Each fetch confirms to the leader the records that this log has. If the topic asks for a flush, the next fetch must therefore wait
     * for the flush.
     */
    private void awaitFlush() {
        if (!isFlushed()) {
            replica.log().whenConfirmed(replica.log().endOffset(), onReady);
        }
    }

    private boolean isFlushed() {
        return replica.log().confirmedEndOffset() == replica.log().endOffset();
    }

    TopicIdPartition key() {
        return key;
    }

    TopicPartition topicPartition() {
        return replica.topicPartition();
    }

    boolean isReady() {
        return ready && isFlushed();
    }

    /** {@return whether the next fetch must leave this partition out} If so, the partition reports when its quota allows a fetch again. */
    boolean waitsForQuota() {
        // KIP-73: a throttle never holds back a replica that has caught up, or the ISR would shrink.
        boolean mustWait = !hasCaughtUp && replica.throttle().isExceeded();
        if (mustWait && throttlePause == null) {
            throttlePause = host.timers().schedule(THROTTLE_PAUSE, () -> {
                throttlePause = null;
                if (!waitsForQuota()) {
                    onReady.run();
                }
            });
        }
        return mustWait;
    }

    /** {@return whether the leader's offsets must be looked up} The caller must then do so: the next call returns false. */
    boolean takeOffsetsLookup() {
        boolean wanted = offsetsLookup == OffsetsLookup.NEEDED;
        if (wanted) {
            offsetsLookup = OffsetsLookup.SENT;
        }
        return wanted;
    }

    /** The connection is lost, so there will be no answer. */
    void connectionLost() {
        if (offsetsLookup != OffsetsLookup.NONE) {
            offsetsLookup = OffsetsLookup.NONE;
            ready = true;
        }
    }

    FollowerFetch nextFetch() {
        return follower.nextFetch();
    }

    /** {@return the next fetch, with the fields that only the request needs} */
    PartitionFetch request() {
        FollowerFetch next = follower.nextFetch();
        return new PartitionFetch(
                next.leaderEpoch(),
                next.fetchOffset(),
                next.lastFetchedEpoch(),
                next.logStartOffset(),
                settings.maxBytes(),
                follower.highWatermark());
    }

    void fetched(FollowerFetch asked, FetchAnswer answer) {
        run(follower.onFetched(asked, answer));
        if (answer.error() == ErrorCode.NONE) {
            hasCaughtUp = replica.log().endOffset() >= answer.highWatermark();
        }
    }

    void leaderOffsets(long startOffset, long endOffset) {
        offsetsLookup = OffsetsLookup.NONE;
        run(follower.onLeaderOffsets(startOffset, endOffset));
    }

    /** The leader has refused to return its offsets. */
    void leaderOffsetsRefused() {
        offsetsLookup = OffsetsLookup.NONE;
        pauseAfterError();
    }

    void end() {
        if (pause != null) {
            pause.cancel();
        }
        if (throttlePause != null) {
            throttlePause.cancel();
        }
    }

    private void run(List<FollowerAction> toDo) {
        toDo.forEach(action -> action.applyTo(actions));
    }

    private AppendResult appended(ByteBuffer records, int leaderEpoch) {
        AppendResult result;
        try {
            result = replica.log().appendAsFollower(records, leaderEpoch);
        } catch (DiskException e) {
            result =
                    new AppendResult.Rejected(ErrorCode.KAFKA_STORAGE_ERROR, String.valueOf(e.getMessage()), List.of());
        }
        return result.<AppendResult>fold(appended -> appended, this::rejected);
    }

    private AppendResult rejected(AppendResult.Rejected rejected) {
        host.journal()
                .record(
                        "follower-append-refused",
                        "topicPartition=" + replica.topicPartition() + " error=" + rejected.error() + " "
                                + rejected.message());
        return rejected;
    }

    private void pauseAfterError() {
        ready = false;
        errorCount++;
        pause = host.timers().schedule(settings.backoff(errorCount), () -> {
            ready = true;
            onReady.run();
        });
    }

    /** Carries out the actions that {@link FollowerReplica} returns. */
    private final class Actions implements FollowerAction.Handler {

        @Override
        public void append(FollowerAction.Append append) {
            replica.throttle().count(append.records().remaining());
            run(follower.onAppended(appended(append.records(), append.leaderEpoch())));
            awaitFlush();
            onChange.accept(replica.topicPartition());
        }

        @Override
        public void truncate(FollowerAction.Truncate truncate) {
            replica.log().truncateTo(truncate.offset());
            run(follower.onTruncated());
        }

        @Override
        public void restart(FollowerAction.Restart restart) {
            replica.log().truncateFullyAndStartAt(restart.offset());
            run(follower.onTruncated());
        }

        @Override
        public void raiseLogStart(FollowerAction.RaiseLogStart raise) {
            replica.log().followStartOffset(raise.offset(), raise.matchingEnd(), follower.leaderEpoch());
        }

        @Override
        public void askLeaderOffsets(FollowerAction.AskLeaderOffsets ask) {
            ready = false;
            offsetsLookup = OffsetsLookup.NEEDED;
        }

        @Override
        public void fetch(FollowerAction.Fetch fetch) {
            ready = true;
            errorCount = 0;
            onChange.accept(replica.topicPartition());
        }

        @Override
        public void fetchLater(FollowerAction.FetchLater later) {
            pauseAfterError();
        }

        @Override
        public void awaitNewState(FollowerAction.AwaitNewState await) {
            ready = false;
        }
    }

    private enum OffsetsLookup {
        NONE,
        NEEDED,
        SENT
    }
}
