package io.embeddedcluster.internal.fault.kafka;

import io.embeddedcluster.fault.KafkaError;
import io.embeddedcluster.fault.KafkaRequest;
import io.embeddedcluster.internal.edge.RequestPart;
import io.embeddedcluster.internal.fault.kafka.KafkaRequests.Subject;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Says which part of a request an error hits. */
final class ErrorReach {

    /** Kafka gives these errors to a session, a group, a transaction or the cluster, and never to one of their topics alone. */
    private static final Set<KafkaError> ABOVE_TOPICS = EnumSet.of(
            KafkaError.FETCH_SESSION_ID_NOT_FOUND,
            KafkaError.INVALID_FETCH_SESSION_EPOCH,
            KafkaError.FETCH_SESSION_TOPIC_ID_ERROR,
            KafkaError.SHARE_SESSION_NOT_FOUND,
            KafkaError.INVALID_SHARE_SESSION_EPOCH,
            KafkaError.SHARE_SESSION_LIMIT_REACHED,
            KafkaError.COORDINATOR_LOAD_IN_PROGRESS,
            KafkaError.COORDINATOR_NOT_AVAILABLE,
            KafkaError.NOT_COORDINATOR,
            KafkaError.GROUP_AUTHORIZATION_FAILED,
            KafkaError.GROUP_ID_NOT_FOUND,
            KafkaError.INVALID_GROUP_ID,
            KafkaError.NON_EMPTY_GROUP,
            KafkaError.ILLEGAL_GENERATION,
            KafkaError.UNKNOWN_MEMBER_ID,
            KafkaError.REBALANCE_IN_PROGRESS,
            KafkaError.FENCED_INSTANCE_ID,
            KafkaError.FENCED_MEMBER_EPOCH,
            KafkaError.STALE_MEMBER_EPOCH,
            KafkaError.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
            KafkaError.PRODUCER_FENCED,
            KafkaError.CLUSTER_AUTHORIZATION_FAILED,
            KafkaError.NOT_CONTROLLER,
            KafkaError.REBOOTSTRAP_REQUIRED);

    /** These requests name topics, but their responses have no error for a topic. */
    private static final Set<KafkaRequest> WITHOUT_TOPIC_ERRORS = EnumSet.of(
            KafkaRequest.CONSUMER_GROUP_HEARTBEAT,
            KafkaRequest.SHARE_GROUP_HEARTBEAT,
            KafkaRequest.STREAMS_GROUP_HEARTBEAT,
            KafkaRequest.DESCRIBE_LOG_DIRS,
            KafkaRequest.LIST_PARTITION_REASSIGNMENTS,
            KafkaRequest.DESCRIBE_QUORUM);

    /** These requests can name several groups or transactional ids. */
    private static final Set<KafkaRequest> WITH_SEVERAL_OWNERS = EnumSet.of(
            KafkaRequest.FIND_COORDINATOR,
            KafkaRequest.OFFSET_FETCH,
            KafkaRequest.DESCRIBE_GROUPS,
            KafkaRequest.DELETE_GROUPS,
            KafkaRequest.CONSUMER_GROUP_DESCRIBE,
            KafkaRequest.SHARE_GROUP_DESCRIBE,
            KafkaRequest.STREAMS_GROUP_DESCRIBE,
            KafkaRequest.DESCRIBE_SHARE_GROUP_OFFSETS,
            KafkaRequest.DESCRIBE_TRANSACTIONS);

    private ErrorReach() {}

    /**
     * Returns the part that gets the error; empty if the whole request gets it.
     *
     * @param chosen the names by which the fault selects its requests
     * @throws IllegalArgumentException if the edge cannot spare the other parts
     */
    static Optional<RequestPart> of(KafkaRequest request, Map<Subject, String> chosen, KafkaError error) {
        Map<Subject, String> hit = new EnumMap<>(Subject.class);
        hit.putAll(chosen);
        hit.remove(Subject.CLIENT_ID);
        boolean isForTopics = !ABOVE_TOPICS.contains(error) && !WITHOUT_TOPIC_ERRORS.contains(request);
        if (!isForTopics) {
            hit.remove(Subject.TOPIC);
            hit.remove(Subject.PARTITION);
        }
        boolean namesTopic = hit.containsKey(Subject.TOPIC) || hit.containsKey(Subject.PARTITION);
        if (namesTopic && request == KafkaRequest.SHARE_FETCH) {
            throw new IllegalArgumentException(
                    "error: " + error + " for one topic of SHARE_FETCH (expected: no choice by topic or partition,"
                            + " because the broker would lock the records of this topic while it serves the other topics)");
        }
        // A consumer reads the errors of a fetch only from its partitions, unless they are about the session.
        boolean hitsParts = namesTopic
                || (isForTopics && request == KafkaRequest.FETCH)
                || (!hit.isEmpty() && WITH_SEVERAL_OWNERS.contains(request));
        if (!hitsParts) {
            return Optional.empty();
        }
        return Optional.of(new RequestPart(hit.entrySet().stream()
                .map(name -> name.getKey().named(name.getValue()))
                .collect(Collectors.toSet())));
    }
}
