package io.embeddedcluster.internal.kafka.replica;

import io.embeddedcluster.internal.kafka.log.EpochEnd;
import io.embeddedcluster.internal.kafka.log.LogView;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.replica.ReplicaEffect.CompleteProduce;
import io.embeddedcluster.internal.kafka.replica.ReplicaEffect.HighWatermarkRaised;
import io.embeddedcluster.internal.kafka.replica.ReplicaEffect.LowWatermarkRaised;
import io.embeddedcluster.internal.kafka.replica.ReplicaEffect.ProposeIsr;
import io.embeddedcluster.internal.kafka.rules.BrokerRules;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A replica that leads. It tracks the progress of its followers, raises the high watermark, proposes changes of the ISR, and completes
 * produce requests when their records are replicated.
 *
 * <p>Two sets of replicas matter. The <em>committed</em> ISR is the ISR in the cluster's metadata. The <em>maximal</em> ISR also has the
 * replica whose addition is proposed but not confirmed. The high watermark waits for the maximal ISR, because a proposal may be in force
 * before the leader receives the answer. A proposed removal counts only when it is confirmed.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-497%3A+Add+inter-broker+API+to+alter+ISR KIP-497: Add inter-broker API to alter ISR
 */
public final class LeaderReplica implements ReplicaRole {

    private final int nodeId;
    private final LogView log;
    private final BrokerRules rules;
    private final NavigableMap<Integer, FollowerProgress> followers = new TreeMap<>();
    /** Tickets of waiting produce requests; the key is the high watermark for which they wait. */
    private final NavigableMap<Long, List<Long>> waiting = new TreeMap<>();

    private final Optional<LeaderReplica> asLeader = Optional.of(this); // each request asks several times

    private ReplicaSettings settings;
    private Set<Integer> aliveBrokers;
    private int leaderEpoch;
    private int partitionEpoch;
    private long epochStartOffset;
    private long highWatermark;
    private List<Integer> committedIsr = List.of();
    private List<Integer> elr = List.of();
    private @Nullable ProposeIsr proposal;

    LeaderReplica(
            int nodeId,
            LogView log,
            ReplicaSettings settings,
            BrokerRules rules,
            long highWatermark,
            Set<Integer> aliveBrokers) {
        this.nodeId = nodeId;
        this.rules = rules;
        this.log = log;
        this.settings = settings;
        this.highWatermark = highWatermark;
        this.aliveBrokers = aliveBrokers;
        leaderEpoch = Replica.NO_EPOCH;
    }

    @Override
    public Optional<LeaderReplica> asLeader() {
        return asLeader;
    }

    @Override
    public Optional<FollowerReplica> asFollower() {
        return Optional.empty();
    }

    @Override
    public int leaderEpoch() {
        return leaderEpoch;
    }

    @Override
    public long highWatermark() {
        return highWatermark;
    }

    @Override
    public long promisedEnd() {
        return Math.max(highWatermark, epochStartOffset);
    }

    /** {@return the log end offset at which this leader's epoch began; exclusive end of the earlier epochs} */
    public long epochStartOffset() {
        return epochStartOffset;
    }

    /** {@return the version of the partition's state that this leader knows} */
    public int partitionEpoch() {
        return partitionEpoch;
    }

    /** {@return this broker's node id} */
    public int nodeId() {
        return nodeId;
    }

    /** {@return the offset before which no replica on a live broker has records; -1 if the start offset of a follower is unknown} */
    public long lowWatermark() {
        long lowest = log.startOffset();
        for (Map.Entry<Integer, FollowerProgress> follower : followers.entrySet()) {
            if (aliveBrokers.contains(follower.getKey())) {
                lowest = Math.min(lowest, follower.getValue().startOffset());
            }
        }
        return lowest;
    }

    /** {@return the followers in the ISR from which a consumer can read at this offset; the one with the most records comes first} */
    public List<Integer> inSyncFollowersWith(long offset) {
        return followers.entrySet().stream()
                .filter(follower -> committedIsr.contains(follower.getKey())
                        && follower.getValue().hasOffset(offset))
                .sorted(Map.Entry.comparingByValue(Comparator.comparingLong(FollowerProgress::endOffset)
                        .thenComparingLong(FollowerProgress::lastCaughtUpMillis)
                        .reversed()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** {@return the committed ISR} */
    public List<Integer> isr() {
        return committedIsr;
    }

    /** {@return whether another ISR is proposed, which may be in force already} */
    public boolean isIsrChanging() {
        return proposal != null;
    }

    /** {@return the committed ISR and the replica whose addition is not confirmed yet} */
    public List<Integer> maximalIsr() {
        ProposeIsr pending = proposal;
        return pending == null ? committedIsr : rules.maximalIsr(committedIsr, pending.isr());
    }

    /**
     * Checks whether a client may ask for the latest offset. Until the high watermark of a new leader has reached the start of its epoch,
     * it may be lower than the high watermark that the former leader has shown to consumers.
     *
     * @return NONE or OFFSET_NOT_AVAILABLE
     */
    public ErrorCode checkLatestOffset() {
        // KIP-207: Offsets returned by ListOffsetsResponse should be monotonically increasing
        return promisedEnd() > highWatermark ? ErrorCode.OFFSET_NOT_AVAILABLE : ErrorCode.NONE;
    }

    /**
     * Checks a produce request before its records are appended.
     *
     * @param acks the acks of the produce request: -1 for all, 0 or 1
     * @return NONE or NOT_ENOUGH_REPLICAS
     */
    public ErrorCode checkAppend(short acks) {
        return acks == -1 && isUnderMinIsr() ? ErrorCode.NOT_ENOUGH_REPLICAS : ErrorCode.NONE;
    }

    /** The leader has appended records, or appended records are now {@linkplain LogView#confirmedEndOffset confirmed}. */
    public List<ReplicaEffect> onAppended(long nowMillis) {
        return raiseHighWatermark(nowMillis);
    }

    /**
     * Completes a produce request with acks=all when its records are replicated, which may be at once.
     *
     * @param ticket identifies the request
     * @param requiredOffset the offset after the last record; exclusive
     */
    public List<ReplicaEffect> awaitReplication(long ticket, long requiredOffset) {
        waiting.computeIfAbsent(requiredOffset, offset -> new ArrayList<>(1)).add(ticket);
        return completeReplicated();
    }

    /** Removes a produce request that has timed out. Its records may still be replicated. */
    public void abandon(long ticket) {
        waiting.values().forEach(tickets -> tickets.remove((Long) ticket));
        waiting.values().removeIf(List::isEmpty);
    }

    /** {@return how many produce requests wait for replication} */
    public int waitingCount() {
        return waiting.values().stream().mapToInt(List::size).sum();
    }

    /**
     * A follower fetches. The caller must call this once for each fetch, when the request arrives, and not when a waiting fetch is tried
     * again.
     *
     * @param follower the follower's node id
     */
    public FetchVerdict onFollowerFetch(int follower, FollowerFetch fetch, long nowMillis) {
        FollowerProgress before = followers.get(follower);
        ErrorCode error = checkFetch(before != null, fetch);
        if (error != ErrorCode.NONE) {
            return new FetchVerdict.Refused(error);
        }
        Optional<EpochEnd> diverging = findDivergence(fetch);
        if (diverging.isPresent()) {
            return new FetchVerdict.Diverging(diverging.get());
        }
        if (fetch.fetchOffset() > log.endOffset()) {
            return new FetchVerdict.Refused(ErrorCode.OFFSET_OUT_OF_RANGE);
        }
        FollowerProgress progress = Objects.requireNonNull(before).afterFetch(fetch, log.endOffset(), nowMillis);
        if (before.isUnchangedBy(fetch) && isFullyReplicatedTo(follower)) {
            followers.put(follower, progress);
            return FetchVerdict.Accepted.NOTHING_NEW;
        }
        long lowWatermarkBefore = lowWatermark();
        followers.put(follower, progress);
        List<ReplicaEffect> effects = new ArrayList<>(expandIsr(follower, progress));
        long lowWatermark = lowWatermark();
        if (lowWatermark > Math.max(0, lowWatermarkBefore)) { // no deletion waits for offset 0
            effects.add(new LowWatermarkRaised(lowWatermark));
        }
        effects.addAll(raiseHighWatermark(nowMillis));
        return new FetchVerdict.Accepted(effects);
    }

    /**
     * {@return whether the follower has all records, and has just sent this fetch} Until this replica changes, more such fetches show only
     * that the follower is alive. The caller may then report only the last one, with {@link #onIdleFetch}.
     */
    public boolean isIdle(int follower, FollowerFetch fetch) {
        return repeats(follower, fetch)
                && fetch.fetchOffset() == log.endOffset()
                && proposal == null
                && isFullyReplicatedTo(follower);
    }

    /**
     * An {@linkplain #isIdle idle} follower has repeated its fetch. The caller must call this as soon as this replica has changed.
     *
     * @param fetchMillis the time of the last such fetch
     */
    public void onIdleFetch(int follower, FollowerFetch fetch, long fetchMillis) {
        if (repeats(follower, fetch)) {
            followers.computeIfPresent(
                    follower, (id, progress) -> progress.afterFetch(fetch, fetch.fetchOffset(), fetchMillis));
        }
    }

    private boolean repeats(int follower, FollowerFetch fetch) {
        FollowerProgress progress = followers.get(follower);
        return progress != null && progress.isUnchangedBy(fetch) && fetch.leaderEpoch() == leaderEpoch;
    }

    /** {@return whether all records are committed and the follower is in sync, so that a fetch without progress changes nothing} */
    private boolean isFullyReplicatedTo(int follower) {
        return highWatermark == log.endOffset() && waiting.isEmpty() && committedIsr.contains(follower);
    }

    private ErrorCode checkFetch(boolean isReplica, FollowerFetch fetch) {
        boolean saysEpoch = fetch.leaderEpoch() != Replica.NO_EPOCH;
        if (saysEpoch && fetch.leaderEpoch() != leaderEpoch) {
            return fetch.leaderEpoch() < leaderEpoch ? ErrorCode.FENCED_LEADER_EPOCH : ErrorCode.UNKNOWN_LEADER_EPOCH;
        }
        if (!isReplica) {
            return saysEpoch ? ErrorCode.UNKNOWN_LEADER_EPOCH : ErrorCode.NOT_LEADER_OR_FOLLOWER;
        }
        if (fetch.lastFetchedEpoch() >= 0
                && log.endOffsetFor(fetch.lastFetchedEpoch()).isUnknown()) {
            return ErrorCode.OFFSET_OUT_OF_RANGE;
        }
        return fetch.fetchOffset() < log.startOffset() ? ErrorCode.OFFSET_OUT_OF_RANGE : ErrorCode.NONE;
    }

    private Optional<EpochEnd> findDivergence(FollowerFetch fetch) {
        if (fetch.lastFetchedEpoch() < 0) {
            return Optional.empty();
        }
        EpochEnd end = log.endOffsetFor(fetch.lastFetchedEpoch());
        return rules.hasDiverged(fetch.lastFetchedEpoch(), fetch.fetchOffset(), end.leaderEpoch(), end.endOffset())
                ? Optional.of(end)
                : Optional.empty();
    }

    /**
     * Proposes to add a follower to the ISR, if it has all committed records and has reached the start of this leader's epoch. Before that,
     * it may lack a record that the former leader committed beyond this leader's high watermark.
     */
    private List<ReplicaEffect> expandIsr(int follower, FollowerProgress progress) {
        boolean isInSync = rules.mayJoinIsr(progress.endOffset(), highWatermark, epochStartOffset);
        if (proposal != null || committedIsr.contains(follower) || !aliveBrokers.contains(follower) || !isInSync) {
            return List.of();
        }
        List<Integer> isr = new ArrayList<>(committedIsr);
        isr.add(follower);
        return propose(isr);
    }

    /**
     * Time has passed. Proposes to remove followers from the ISR that have lagged for too long. The caller must call this at half of that
     * lag time.
     */
    public List<ReplicaEffect> onTick(long nowMillis) {
        List<ReplicaEffect> effects = new ArrayList<>(raiseHighWatermark(nowMillis));
        if (proposal == null) {
            List<Integer> inSync = committedIsr.stream()
                    .filter(member -> member == nodeId || isCaughtUp(member, nowMillis))
                    .toList();
            if (inSync.size() < committedIsr.size()) {
                effects.addAll(propose(inSync));
            }
        }
        return effects;
    }

    /**
     * A proposal has an outcome.
     *
     * @param decided the proposal; ignored unless it is the latest one
     */
    public List<ReplicaEffect> onIsrOutcome(ProposeIsr decided, IsrOutcome outcome, long nowMillis) {
        if (!decided.equals(proposal)) {
            return List.of();
        }
        return outcome.fold(
                accepted -> {
                    proposal = null;
                    committedIsr = decided.isr();
                    elr = accepted.elr();
                    partitionEpoch = accepted.partitionEpoch();
                    return raiseHighWatermark(nowMillis);
                },
                superseded -> List.of(),
                notWritten -> {
                    proposal = null;
                    return raiseHighWatermark(nowMillis);
                });
    }

    /** This broker leads in a new epoch, whether or not it led before. */
    List<ReplicaEffect> onNewEpoch(PartitionState state, long nowMillis) {
        // If an epoch is missing in between, another broker may have led, and followers may have truncated their logs
        // for that leader.
        boolean ledBefore = leaderEpoch != Replica.NO_EPOCH && state.leaderEpoch() == leaderEpoch + 1;
        leaderEpoch = state.leaderEpoch();
        epochStartOffset = log.endOffset();
        NavigableMap<Integer, FollowerProgress> before = new TreeMap<>(followers);
        followers.clear();
        for (int follower : state.replicas()) {
            boolean isInSync = state.isr().contains(follower);
            FollowerProgress known = ledBefore ? before.get(follower) : null;
            if (follower != nodeId) {
                followers.put(
                        follower,
                        known == null
                                ? FollowerProgress.unknown(isInSync, nowMillis)
                                : known.inNewEpoch(isInSync, epochStartOffset, nowMillis));
            }
        }
        return onNewIsr(state, nowMillis);
    }

    /** The partition's replicas have changed, while this broker leads. */
    List<ReplicaEffect> onReplicas(List<Integer> replicas, long nowMillis) {
        boolean isNew = replicas.stream().anyMatch(id -> id != nodeId && !followers.containsKey(id));
        if (!isNew && replicas.containsAll(followers.keySet())) {
            return List.of();
        }
        followers.keySet().retainAll(replicas);
        replicas.stream()
                .filter(id -> id != nodeId)
                .forEach(id -> followers.computeIfAbsent(id, _ -> FollowerProgress.unknown(false, nowMillis)));
        return raiseHighWatermark(nowMillis);
    }

    /** The ISR was changed in this leader's epoch. This also decides a pending proposal. */
    List<ReplicaEffect> onNewIsr(PartitionState state, long nowMillis) {
        committedIsr = state.isr();
        elr = state.elr();
        partitionEpoch = state.partitionEpoch();
        proposal = null;
        return raiseHighWatermark(nowMillis);
    }

    List<ReplicaEffect> onAliveBrokers(Set<Integer> nodeIds, long nowMillis) {
        aliveBrokers = nodeIds;
        return raiseHighWatermark(nowMillis);
    }

    List<ReplicaEffect> onSettings(ReplicaSettings value, long nowMillis) {
        settings = value;
        return raiseHighWatermark(nowMillis);
    }

    /** Another broker leads. This one will not learn whether the records of waiting produce requests are replicated. */
    List<ReplicaEffect> resign() {
        List<ReplicaEffect> effects = new ArrayList<>();
        waiting.values()
                .forEach(tickets -> tickets.forEach(
                        ticket -> effects.add(new CompleteProduce(ticket, ErrorCode.NOT_LEADER_OR_FOLLOWER))));
        waiting.clear();
        return effects;
    }

    /**
     * Raises the high watermark to the lowest log end offset of the leader, the maximal ISR, and the replicas that are about to join it.
     * The high watermark never falls.
     *
     * <p>It does not rise if the ISR is smaller than min.insync.replicas. It also does not rise if a replica outside the ISR may be
     * elected, because that replica must have all committed records (KIP-966). Both conditions are the same, except while either the leader
     * or the controller does not know a new min.insync.replicas yet.
     */
    private List<ReplicaEffect> raiseHighWatermark(long nowMillis) {
        long least = log.confirmedEndOffset();
        for (Map.Entry<Integer, FollowerProgress> entry : followers.entrySet()) {
            int follower = entry.getKey();
            boolean counts = rules.holdsBackHighWatermark(
                    maximalIsr().contains(follower),
                    aliveBrokers.contains(follower) && isCaughtUp(follower, nowMillis));
            if (counts) {
                least = Math.min(least, entry.getValue().endOffset());
            }
        }
        if (least <= highWatermark
                || (settings.isMinIsrStrict() && isUnderMinIsr())
                || rules.freezesHighWatermark(!elr.isEmpty())) {
            return completeReplicated();
        }
        highWatermark = least;
        List<ReplicaEffect> effects = new ArrayList<>(2);
        effects.add(new HighWatermarkRaised(highWatermark));
        effects.addAll(completeReplicated());
        return effects;
    }

    private List<ReplicaEffect> completeReplicated() {
        if (waiting.isEmpty() || waiting.firstKey() > highWatermark) {
            return List.of();
        }
        ErrorCode outcome = rules.isUnderMinIsr(maximalIsr().size(), effectiveMinIsr())
                ? ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND
                : ErrorCode.NONE;
        List<ReplicaEffect> effects = new ArrayList<>();
        while (!waiting.isEmpty() && waiting.firstKey() <= highWatermark) {
            for (long ticket : waiting.pollFirstEntry().getValue()) {
                effects.add(new CompleteProduce(ticket, outcome));
            }
        }
        return Collections.unmodifiableList(effects);
    }

    private boolean isCaughtUp(int follower, long nowMillis) {
        FollowerProgress progress = followers.get(follower);
        return progress != null && progress.isCaughtUp(log.endOffset(), nowMillis, settings.lagTimeMaxMillis());
    }

    /** {@return whether {@code min.insync.replicas} lets this leader acknowledge records without a follower} */
    public boolean acknowledgesAlone() {
        return effectiveMinIsr() == 1;
    }

    private boolean isUnderMinIsr() {
        return rules.isUnderMinIsr(committedIsr.size(), effectiveMinIsr());
    }

    private int effectiveMinIsr() {
        return settings.effectiveMinIsr(followers.size() + 1);
    }

    private List<ReplicaEffect> propose(List<Integer> isr) {
        ProposeIsr proposed = new ProposeIsr(isr, leaderEpoch, partitionEpoch);
        proposal = proposed;
        return List.of(proposed);
    }
}
