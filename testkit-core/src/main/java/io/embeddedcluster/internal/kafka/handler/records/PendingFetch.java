package io.embeddedcluster.internal.kafka.handler.records;

import io.embeddedcluster.internal.kafka.log.EpochEnd;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.quota.RequestMeter;
import io.embeddedcluster.internal.kafka.replica.PartitionFetch;
import io.embeddedcluster.internal.kafka.replication.DelayedOperation;
import io.embeddedcluster.internal.kafka.replication.FetchParams;
import io.embeddedcluster.internal.kafka.replication.ReplicaRead;
import io.embeddedcluster.internal.kafka.replication.ReplicaReader;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.wire.Records;
import io.embeddedcluster.internal.kafka.wire.message.FetchRequest;
import io.embeddedcluster.internal.kafka.wire.message.FetchResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A Fetch request that waits for enough bytes. Some answers do not wait: an error, a diverging log, or the end of a segment, because only
 * the next Fetch reads the next segment. While the request waits, each append only counts the available bytes. The records are read once,
 * for the response.
 *
 * <p>If a follower does not know the latest high watermark, the response waits a little, because the next records usually come soon and
 * bring it along.
 */
final class PendingFetch implements DelayedOperation {

    private static final Optional<Duration> HIGH_WATERMARK_PATIENCE = Optional.of(Duration.ofMillis(5));

    private final Request<FetchRequest, FetchResponse> request;
    private final FetchContext context;
    private final FetchParams params;
    private final ReplicaReader reader;
    private final Supplier<MetadataImage> image;
    private final int minBytes;
    private final int maxBytes;
    private final List<WantedPartition> wanted = new ArrayList<>(0);
    private final LinkedHashMap<FetchKey, ErrorCode> refused = new LinkedHashMap<>();
    private boolean isFirstTry = true;
    private boolean lacksHighWatermark;

    PendingFetch(
            Request<FetchRequest, FetchResponse> request,
            FetchContext context,
            FetchParams params,
            ReplicaReader reader,
            Supplier<MetadataImage> image,
            int minBytes,
            int maxBytes) {
        this.request = request;
        this.context = context;
        this.params = params;
        this.reader = reader;
        this.image = image;
        this.minBytes = minBytes;
        this.maxBytes = maxBytes;
    }

    /** Adds a partition to read. */
    void include(FetchKey key, TopicPartition topicPartition, PartitionFetch fetch) {
        wanted.add(new WantedPartition(key, topicPartition, fetch));
    }

    /** Adds a partition that is answered with an error. */
    void refuse(FetchKey key, ErrorCode error) {
        refused.put(key, error);
    }

    /** {@return whether there is a partition to read, now or when it changes} */
    boolean hasPartitions() {
        return !wanted.isEmpty() || context.hasIdle();
    }

    /** {@return whether this request reads one of these partitions} */
    boolean watchesAny(Set<TopicPartition> changed) {
        context.moveWokenTo(wanted);
        for (WantedPartition one : wanted) {
            if (changed.contains(one.topicPartition)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean tryComplete() {
        read(one -> true);
        return respondIfEnough();
    }

    /** Partitions without changes are not read again, so that a wait on many idle partitions costs little. */
    @Override
    public boolean tryAgain(Set<TopicPartition> changed) {
        read(one -> one.hasRecords() || changed.contains(one.topicPartition));
        return respondIfEnough();
    }

    private boolean respondIfEnough() {
        boolean isEnough = isEnough();
        if (isEnough) {
            respond();
        }
        return isEnough;
    }

    @Override
    public Optional<Duration> maxWait() {
        return lacksHighWatermark ? HIGH_WATERMARK_PATIENCE : Optional.empty();
    }

    @Override
    public void expire() {
        context.moveWokenTo(wanted);
        read(one -> true);
        respond();
    }

    @Override
    public void fail(Throwable problem) {
        request.fail(problem);
    }

    /** KIP-74: the first partition with data returns at least one batch. All other data respects the limits. */
    private void read(Predicate<WantedPartition> isDue) {
        ReplicaReader.PartitionReader partitions = reader.forFetch(params, isFirstTry);
        int remaining = maxBytes;
        boolean atLeastOneBatch = true;
        for (int i = 0; i < wanted.size(); i++) {
            WantedPartition one = wanted.get(i);
            if (!isDue.test(one)) {
                continue;
            }
            one.read = partitions.read(
                    one.topicPartition,
                    one.key.topicId(),
                    one.fetch,
                    Math.min(one.fetch.maxBytes(), remaining),
                    atLeastOneBatch);
            int size = one.read.records().sizeBytes();
            atLeastOneBatch &= size == 0;
            remaining = Math.max(0, remaining - size);
            // A follower's progress can complete a produce request, and the next one can wake a partition.
            if (context.moveWokenTo(wanted)) {
                i = wanted.indexOf(one);
            }
        }
        if (isFirstTry && params.isFromFollower()) {
            context.removeIdleFrom(wanted, partitions);
        }
        isFirstTry = false;
    }

    private boolean isEnough() {
        long bytes = 0;
        lacksHighWatermark = false;
        for (WantedPartition one : wanted) {
            ReplicaRead read = one.read;
            if (read.error() != ErrorCode.NONE
                    || read.isDiverging()
                    || read.isRedirected()
                    || read.records().isBeforeLaterSegment()
                    || (params.isFromFollower() && one.fetch.lacksLogStart(read.logStartOffset()))) {
                return true;
            }
            lacksHighWatermark |= one.fetch.lacksHighWatermark(read.highWatermark());
            bytes += read.records().sizeBytes();
        }
        return bytes >= minBytes;
    }

    private void respond() {
        LinkedHashMap<FetchKey, FetchResponse.PartitionData> answers = new LinkedHashMap<>(2 * wanted.size());
        List<Integer> leaders = new ArrayList<>();
        for (WantedPartition one : wanted) {
            request.exchange().read(one.topicPartition, one.fetch.fetchOffset());
            if (!context.isKnown(one.key, one.read)) {
                answers.put(one.key, answer(one, leaders));
            }
        }
        refused.forEach((key, error) -> answers.put(key, FetchResponses.refusal(key.partition(), error)));
        if (exceedsQuota(answers)) {
            request.respond(context.respondThrottled());
            return;
        }
        if (params.isFromFollower()) {
            reader.countResponse(throttledBytes());
        }
        FetchResponse response = context.respond(answers);
        if (!leaders.isEmpty()) {
            new TreeSet<>(leaders)
                    .forEach(nodeId -> image.get()
                            .broker(nodeId)
                            .ifPresent(broker -> response.nodeEndpoints()
                                    .add(new FetchResponse.NodeEndpoint()
                                            .nodeId(broker.nodeId())
                                            .host(broker.host())
                                            .port(broker.portOf(request.listener()))
                                            .rack(broker.rack()))));
        }
        request.respond(response);
    }

    private long throttledBytes() {
        long bytes = 0;
        for (WantedPartition one : wanted) {
            if (one.hasRecords() && reader.isThrottled(one.topicPartition)) {
                bytes += one.read.records().sizeBytes();
            }
        }
        return bytes;
    }

    private boolean exceedsQuota(Map<FetchKey, FetchResponse.PartitionData> answers) {
        RequestMeter meter = request.meter();
        return meter != RequestMeter.NONE
                && !params.isFromFollower()
                && !meter.admitsFetch(FetchResponses.sizeBytes(answers, request.version()));
    }

    private boolean returnsAbortedTransactions(ReplicaRead read) {
        return request.body().isolationLevel() == IsolationLevel.READ_COMMITTED
                && read.error() == ErrorCode.NONE
                && !read.isDiverging();
    }

    private FetchResponse.PartitionData answer(WantedPartition one, List<Integer> leaders) {
        ReplicaRead read = one.read;
        FetchResponse.PartitionData answer = new FetchResponse.PartitionData()
                .partitionIndex(one.key.partition())
                .errorCode(read.error().code())
                .highWatermark(read.highWatermark())
                .lastStableOffset(read.lastStableOffset())
                .logStartOffset(read.logStartOffset())
                .preferredReadReplica(read.preferredReadReplica())
                .abortedTransactions(
                        returnsAbortedTransactions(read)
                                ? read.aborted().stream()
                                        .map(transaction -> new FetchResponse.AbortedTransaction()
                                                .producerId(transaction.producerId())
                                                .firstOffset(transaction.firstOffset()))
                                        .toList()
                                : null)
                .records(Records.of(read.records().parts()));
        EpochEnd diverging = read.divergingEnd();
        if (read.isDiverging() && request.version() >= 12) {
            answer.divergingEpoch().epoch(diverging.leaderEpoch()).endOffset(diverging.endOffset());
        }
        boolean isAboutLeader =
                read.error() == ErrorCode.NOT_LEADER_OR_FOLLOWER || read.error() == ErrorCode.FENCED_LEADER_EPOCH;
        if (isAboutLeader && request.version() >= 16) {
            // KIP-951: with this, the fetcher need not ask for metadata.
            image.get().partition(one.topicPartition).ifPresent(now -> {
                answer.currentLeader().leaderId(now.leader()).leaderEpoch(now.leaderEpoch());
                leaders.add(now.leader());
            });
        }
        return answer;
    }
}
