package io.embeddedcluster.internal.kafka.handler.shares;

import io.embeddedcluster.internal.kafka.coordinator.sharestate.SharePartitionKey;
import io.embeddedcluster.internal.kafka.metadata.BrokerRegistration;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.share.Acknowledgement;
import io.embeddedcluster.internal.kafka.share.SharePartitions;
import io.embeddedcluster.internal.kafka.share.ShareSession;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.ShareAcknowledgeRequest;
import io.embeddedcluster.internal.kafka.wire.message.ShareAcknowledgeResponse;
import io.embeddedcluster.internal.kafka.wire.message.ShareAcknowledgeResponse.NodeEndpoint;
import io.embeddedcluster.internal.kafka.wire.message.ShareAcknowledgeResponse.PartitionData;
import io.embeddedcluster.internal.kafka.wire.message.ShareAcknowledgeResponse.ShareAcknowledgeTopicResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Accepts, releases, rejects or renews records that a member of a share group has acquired. The response comes when this is stored.
 *
 * <p>Served versions: 1–2 (Apache Kafka 4.4: 1–2).
 * <ul>
 *   <li>2: renewals
 * </ul>
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-932%3A+Queues+for+Kafka KIP-932
 */
final class ShareAcknowledgeHandler extends RequestHandler<ShareAcknowledgeRequest, ShareAcknowledgeResponse> {

    private final SharePartitions shares;

    ShareAcknowledgeHandler(SharePartitions shares) {
        super(ApiKey.SHARE_ACKNOWLEDGE, ShareAcknowledgeRequest.TYPE);
        this.shares = shares;
    }

    @Override
    protected ErrorCode authorize(Request<ShareAcknowledgeRequest, ShareAcknowledgeResponse> request) {
        return ShareRequest.check(
                shares,
                request.rights(),
                request.body().groupId(),
                request.body().memberId());
    }

    @Override
    public Optional<ShareAcknowledgeResponse> errorResponse(
            ShareAcknowledgeRequest request, short version, ErrorCode error) {
        return Optional.of(new ShareAcknowledgeResponse().errorCode(error.code()));
    }

    @Override
    public void handle(Request<ShareAcknowledgeRequest, ShareAcknowledgeResponse> request) {
        ShareAcknowledgeRequest body = request.body();
        String groupId = Objects.requireNonNull(body.groupId());
        int epoch = body.shareSessionEpoch();
        if (epoch == ShareSession.OPEN) {
            request.refuse(ErrorCode.INVALID_SHARE_SESSION_EPOCH);
            return;
        }
        Map<SharePartitionKey, List<Acknowledgement>> named = new LinkedHashMap<>();
        body.topics()
                .forEach(topic -> topic.partitions()
                        .forEach(partition -> named.put(
                                new SharePartitionKey(groupId, topic.topicId(), partition.partitionIndex()),
                                partition.acknowledgementBatches().stream()
                                        .map(batch -> new Acknowledgement(
                                                batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes()))
                                        .toList())));
        ShareRequest common = new ShareRequest(request, shares, named, body.isRenewAck());
        shares.continueSession(groupId, Objects.requireNonNull(body.memberId()), epoch)
                .ifPresentOrElse(
                        session -> common.acknowledge(
                                session,
                                epoch,
                                results -> request.respond(response(common, results)
                                        .acquisitionLockTimeoutMs(
                                                shares.context().lockMillisOf(groupId)))),
                        request::refuse);
    }

    private static ShareAcknowledgeResponse response(ShareRequest common, Map<SharePartitionKey, ApiError> results) {
        Request<?, ?> request = common.request();
        Map<Integer, BrokerRegistration> endpoints = new TreeMap<>();
        return new ShareAcknowledgeResponse()
                .responses(SharePartitionKey.byTopic(
                        List.of(),
                        results,
                        (key, error) -> {
                            PartitionData answer = new PartitionData()
                                    .partitionIndex(key.partition())
                                    .errorCode(error.error().code())
                                    .errorMessage(error.message());
                            common.leaderFor(key, error, endpoints)
                                    .ifPresent(now -> answer.currentLeader()
                                            .leaderId(now.leader())
                                            .leaderEpoch(now.leaderEpoch()));
                            return answer;
                        },
                        (topicId, partitions) -> new ShareAcknowledgeTopicResponse()
                                .topicId(topicId)
                                .partitions(partitions)))
                .nodeEndpoints(endpoints.values().stream()
                        .map(broker -> new NodeEndpoint()
                                .nodeId(broker.nodeId())
                                .host(broker.host())
                                .port(broker.portOf(request.listener()))
                                .rack(broker.rack()))
                        .toList());
    }
}
