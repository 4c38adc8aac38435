package io.embeddedcluster.internal.judge.check;

import io.embeddedcluster.check.Anomaly;
import io.embeddedcluster.internal.judge.promise.SeenOnWire;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks one partition. The time is linear in the number of batches.
 *
 * <p>These are the anomalies:
 *
 * <ul>
 * <li>{@code lost-write}: an acknowledged batch is lost, and there was no unclean election that explains the loss.
 * <li>{@code duplicate-batch}: the log has the same batch of an idempotent producer twice.
 * <li>{@code diverged-replica}: two replicas have different records below their high watermarks.
 * <li>{@code falling-leader-epoch}: a batch has a lower leader epoch than an earlier batch.
 * <li>{@code damaged-log}: the bytes of a log are damaged.
 * </ul>
 */
public final class PartitionChecker {

    private PartitionChecker() {}

    /** {@return the anomalies and the allowed losses of a partition} */
    public static PartitionFindings check(PartitionTruth truth) {
        List<Anomaly> anomalies = new ArrayList<>();
        SortedMap<Integer, Integer> allowedLosses = new TreeMap<>();
        for (Loss loss : losses(truth)) {
            loss.uncleanEpoch(truth)
                    .ifPresentOrElse(
                            epoch -> allowedLosses.merge(epoch, 1, Integer::sum),
                            () -> anomalies.add(new Anomaly("lost-write", loss.promised + ", " + loss.problem)));
        }
        duplicates(truth, anomalies::add);
        damage(truth, anomalies::add);
        divergence(truth, anomalies::add);
        fallingLeaderEpochs(truth, anomalies::add);
        return new PartitionFindings(anomalies, allowedLosses);
    }

    /** {@return a description of each acknowledged batch that is not at its place in the leader's log, even if the loss is allowed} */
    public static List<String> lost(PartitionTruth truth) {
        return losses(truth).stream()
                .map(loss -> loss.promised + ", " + loss.problem)
                .toList();
    }

    /** An acknowledged batch that is not at its place in the log. */
    private record Loss(AcknowledgedBatch promised, String problem) {

        /** {@return the first unclean election after the acknowledgement, which explains the loss} */
        Optional<Integer> uncleanEpoch(PartitionTruth truth) {
            return truth.uncleanEpochs().tailSet(promised.nextEpoch()).stream().findFirst();
        }
    }

    private static List<Loss> losses(PartitionTruth truth) {
        Map<Long, LoggedBatch> byOffset = new HashMap<>();
        for (LoggedBatch batch : truth.leader().batches()) {
            byOffset.put(batch.baseOffset(), batch);
        }
        List<Loss> losses = new ArrayList<>();
        for (AcknowledgedBatch promised : truth.acknowledged()) {
            problemWith(promised, byOffset.get(promised.baseOffset()), truth)
                    .ifPresent(problem -> losses.add(new Loss(promised, problem)));
        }
        return losses;
    }

    /** {@return what is wrong with an acknowledged batch; empty if it is unchanged, or deleted as the topic allows} */
    private static Optional<String> problemWith(
            AcknowledgedBatch promised, @Nullable LoggedBatch present, PartitionTruth truth) {
        ReplicaLog leader = truth.leader();
        if (present == null) {
            return truth.released().mayBeGone(promised.lastOffset())
                    ? Optional.empty()
                    : Optional.of("is not in the log of the leader broker-" + leader.broker());
        }
        if (!isSame(promised, present)) {
            return Optional.of("was replaced by " + present);
        }
        int contents = promised.seen().contents();
        if (contents != SeenOnWire.UNKNOWN
                && present.contents() != SeenOnWire.UNKNOWN
                && contents != present.contents()
                && !truth.released().mayBeThinned(promised.lastOffset())) {
            return Optional.of(
                    "was replaced by other records at the same offsets, in leader epoch " + present.leaderEpoch());
        }
        return present.lastOffset() < leader.highWatermark()
                ? Optional.empty()
                : Optional.of("is above the high watermark " + leader.highWatermark());
    }

    /**
     * A batch of an idempotent producer is identified by its sequence. Its leader epoch can differ, because a later leader acknowledges the
     * same batch again if the producer retries. Other batches are identified by their leader epoch.
     */
    private static boolean isSame(AcknowledgedBatch promised, LoggedBatch present) {
        return present.lastOffset() == promised.lastOffset()
                && present.producer().equals(promised.producer())
                && (promised.producer().isIdempotent()
                        || !promised.isEpochKnown()
                        || present.leaderEpoch() == promised.leaderEpoch());
    }

    private static void duplicates(PartitionTruth truth, Consumer<Anomaly> found) {
        Map<ProducerSequence, LoggedBatch> seen = new HashMap<>();
        for (LoggedBatch batch : truth.leader().batches()) {
            if (!batch.producer().isIdempotent() || batch.producer().baseSequence() < 0) {
                continue;
            }
            LoggedBatch earlier = seen.putIfAbsent(batch.producer(), batch);
            if (earlier != null) {
                found.accept(new Anomaly(
                        "duplicate-batch",
                        truth.name() + ": " + batch.producer() + " is at offset " + earlier.baseOffset()
                                + " and again at offset " + batch.baseOffset()));
            }
        }
    }

    private static void damage(PartitionTruth truth, Consumer<Anomaly> found) {
        Stream.concat(Stream.of(truth.leader()), truth.followers().stream())
                .forEach(replica -> replica.damage()
                        .forEach(where -> found.accept(new Anomaly(
                                "damaged-log", truth.name() + ": broker-" + replica.broker() + " has " + where))));
    }

    private static void divergence(PartitionTruth truth, Consumer<Anomaly> found) {
        Map<Long, LoggedBatch> leaders = new HashMap<>();
        for (LoggedBatch batch : truth.leader().batches()) {
            leaders.put(batch.baseOffset(), batch);
        }
        for (ReplicaLog follower : truth.followers()) {
            long committed = Math.min(follower.highWatermark(), truth.leader().highWatermark());
            for (LoggedBatch batch : follower.batches()) {
                LoggedBatch leadersBatch = leaders.get(batch.baseOffset());
                if (batch.lastOffset() < committed && !isSame(batch, leadersBatch, truth.released())) {
                    found.accept(new Anomaly(
                            "diverged-replica",
                            truth.name() + ": broker-" + follower.broker() + " has " + batch
                                    + " where the leader broker-"
                                    + truth.leader().broker() + " has " + leadersBatch));
                    break;
                }
            }
        }
    }

    /** Each replica deletes and compacts its log at its own time. */
    private static boolean isSame(LoggedBatch followers, @Nullable LoggedBatch leaders, ReleasedRecords released) {
        if (leaders == null) {
            return released.mayBeGone(followers.lastOffset());
        }
        return released.mayBeThinned(followers.lastOffset())
                ? followers.isSameApartFromRecords(leaders)
                : followers.equals(leaders);
    }

    private static void fallingLeaderEpochs(PartitionTruth truth, Consumer<Anomaly> found) {
        LoggedBatch before = null;
        for (LoggedBatch batch : truth.leader().batches()) {
            if (before != null && batch.leaderEpoch() < before.leaderEpoch()) {
                found.accept(new Anomaly(
                        "falling-leader-epoch",
                        truth.name() + ": leader epoch " + batch.leaderEpoch() + " at offset " + batch.baseOffset()
                                + " follows leader epoch " + before.leaderEpoch() + " at offset "
                                + before.baseOffset()));
            }
            before = batch;
        }
    }
}
