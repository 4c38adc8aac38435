package io.embeddedcluster.internal.kafka.handler.shares;

import io.embeddedcluster.internal.kafka.acl.Operation;
import io.embeddedcluster.internal.kafka.acl.ResourceKind;
import io.embeddedcluster.internal.kafka.acl.Rights;
import io.embeddedcluster.internal.kafka.coordinator.group.share.Answers;
import io.embeddedcluster.internal.kafka.coordinator.sharestate.SharePartitionKey;
import io.embeddedcluster.internal.kafka.metadata.BrokerRegistration;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.PartitionImage;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.share.Acknowledgement;
import io.embeddedcluster.internal.kafka.share.SharePartitions;
import io.embeddedcluster.internal.kafka.share.ShareSession;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The common part of ShareFetch and ShareAcknowledge.
 *
 * @param acknowledgements the ranges for each partition that the request names; most lists are empty
 * @param mayRenew whether the request announces renewals
 */
record ShareRequest(
        Request<?, ?> request,
        SharePartitions shares,
        Map<SharePartitionKey, List<Acknowledgement>> acknowledgements,
        boolean mayRenew) {

    private static final int MAX_MEMBER_ID_LENGTH = 36;

    /** Returns NONE, or the error for the whole request. */
    static ErrorCode check(SharePartitions shares, Rights rights, @Nullable String groupId, @Nullable String memberId) {
        if (shares.context().config().intValue("share.version") == 0) {
            return ErrorCode.UNSUPPORTED_VERSION;
        }
        if (groupId == null) {
            return ErrorCode.INVALID_REQUEST;
        }
        ErrorCode error = rights.check(Operation.READ, ResourceKind.GROUP, groupId);
        boolean isValid = memberId != null && !memberId.isEmpty() && memberId.length() <= MAX_MEMBER_ID_LENGTH;
        return error == ErrorCode.NONE && !isValid ? ErrorCode.INVALID_REQUEST : error;
    }

    boolean hasAcknowledgements() {
        return acknowledgements.values().stream().anyMatch(ranges -> !ranges.isEmpty());
    }

    /** Carries out the acknowledgements, closes the session if the epoch says so, and passes the result of each partition. */
    void acknowledge(ShareSession session, int epoch, Consumer<Map<SharePartitionKey, ApiError>> done) {
        Map<SharePartitionKey, ApiError> results = new LinkedHashMap<>();
        Map<SharePartitionKey, List<Acknowledgement>> valid = new LinkedHashMap<>();
        acknowledgements.forEach((key, ranges) -> {
            ErrorCode error = check(key);
            if (error != ErrorCode.UNKNOWN_TOPIC_ID && !Acknowledgement.areWellFormed(ranges, mayRenew)) {
                error = ErrorCode.INVALID_REQUEST;
            }
            if (error != ErrorCode.NONE) {
                results.put(key, new ApiError(error, null));
            } else if (!ranges.isEmpty()) {
                valid.put(key, ranges);
            }
        });
        Answers.<SharePartitionKey, ApiError>gather(
                valid.keySet(),
                (key, answer) ->
                        shares.acknowledge(key, session.memberId(), valid.getOrDefault(key, List.of()), answer),
                request.later(answers -> {
                    Iterator<ApiError> next = answers.iterator();
                    valid.keySet().forEach(key -> results.put(key, next.next()));
                    // As in Kafka, partitions without ranges get a result only beside a partition that has valid
                    // ranges.
                    if (!valid.isEmpty()) {
                        acknowledgements.keySet().forEach(key -> results.putIfAbsent(key, ApiError.NONE));
                    }
                    if (epoch == ShareSession.CLOSE) {
                        shares.close(session);
                    }
                    done.accept(results);
                }));
    }

    /** Returns NONE if the partition exists and the member may read it. */
    ErrorCode check(SharePartitionKey key) {
        TopicImage topic = image().topic(key.topicId()).orElse(null);
        if (topic == null) {
            // Reference kafka#answers: a ShareFetch with an unknown topic id while ACLs are on | UNKNOWN_SERVER_ERROR
            // for the whole request | UNKNOWN_TOPIC_ID
            return ErrorCode.UNKNOWN_TOPIC_ID;
        }
        ErrorCode error = request.rights().check(Operation.READ, ResourceKind.TOPIC, topic.name());
        return error == ErrorCode.NONE && topic.partition(key.partition()).isEmpty()
                ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION
                : error;
    }

    /**
     * KIP-951: returns the partition if the error is about its leader, so that the member need not ask for metadata.
     *
     * @param endpoints gets the leader, by node id
     */
    Optional<PartitionImage> leaderFor(
            SharePartitionKey key, ApiError error, Map<Integer, BrokerRegistration> endpoints) {
        if (error.error() != ErrorCode.NOT_LEADER_OR_FOLLOWER) {
            return Optional.empty();
        }
        Optional<PartitionImage> partition = key.find(image()).flatMap(image()::partition);
        partition
                .flatMap(found -> image().broker(found.leader()))
                .ifPresent(broker -> endpoints.put(broker.nodeId(), broker));
        return partition;
    }

    private MetadataImage image() {
        return shares.context().image().get();
    }
}
