package io.embeddedcluster.internal.kafka.handler.groups;

import static io.embeddedcluster.internal.kafka.acl.Operation.DESCRIBE;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.GROUP;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.TOPIC;

import io.embeddedcluster.internal.kafka.acl.Rights;
import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRuntime;
import io.embeddedcluster.internal.kafka.coordinator.group.CommittedOffset;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupShard;
import io.embeddedcluster.internal.kafka.coordinator.group.OffsetStore;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.OffsetFetchRequest;
import io.embeddedcluster.internal.kafka.wire.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.embeddedcluster.internal.kafka.wire.message.OffsetFetchRequest.OffsetFetchRequestTopics;
import io.embeddedcluster.internal.kafka.wire.message.OffsetFetchResponse;
import io.embeddedcluster.internal.kafka.wire.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.embeddedcluster.internal.kafka.wire.message.OffsetFetchResponse.OffsetFetchResponsePartitions;
import io.embeddedcluster.internal.kafka.wire.message.OffsetFetchResponse.OffsetFetchResponseTopics;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Returns the committed offsets of groups.
 *
 * <p>Served versions: 1–10 (Apache Kafka 4.4: 1–10).
 * <ul>
 *   <li>2: all partitions with a committed offset
 *   <li>7: the client can refuse offsets that an open transaction may change
 *   <li>8: several groups in one request
 *   <li>9: member id and member epoch of the client
 *   <li>10: the request names topics by id
 * </ul>
 */
public final class OffsetFetchHandler extends RequestHandler<OffsetFetchRequest, OffsetFetchResponse> {

    private static final short FIRST_VERSION_WITH_ERROR = 2;
    private static final short FIRST_VERSION_WITH_SEVERAL = 8;
    private static final short FIRST_VERSION_WITH_TOPIC_IDS = 10;

    private static final CommittedOffset NONE = new CommittedOffset(-1, -1, "", -1, Uuid.ZERO);

    private final Supplier<MetadataImage> image;
    private final CoordinatorRuntime<GroupShard> groups;

    OffsetFetchHandler(Supplier<MetadataImage> image, CoordinatorRuntime<GroupShard> groups) {
        super(ApiKey.OFFSET_FETCH, OffsetFetchRequest.TYPE);
        this.image = image;
        this.groups = groups;
    }

    @Override
    public void handle(Request<OffsetFetchRequest, OffsetFetchResponse> request) {
        short version = request.version();
        List<OffsetFetchRequestGroup> wanted = version < FIRST_VERSION_WITH_SEVERAL
                ? List.of(asGroup(request.body()))
                : request.body().groups();
        if (wanted.isEmpty()) {
            request.respond(new OffsetFetchResponse());
            return;
        }
        OffsetFetchResponseGroup[] found = new OffsetFetchResponseGroup[wanted.size()];
        int[] open = {wanted.size()};
        for (int i = 0; i < wanted.size(); i++) {
            int index = i;
            OffsetFetchRequestGroup group = wanted.get(i);
            Consumer<OffsetFetchResponseGroup> done = request.later(answer -> {
                found[index] = answer;
                if (--open[0] == 0) {
                    request.respond(OffsetFetchResponses.of(Arrays.asList(found), version));
                }
            });
            if (request.rights().refuses(DESCRIBE, GROUP, group.groupId())) {
                done.accept(refused(group, ErrorCode.GROUP_AUTHORIZATION_FAILED, version));
                continue;
            }
            groups.shardOf(group.groupId())
                    .ifPresentOrElse(
                            shard -> fetch(shard.offsets(), group, request, done),
                            error -> done.accept(refused(group, error, version)));
        }
    }

    private void fetch(
            OffsetStore offsets,
            OffsetFetchRequestGroup group,
            Request<OffsetFetchRequest, OffsetFetchResponse> request,
            Consumer<OffsetFetchResponseGroup> done) {
        short version = request.version();
        ErrorCode error = offsets.checkFetch(group.groupId(), group.memberId(), group.memberEpoch());
        if (error != ErrorCode.NONE) {
            done.accept(refused(group, error, version));
            return;
        }
        // Read at the same time as the offsets: a transaction that ends later has not changed them.
        Set<TopicPartition> unstable = request.body().requireStable() ? offsets.pending(group.groupId()) : Set.of();
        offsets.fetch(
                group.groupId(),
                result -> done.accept(result.<OffsetFetchResponseGroup>fold(
                        committed -> answer(group, committed, unstable, version, request.rights()),
                        refusal -> refused(group, refusal, version))));
    }

    private static OffsetFetchRequestGroup asGroup(OffsetFetchRequest body) {
        return new OffsetFetchRequestGroup()
                .groupId(body.groupId())
                .topics(
                        body.topics() == null
                                ? null
                                : body.topics().stream()
                                        .map(topic -> new OffsetFetchRequestTopics()
                                                .name(topic.name())
                                                .partitionIndexes(topic.partitionIndexes()))
                                        .toList());
    }

    private OffsetFetchResponseGroup answer(
            OffsetFetchRequestGroup group,
            SortedMap<TopicPartition, CommittedOffset> committed,
            Set<TopicPartition> unstable,
            short version,
            Rights rights) {
        MetadataImage known = image.get();
        List<OffsetFetchRequestTopics> topics = group.topics();
        return new OffsetFetchResponseGroup()
                .groupId(group.groupId())
                .topics(
                        topics == null
                                ? all(known, committed, unstable, version, rights)
                                : topics.stream()
                                        .map(topic -> wanted(known, topic, committed, unstable, version, rights))
                                        .toList());
    }

    private static OffsetFetchResponseTopics wanted(
            MetadataImage image,
            OffsetFetchRequestTopics topic,
            SortedMap<TopicPartition, CommittedOffset> committed,
            Set<TopicPartition> unstable,
            short version,
            Rights rights) {
        String name = version < FIRST_VERSION_WITH_TOPIC_IDS
                ? topic.name()
                : image.topic(topic.topicId()).map(TopicImage::name).orElse(null);
        return new OffsetFetchResponseTopics()
                .name(topic.name())
                .topicId(topic.topicId())
                .partitions(topic.partitionIndexes().stream()
                        .map(index -> {
                            if (name == null) {
                                return partition(index, NONE).errorCode(ErrorCode.UNKNOWN_TOPIC_ID.code());
                            }
                            if (rights.refuses(DESCRIBE, TOPIC, name)) {
                                return partition(index, NONE).errorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code());
                            }
                            TopicPartition partition = new TopicPartition(name, index);
                            return offset(partition, committed, unstable);
                        })
                        .toList());
    }

    private static List<OffsetFetchResponseTopics> all(
            MetadataImage image,
            SortedMap<TopicPartition, CommittedOffset> committed,
            Set<TopicPartition> unstable,
            short version,
            Rights rights) {
        SortedMap<String, OffsetFetchResponseTopics> topics = new TreeMap<>();
        committed.forEach((partition, offset) -> {
            Optional<TopicImage> known = image.topic(partition.topic());
            if ((version < FIRST_VERSION_WITH_TOPIC_IDS || known.isPresent())
                    && rights.allows(DESCRIBE, TOPIC, partition.topic())) {
                topics.computeIfAbsent(partition.topic(), name -> {
                            OffsetFetchResponseTopics topic = new OffsetFetchResponseTopics();
                            known.ifPresent(found -> topic.topicId(found.topicId()));
                            return topic.name(name);
                        })
                        .partitions()
                        .add(offset(partition, committed, unstable));
            }
        });
        return List.copyOf(topics.values());
    }

    private static OffsetFetchResponsePartitions offset(
            TopicPartition partition,
            SortedMap<TopicPartition, CommittedOffset> committed,
            Set<TopicPartition> unstable) {
        int index = partition.partition();
        return unstable.contains(partition)
                ? partition(index, NONE).errorCode(ErrorCode.UNSTABLE_OFFSET_COMMIT.code())
                : partition(index, committed.getOrDefault(partition, NONE));
    }

    private static OffsetFetchResponsePartitions partition(int index, CommittedOffset offset) {
        return new OffsetFetchResponsePartitions()
                .partitionIndex(index)
                .committedOffset(offset.offset())
                .committedLeaderEpoch(offset.leaderEpoch())
                .metadata(offset.metadata());
    }

    private static OffsetFetchResponseGroup refused(OffsetFetchRequestGroup group, ErrorCode error, short version) {
        OffsetFetchResponseGroup refused =
                new OffsetFetchResponseGroup().groupId(group.groupId()).errorCode(error.code());
        List<OffsetFetchRequestTopics> topics = group.topics();
        if (version >= FIRST_VERSION_WITH_ERROR || topics == null) {
            return refused;
        }
        return refused.topics(topics.stream()
                .map(topic -> new OffsetFetchResponseTopics()
                        .name(topic.name())
                        .partitions(topic.partitionIndexes().stream()
                                .map(index -> partition(index, NONE).errorCode(error.code()))
                                .toList()))
                .toList());
    }

    @Override
    public Optional<OffsetFetchResponse> errorResponse(OffsetFetchRequest request, short version, ErrorCode error) {
        List<OffsetFetchRequestGroup> wanted =
                version < FIRST_VERSION_WITH_SEVERAL ? List.of(asGroup(request)) : request.groups();
        return Optional.of(OffsetFetchResponses.of(
                wanted.stream().map(group -> refused(group, error, version)).toList(), version));
    }
}
