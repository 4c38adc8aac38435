package io.embeddedcluster.internal.kafka.handler.records;

import static io.embeddedcluster.internal.kafka.acl.Operation.CLUSTER_ACTION;
import static io.embeddedcluster.internal.kafka.acl.Operation.READ;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.TOPIC;

import io.embeddedcluster.internal.kafka.acl.Rights;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.replica.PartitionFetch;
import io.embeddedcluster.internal.kafka.replication.DelayedOperations;
import io.embeddedcluster.internal.kafka.replication.FetchParams;
import io.embeddedcluster.internal.kafka.replication.ReplicaReader;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.Part;
import io.embeddedcluster.internal.kafka.wire.message.FetchRequest;
import io.embeddedcluster.internal.kafka.wire.message.FetchResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Reads records: for consumers up to the high watermark, for followers up to the log end offset. If there are fewer bytes than the fetcher
 * wants, the request waits for more.
 *
 * <p>Served versions: 4–18 (Apache Kafka 4.4: 4–18).
 * <ul>
 *   <li>4: isolation level: read_committed gets the aborted transactions, and no records beyond the last stable offset
 *   <li>7: fetch sessions
 *   <li>9: the fetcher's leader epoch is checked
 *   <li>11: a consumer may read from a follower; the leader sends it to one in its rack if {@code replica.selector.class} says so
 *   <li>12: if the fetcher's last record diverges from the leader's log, the response contains the end of the common log
 *   <li>13: the request names topics by id
 *   <li>15: a follower sends its broker epoch
 *   <li>16: an error can contain the present leader and its address
 *   <li>18: a follower sends its high watermark, and gets a response when the leader's is higher
 * </ul>
 *
 * <p>Not modelled: tiered storage, replica directories.
 *
 * @spec https://kafka.apache.org/protocol.html#The_Messages_Fetch Kafka protocol guide: Fetch
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-74%3A+Add+Fetch+Response+Size+Limit+in+Bytes KIP-74
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-392%3A+Allow+consumers+to+fetch+from+closest+replica
 *     KIP-392
 */
public final class FetchHandler extends RequestHandler<FetchRequest, FetchResponse> {

    private final Supplier<MetadataImage> image;
    private final ReplicaReader reader;
    private final DelayedOperations delayed;
    private final FetchSessions sessions;
    private final int maxBytesOfAll;

    /**
     * Makes the handler.
     *
     * @param maxBytesOfAll the maximum length of any response, the broker's {@code fetch.max.bytes}
     */
    public FetchHandler(
            Supplier<MetadataImage> image,
            ReplicaReader reader,
            DelayedOperations delayed,
            FetchSessions sessions,
            int maxBytesOfAll) {
        super(ApiKey.FETCH, FetchRequest.TYPE);
        this.image = image;
        this.reader = reader;
        this.delayed = delayed;
        this.sessions = sessions;
        this.maxBytesOfAll = maxBytesOfAll;
    }

    @Override
    protected List<Part> inSession(FetchRequest request) {
        return sessions.keysOf(request.sessionId()).stream()
                .map(key -> new Part("", "", key.topic(), key.topicId(), key.partition()))
                .toList();
    }

    @Override
    public void handle(Request<FetchRequest, FetchResponse> request) {
        FetchRequest body = request.body();
        FetchParams params = params(request.version(), body);
        boolean usesTopicIds = request.version() >= 13;
        FetchContext context = sessions.contextOf(
                body.sessionId(),
                body.sessionEpoch(),
                params.isFromFollower(),
                usesTopicIds,
                requested(body),
                forgotten(body));
        int maxBytes = Math.min(body.maxBytes(), maxBytesOfAll);
        if (!params.isFromFollower()) {
            maxBytes = Math.min(maxBytes, request.meter().maxFetchBytes());
        }
        PendingFetch pending = new PendingFetch(
                request, context, params, reader, image, Math.min(body.minBytes(), maxBytes), maxBytes);
        context.wakeIdleIfChanged(image.get(), params);
        context.forEach((key, fetch) -> {
            if (isRefused(request.rights(), params, key, usesTopicIds)) {
                pending.refuse(key, ErrorCode.TOPIC_AUTHORIZATION_FAILED);
            } else {
                resolve(key, fetch, usesTopicIds, context, pending);
            }
        });
        if (!IsolationLevel.isKnown(body.isolationLevel()) && pending.hasPartitions()) {
            request.refuse(ErrorCode.UNKNOWN_SERVER_ERROR);
            return;
        }
        if (body.maxWaitMs() <= 0 || !pending.hasPartitions()) {
            pending.expire();
            return;
        }
        DelayedOperations.Wait wait =
                delayed.tryOrWait(pending, pending::watchesAny, Duration.ofMillis(body.maxWaitMs()));
        request.onAbandoned(wait::cancel);
        // Reference kafka#times-without-a-config: a request arrives on a connection on which a fetch is waiting | the
        // request waits for the fetch, so a consumer's `close()` takes half a second | the broker answers the fetch at
        // once
        request.onNextRequest(wait::expire);
    }

    @Override
    public Optional<FetchResponse> errorResponse(FetchRequest request, short version, ErrorCode error) {
        FetchResponse response = new FetchResponse().errorCode(error.code()).sessionId(request.sessionId());
        if (version >= 13) {
            return Optional.of(response);
        }
        for (FetchRequest.FetchTopic topic : request.topics()) {
            FetchResponse.FetchableTopicResponse answer = new FetchResponse.FetchableTopicResponse()
                    .topic(topic.topic())
                    .topicId(topic.topicId());
            topic.partitions()
                    .forEach(
                            partition -> answer.partitions().add(FetchResponses.refusal(partition.partition(), error)));
            response.responses().add(answer);
        }
        return Optional.of(response);
    }

    private static FetchParams params(short version, FetchRequest body) {
        boolean isReadCommitted = body.isolationLevel() == IsolationLevel.READ_COMMITTED;
        return version >= 15
                ? new FetchParams(
                        body.replicaState().replicaId(),
                        body.replicaState().replicaEpoch(),
                        true,
                        body.rackId(),
                        isReadCommitted)
                : new FetchParams(body.replicaId(), -1, version >= 11, body.rackId(), isReadCommitted);
    }

    private void resolve(
            FetchKey key, PartitionFetch fetch, boolean usesTopicIds, FetchContext context, PendingFetch pending) {
        MetadataImage known = image.get();
        Optional<TopicImage> topic = usesTopicIds ? known.topic(key.topicId()) : known.topic(key.topic());
        if (topic.isEmpty() && usesTopicIds && !context.hasKnown(key)) {
            // Reference kafka#answers: a fetch whose topic id is zero | UNKNOWN_SERVER_ERROR for the whole request |
            // UNKNOWN_TOPIC_ID
            pending.refuse(key, ErrorCode.UNKNOWN_TOPIC_ID);
        } else if (topic.isEmpty() || topic.get().partition(key.partition()).isEmpty()) {
            pending.refuse(key, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        } else {
            pending.include(key, new TopicPartition(topic.get().name(), key.partition()), fetch);
        }
    }

    /** Returns whether the sender lacks the right to fetch a partition. An unknown topic id has its own error. */
    @SuppressWarnings("ReferenceEquality") // only the same object counts
    private boolean isRefused(Rights rights, FetchParams params, FetchKey key, boolean usesTopicIds) {
        if (rights == Rights.ALL) {
            return false;
        }
        if (params.isFromFollower()) {
            return rights.checkCluster(CLUSTER_ACTION) != ErrorCode.NONE;
        }
        String topic = usesTopicIds ? image.get().topicsById().get(key.topicId()) : key.topic();
        return topic != null && rights.refuses(READ, TOPIC, topic);
    }

    private static Map<FetchKey, PartitionFetch> requested(FetchRequest body) {
        Map<FetchKey, PartitionFetch> requested = new LinkedHashMap<>(2);
        for (FetchRequest.FetchTopic topic : body.topics()) {
            for (FetchRequest.FetchPartition partition : topic.partitions()) {
                requested.put(
                        new FetchKey(topic.topic(), topic.topicId(), partition.partition()),
                        new PartitionFetch(
                                // Here any negative number means no epoch. In other requests only -1 does.
                                Math.max(-1, partition.currentLeaderEpoch()),
                                partition.fetchOffset(),
                                partition.lastFetchedEpoch(),
                                partition.logStartOffset(),
                                partition.partitionMaxBytes(),
                                partition.highWatermark()));
            }
        }
        return requested;
    }

    private static List<FetchKey> forgotten(FetchRequest body) {
        List<FetchKey> forgotten = new ArrayList<>();
        for (FetchRequest.ForgottenTopic topic : body.forgottenTopicsData()) {
            topic.partitions()
                    .forEach(partition -> forgotten.add(new FetchKey(topic.topic(), topic.topicId(), partition)));
        }
        return forgotten;
    }
}
