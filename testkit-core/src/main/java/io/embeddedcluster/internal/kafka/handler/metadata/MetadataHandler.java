package io.embeddedcluster.internal.kafka.handler.metadata;

import static io.embeddedcluster.internal.kafka.acl.Operation.DESCRIBE;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.TOPIC;

import io.embeddedcluster.internal.kafka.acl.Rights;
import io.embeddedcluster.internal.kafka.metadata.BrokerRegistration;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.PartitionImage;
import io.embeddedcluster.internal.kafka.metadata.ShownMetadata;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicName;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.quota.RequestMeter;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.MetadataRequest;
import io.embeddedcluster.internal.kafka.wire.message.MetadataResponse;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Returns the live brokers, and the leaders and replicas of partitions, as this broker knows them.
 *
 * <p>Served versions: 0–13 (Apache Kafka 4.4: 0–13).
 * <ul>
 *   <li>0: an empty list means all topics, and replicas on dead brokers are left out; from 1 on, null means all topics
 *   <li>4: the client decides whether missing topics are created; before, they always are
 *   <li>7: leader epochs, -1 if unknown
 *   <li>8: authorized operations on request, those of the cluster until 10
 *   <li>12: the request names topics by id; 10 and 11 have the field and refuse it
 *   <li>13: an error for the whole response, which only proxies use (KIP-1102)
 * </ul>
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-516%3A+Topic+Identifiers KIP-516
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-320%3A+Allow+fetchers+to+detect+and+handle+log+truncation
 *     KIP-320
 */
public final class MetadataHandler extends RequestHandler<MetadataRequest, MetadataResponse> {

    private final ShownMetadata image;
    private final BiFunction<String, IntPredicate, ErrorCode> autoCreation;
    private final boolean createsTopics;
    private final ReportedController controller;

    /**
     * Makes the handler.
     *
     * @param autoCreation creates a missing topic if the quota admits its partitions, and returns the error for the client until the topic exists
     * @param createsTopics whether the configs allow this
     */
    MetadataHandler(
            ShownMetadata image,
            BiFunction<String, IntPredicate, ErrorCode> autoCreation,
            boolean createsTopics,
            ReportedController controller) {
        super(ApiKey.METADATA, MetadataRequest.TYPE);
        this.image = image;
        this.autoCreation = autoCreation;
        this.createsTopics = createsTopics;
        this.controller = controller;
    }

    @Override
    public void handle(Request<MetadataRequest, MetadataResponse> request) {
        if (request.version() < 12 && namesTopicsById(request.body())) {
            request.respond(refuseAll(request.body(), ErrorCode.INVALID_REQUEST));
        } else {
            request.respond(describe(image.to(request.context().clientId()), request));
        }
    }

    @Override
    public Optional<MetadataResponse> errorResponse(MetadataRequest request, short version, ErrorCode error) {
        return Optional.of(refuseAll(request, error).errorCode(error.code()));
    }

    private static boolean namesTopicsById(MetadataRequest request) {
        return request.topics() != null
                && request.topics().stream()
                        .anyMatch(topic ->
                                topic.name() == null || !topic.topicId().equals(Uuid.ZERO));
    }

    private static MetadataResponse refuseAll(MetadataRequest request, ErrorCode error) {
        MetadataResponse response = new MetadataResponse();
        if (request.topics() != null) {
            request.topics()
                    .forEach(topic -> response.topics()
                            .add(absent(topic.name() == null ? "" : topic.name(), topic.topicId(), error)));
        }
        return response;
    }

    private MetadataResponse describe(MetadataImage image, Request<MetadataRequest, MetadataResponse> asked) {
        MetadataRequest request = asked.body();
        Rights rights = asked.rights();
        MetadataResponse response =
                new MetadataResponse().clusterId(image.clusterId()).controllerId(controller.in(image));
        image.brokers().values().forEach(broker -> response.brokers().add(describe(broker, asked.listener())));
        response.topics().addAll(topics(image, asked.version(), request, rights, asked.meter()));
        if (request.includeClusterAuthorizedOperations()) {
            response.clusterAuthorizedOperations(rights.operationsOnCluster());
        }
        if (request.includeTopicAuthorizedOperations()) {
            for (MetadataResponse.MetadataResponseTopic topic : response.topics()) {
                String name = topic.name();
                if (name != null && topic.errorCode() != ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()) {
                    topic.topicAuthorizedOperations(rights.operationsOn(TOPIC, name));
                }
            }
        }
        return response;
    }

    private static MetadataResponse.MetadataResponseBroker describe(BrokerRegistration broker, String listener) {
        return new MetadataResponse.MetadataResponseBroker()
                .nodeId(broker.nodeId())
                .host(broker.host())
                .port(broker.portOf(listener))
                .rack(broker.rack());
    }

    private List<MetadataResponse.MetadataResponseTopic> topics(
            MetadataImage image, short version, MetadataRequest request, Rights rights, RequestMeter meter) {
        List<MetadataResponse.MetadataResponseTopic> topics = new ArrayList<>();
        if (request.topics() == null || (version == 0 && request.topics().isEmpty())) {
            for (TopicImage topic : image.topics().values()) {
                if (rights.allows(DESCRIBE, TOPIC, topic.name())) {
                    topics.add(describe(image, version, topic));
                }
            }
            return topics;
        }
        Set<Uuid> ids = new LinkedHashSet<>();
        Set<String> names = new LinkedHashSet<>();
        for (MetadataRequest.MetadataRequestTopic topic : request.topics()) {
            if (!topic.topicId().equals(Uuid.ZERO)) {
                ids.add(topic.topicId());
            } else if (topic.name() != null) {
                names.add(topic.name());
            }
        }
        for (Uuid id : ids) {
            topics.add(image.topic(id)
                    .map(topic -> rights.refuses(DESCRIBE, TOPIC, topic.name())
                            ? absent(null, id, ErrorCode.TOPIC_AUTHORIZATION_FAILED)
                            : describe(image, version, topic))
                    .orElseGet(() -> absent(null, id, ErrorCode.UNKNOWN_TOPIC_ID)));
        }
        // If a request names one topic by id, all its topics are taken by id.
        if (ids.isEmpty()) {
            for (String name : names) {
                topics.add(
                        rights.refuses(DESCRIBE, TOPIC, name)
                                ? absent(name, Uuid.ZERO, ErrorCode.TOPIC_AUTHORIZATION_FAILED)
                                        .isInternal(false)
                                : image.topic(name)
                                        .map(topic -> describe(image, version, topic))
                                        .orElseGet(
                                                () -> absent(name, Uuid.ZERO, missing(name, request, rights, meter))));
            }
        }
        return topics;
    }

    /** Returns the error for a topic that does not exist, and creates it if client and broker want this. */
    private ErrorCode missing(String name, MetadataRequest request, Rights rights, RequestMeter meter) {
        if (!createsTopics || !request.allowAutoTopicCreation()) {
            return TopicName.errorIfMissing(name);
        }
        return rights.refusesCreation(name)
                ? ErrorCode.TOPIC_AUTHORIZATION_FAILED
                : autoCreation.apply(name, meter::admitsAutomaticCreation);
    }

    private static MetadataResponse.MetadataResponseTopic absent(@Nullable String name, Uuid id, ErrorCode error) {
        return new MetadataResponse.MetadataResponseTopic()
                .errorCode(error.code())
                .name(name)
                .topicId(id)
                .isInternal(name != null && TopicName.isInternal(name));
    }

    private static MetadataResponse.MetadataResponseTopic describe(
            MetadataImage image, short version, TopicImage topic) {
        MetadataResponse.MetadataResponseTopic described = new MetadataResponse.MetadataResponseTopic()
                .name(topic.name())
                .topicId(topic.topicId())
                .isInternal(TopicName.isInternal(topic.name()));
        topic.partitions().forEach(partition -> described.partitions().add(describe(image, version, partition)));
        return described;
    }

    private static MetadataResponse.MetadataResponsePartition describe(
            MetadataImage image, short version, PartitionImage partition) {
        boolean onlyAlive = version == 0;
        List<Integer> replicas = onlyAlive ? alive(image, partition.replicas()) : partition.replicas();
        List<Integer> isr = onlyAlive ? alive(image, partition.isr()) : partition.isr();
        boolean led = partition.hasLeader() && image.isAlive(partition.leader());
        ErrorCode error = ErrorCode.NONE;
        if (!led) {
            error = ErrorCode.LEADER_NOT_AVAILABLE;
        } else if (replicas.size() < partition.replicas().size()
                || isr.size() < partition.isr().size()) {
            error = ErrorCode.REPLICA_NOT_AVAILABLE;
        }
        return new MetadataResponse.MetadataResponsePartition()
                .errorCode(error.code())
                .partitionIndex(partition.partition())
                .leaderId(led ? partition.leader() : PartitionImage.NO_LEADER)
                .leaderEpoch(partition.leaderEpoch())
                .replicaNodes(replicas)
                .isrNodes(isr)
                .offlineReplicas(OfflineReplicas.offline(image, partition));
    }

    private static List<Integer> alive(MetadataImage image, List<Integer> nodeIds) {
        return nodeIds.stream().filter(image::isAlive).toList();
    }
}
