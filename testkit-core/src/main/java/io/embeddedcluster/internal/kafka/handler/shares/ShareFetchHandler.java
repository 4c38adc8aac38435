package io.embeddedcluster.internal.kafka.handler.shares;

import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.internal.kafka.coordinator.sharestate.SharePartitionKey;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.share.Acknowledgement;
import io.embeddedcluster.internal.kafka.share.SharePartitions;
import io.embeddedcluster.internal.kafka.share.ShareSession;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.Part;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchRequest;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchResponse;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Acquires records for a member of a share group, and carries out the acknowledgements that come along. The member need not have joined
 * the group, and its assignment is not checked.
 *
 * <p>Served versions: 1–2 (Apache Kafka 4.4: 1–2).
 * <ul>
 *   <li>2: renewals; a mode that acquires no more than {@code max_records}
 * </ul>
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-932%3A+Queues+for+Kafka KIP-932
 */
final class ShareFetchHandler extends RequestHandler<ShareFetchRequest, ShareFetchResponse> {

    private final SharePartitions shares;

    ShareFetchHandler(SharePartitions shares) {
        super(ApiKey.SHARE_FETCH, ShareFetchRequest.TYPE);
        this.shares = shares;
    }

    @Override
    protected ErrorCode authorize(Request<ShareFetchRequest, ShareFetchResponse> request) {
        return ShareRequest.check(
                shares,
                request.rights(),
                request.body().groupId(),
                request.body().memberId());
    }

    @Override
    public Optional<ShareFetchResponse> errorResponse(ShareFetchRequest request, short version, ErrorCode error) {
        return Optional.of(new ShareFetchResponse().errorCode(error.code()));
    }

    @Override
    protected List<Part> inSession(ShareFetchRequest request) {
        String groupId = String.valueOf(request.groupId());
        return shares.session(groupId, String.valueOf(request.memberId())).stream()
                .flatMap(session -> session.partitions().stream())
                .map(key -> new Part(groupId, "", "", key.topicId(), key.partition()))
                .toList();
    }

    @Override
    public void handle(Request<ShareFetchRequest, ShareFetchResponse> request) {
        ShareFetchRequest body = request.body();
        String groupId = Objects.requireNonNull(body.groupId());
        String memberId = Objects.requireNonNull(body.memberId());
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
        boolean opens = body.shareSessionEpoch() == ShareSession.OPEN;
        boolean wantsRecords =
                body.maxBytes() != 0 || body.minBytes() != 0 || body.maxRecords() != 0 || body.maxWaitMs() != 0;
        if ((body.isRenewAck() && wantsRecords) || (opens && common.hasAcknowledgements())) {
            request.refuse(ErrorCode.INVALID_REQUEST);
        } else if (opens) {
            shares.openSession(groupId, memberId)
                    .ifPresentOrElse(
                            session -> {
                                request.onDisconnected(() -> shares.disconnected(session));
                                session.update(named.keySet(), Set.of());
                                new PendingShareFetch(request, common, session).begin();
                            },
                            error -> refuseAfterWait(request, error));
        } else {
            shares.continueSession(groupId, memberId, body.shareSessionEpoch())
                    .ifPresentOrElse(
                            session -> {
                                if (body.shareSessionEpoch() != ShareSession.CLOSE) {
                                    session.update(named.keySet(), forgotten(groupId, body));
                                }
                                new PendingShareFetch(request, common, session).begin();
                            },
                            request::refuse);
        }
    }

    /** A member repeats its request at once, so the refusal waits. */
    private void refuseAfterWait(Request<ShareFetchRequest, ?> request, ErrorCode error) {
        Timers.Timer wait = shares.context()
                .host()
                .timers()
                .schedule(Duration.ofMillis(Math.max(0, request.body().maxWaitMs())), () -> request.refuse(error));
        request.onAbandoned(wait::cancel);
    }

    private static Set<SharePartitionKey> forgotten(String groupId, ShareFetchRequest body) {
        Set<SharePartitionKey> forgotten = new LinkedHashSet<>();
        body.forgottenTopicsData()
                .forEach(topic -> topic.partitions()
                        .forEach(partition ->
                                forgotten.add(new SharePartitionKey(groupId, topic.topicId(), partition))));
        return forgotten;
    }
}
