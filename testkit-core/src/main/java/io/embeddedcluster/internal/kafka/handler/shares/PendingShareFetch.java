package io.embeddedcluster.internal.kafka.handler.shares;

import io.embeddedcluster.internal.kafka.coordinator.sharestate.SharePartitionKey;
import io.embeddedcluster.internal.kafka.metadata.BrokerRegistration;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.replication.DelayedOperation;
import io.embeddedcluster.internal.kafka.replication.DelayedOperations;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.share.Delivery;
import io.embeddedcluster.internal.kafka.share.Demand;
import io.embeddedcluster.internal.kafka.share.SharePartition;
import io.embeddedcluster.internal.kafka.share.SharePartitions;
import io.embeddedcluster.internal.kafka.share.ShareSession;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchRequest;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchResponse;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchResponse.NodeEndpoint;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchResponse.PartitionData;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchResponse.ShareFetchableTopicResponse;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** A ShareFetch request that waits for records and, at the same time, for its acknowledgements. The response needs both. */
final class PendingShareFetch implements DelayedOperation {

    private static final byte RECORD_LIMIT = 1;

    private final Request<ShareFetchRequest, ShareFetchResponse> request;
    private final ShareRequest common;
    private final SharePartitions shares;
    private final ShareSession session;
    private final int maxBytes;
    private final Map<SharePartitionKey, SharePartition> wanted = new LinkedHashMap<>();
    private final Map<SharePartitionKey, Delivery> deliveries = new LinkedHashMap<>();
    private Map<SharePartitionKey, ApiError> acknowledged = Map.of();
    private int openHalfCount = 2;

    PendingShareFetch(
            Request<ShareFetchRequest, ShareFetchResponse> request, ShareRequest common, ShareSession session) {
        this.request = request;
        this.common = common;
        this.shares = common.shares();
        this.session = session;
        maxBytes = Math.min(
                Math.min(request.body().maxBytes(), request.meter().maxFetchBytes()),
                shares.context().config().intValue("fetch.max.bytes"));
    }

    void begin() {
        ShareFetchRequest body = request.body();
        common.acknowledge(session, body.shareSessionEpoch(), results -> {
            acknowledged = common.hasAcknowledgements() ? results : Map.of();
            endHalf();
        });
        if (body.shareSessionEpoch() != ShareSession.CLOSE && !body.isRenewAck()) {
            session.partitions().forEach(this::include);
        }
        if (wanted.isEmpty()) {
            endHalf();
            return;
        }
        DelayedOperations.Wait wait = shares.context()
                .delayed()
                .tryOrWait(
                        this,
                        wanted.values().stream().map(SharePartition::partition).toList(),
                        Duration.ofMillis(Math.max(0, body.maxWaitMs())));
        request.onAbandoned(wait::cancel);
        request.onNextRequest(wait::expire);
    }

    private void include(SharePartitionKey key) {
        ErrorCode error = session.errorFor(key, common.check(key));
        Consumer<ErrorCode> refuse = reason -> deliveries.put(key, Delivery.of(new ApiError(reason, null)));
        if (error != ErrorCode.NONE) {
            refuse.accept(error);
        } else if (request.body().maxRecords() != 0 && maxBytes != 0) {
            shares.open(key).ifPresentOrElse(share -> wanted.put(key, share), refuse);
        }
    }

    // Reference kafka#times-without-a-config: the leader changes while a ShareFetch waits | the ShareFetch keeps
    // waiting, and gets nothing | the ShareFetch gets NOT_LEADER_OR_FOLLOWER. If the request names only this partition,
    // the error comes at once
    @Override
    public boolean tryComplete() {
        long readableBytes = 0;
        boolean haveAllEnded = true;
        for (SharePartition share : wanted.values()) {
            readableBytes += share.readableBytes(Math.max(1, maxBytes));
            haveAllEnded &= share.failure().error() != ErrorCode.NONE;
        }
        boolean isComplete = haveAllEnded
                || readableBytes >= Math.max(1, Math.min(request.body().minBytes(), maxBytes));
        if (isComplete) {
            expire();
        }
        return isComplete;
    }

    /** The partitions share the bytes equally, and the first partitions get the records. */
    @Override
    public void expire() {
        ShareFetchRequest body = request.body();
        long remaining = shares.isOpen(session) ? body.maxRecords() : 0;
        for (Map.Entry<SharePartitionKey, SharePartition> one : wanted.entrySet()) {
            Delivery delivery = one.getValue()
                    .acquire(new Demand(
                            session.memberId(),
                            (int) Math.max(0, remaining),
                            body.batchSize(),
                            body.shareAcquireMode() == RECORD_LIMIT,
                            Math.max(1, maxBytes / wanted.size())));
            remaining -= delivery.recordCount();
            deliveries.put(one.getKey(), delivery);
        }
        endHalf();
    }

    @Override
    public void fail(Throwable problem) {
        request.fail(problem);
    }

    private void endHalf() {
        if (--openHalfCount > 0) {
            return;
        }
        if (!request.meter()
                .admitsFetch(deliveries.values().stream()
                        .mapToInt(delivery -> delivery.records().sizeBytes())
                        .sum())) {
            // As in Kafka, a throttled member does not get the records that it has acquired. They come again when their
            // locks end.
            deliveries.clear();
        }
        deliveries.entrySet().removeIf(one -> !session.reports(one.getKey(), one.getValue()));
        acknowledged.keySet().forEach(key -> deliveries.putIfAbsent(key, Delivery.of(ApiError.NONE)));
        Map<Integer, BrokerRegistration> endpoints = new TreeMap<>();
        request.respond(new ShareFetchResponse()
                .acquisitionLockTimeoutMs(shares.context().lockMillisOf(session.groupId()))
                .responses(SharePartitionKey.byTopic(
                        List.of(),
                        deliveries,
                        (key, delivery) -> answer(key, delivery, endpoints),
                        (topicId, partitions) -> new ShareFetchableTopicResponse()
                                .topicId(topicId)
                                .partitions(partitions)))
                .nodeEndpoints(endpoints.values().stream()
                        .map(broker -> new NodeEndpoint()
                                .nodeId(broker.nodeId())
                                .host(broker.host())
                                .port(broker.portOf(request.listener()))
                                .rack(broker.rack()))
                        .toList()));
    }

    private PartitionData answer(SharePartitionKey key, Delivery delivery, Map<Integer, BrokerRegistration> endpoints) {
        ApiError acknowledgement = acknowledged.getOrDefault(key, ApiError.NONE);
        PartitionData answer = new PartitionData()
                .partitionIndex(key.partition())
                .errorCode(delivery.error().error().code())
                .errorMessage(delivery.error().message())
                .acknowledgeErrorCode(acknowledgement.error().code())
                .acknowledgeErrorMessage(acknowledgement.message())
                .records(delivery.records())
                .acquiredRecords(delivery.acquired());
        common.leaderFor(key, delivery.error(), endpoints)
                .ifPresent(now -> answer.currentLeader().leaderId(now.leader()).leaderEpoch(now.leaderEpoch()));
        return answer;
    }
}
