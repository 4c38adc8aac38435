package io.embeddedcluster.internal.fault.kafka;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.KafkaError;
import io.embeddedcluster.fault.KafkaRequest;
import io.embeddedcluster.fault.kafka.KafkaRequestFaults;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestPart;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.fault.RequestChoice;
import io.embeddedcluster.internal.fault.RequestInjector;
import io.embeddedcluster.internal.kafka.model.TopicName;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Injects faults into requests to brokers. Immutable. Threading: any thread but an event loop. */
final class KafkaRequests extends RequestInjector<KafkaRequestFaults> implements KafkaRequestFaults {

    /** The names by which a test can select requests. */
    enum Subject {
        CLIENT_ID,
        TOPIC,
        PARTITION,
        GROUP,
        TRANSACTIONAL_ID;

        RequestSubject named(String name) {
            return new RequestSubject(toString(), name);
        }

        /** {@return the kind of {@link RequestSubject}} */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /** These requests name topics, but no partitions. A heartbeat only reports the partitions that its member has. */
    private static final Set<KafkaRequest> WITHOUT_PARTITIONS = EnumSet.of(
            KafkaRequest.METADATA,
            KafkaRequest.CREATE_TOPICS,
            KafkaRequest.DELETE_TOPICS,
            KafkaRequest.CREATE_PARTITIONS,
            KafkaRequest.DESCRIBE_TOPIC_PARTITIONS,
            KafkaRequest.DELETE_SHARE_GROUP_OFFSETS,
            KafkaRequest.CONSUMER_GROUP_HEARTBEAT,
            KafkaRequest.SHARE_GROUP_HEARTBEAT,
            KafkaRequest.STREAMS_GROUP_HEARTBEAT);

    private final KafkaRequest request;
    private final Map<Subject, String> chosen;

    KafkaRequests(KafkaRequest request, RequestChoice choice) {
        this(request, choice, Map.of());
    }

    private KafkaRequests(KafkaRequest request, RequestChoice choice, Map<Subject, String> chosen) {
        super(choice);
        this.request = request;
        this.chosen = chosen;
    }

    /** {@return the names that requests of this kind can have} */
    static Set<Subject> subjects(KafkaRequest request) {
        Set<Subject> subjects = subjectsAbovePartitions(request);
        if (subjects.contains(Subject.TOPIC) && !WITHOUT_PARTITIONS.contains(request)) {
            subjects.add(Subject.PARTITION);
        }
        return subjects;
    }

    private static Set<Subject> subjectsAbovePartitions(KafkaRequest request) {
        return switch (request) {
            case PRODUCE, ADD_PARTITIONS_TO_TXN ->
                EnumSet.of(Subject.CLIENT_ID, Subject.TOPIC, Subject.TRANSACTIONAL_ID);
            case TXN_OFFSET_COMMIT ->
                EnumSet.of(Subject.CLIENT_ID, Subject.TOPIC, Subject.GROUP, Subject.TRANSACTIONAL_ID);
            case FIND_COORDINATOR, ADD_OFFSETS_TO_TXN ->
                EnumSet.of(Subject.CLIENT_ID, Subject.GROUP, Subject.TRANSACTIONAL_ID);
            case OFFSET_COMMIT,
                    OFFSET_FETCH,
                    OFFSET_DELETE,
                    CONSUMER_GROUP_HEARTBEAT,
                    SHARE_GROUP_HEARTBEAT,
                    SHARE_FETCH,
                    SHARE_ACKNOWLEDGE,
                    STREAMS_GROUP_HEARTBEAT,
                    DESCRIBE_SHARE_GROUP_OFFSETS,
                    ALTER_SHARE_GROUP_OFFSETS,
                    DELETE_SHARE_GROUP_OFFSETS -> EnumSet.of(Subject.CLIENT_ID, Subject.TOPIC, Subject.GROUP);
            case JOIN_GROUP,
                    HEARTBEAT,
                    LEAVE_GROUP,
                    SYNC_GROUP,
                    DESCRIBE_GROUPS,
                    DELETE_GROUPS,
                    CONSUMER_GROUP_DESCRIBE,
                    SHARE_GROUP_DESCRIBE,
                    STREAMS_GROUP_DESCRIBE -> EnumSet.of(Subject.CLIENT_ID, Subject.GROUP);
            case INIT_PRODUCER_ID, END_TXN, DESCRIBE_TRANSACTIONS ->
                EnumSet.of(Subject.CLIENT_ID, Subject.TRANSACTIONAL_ID);
            case FETCH,
                    LIST_OFFSETS,
                    METADATA,
                    CREATE_TOPICS,
                    DELETE_TOPICS,
                    DELETE_RECORDS,
                    OFFSET_FOR_LEADER_EPOCH,
                    ALTER_REPLICA_LOG_DIRS,
                    DESCRIBE_LOG_DIRS,
                    CREATE_PARTITIONS,
                    ELECT_LEADERS,
                    ALTER_PARTITION_REASSIGNMENTS,
                    LIST_PARTITION_REASSIGNMENTS,
                    DESCRIBE_QUORUM,
                    DESCRIBE_PRODUCERS,
                    DESCRIBE_TOPIC_PARTITIONS -> EnumSet.of(Subject.CLIENT_ID, Subject.TOPIC);
            case API_VERSIONS,
                    LIST_GROUPS,
                    LIST_TRANSACTIONS,
                    DESCRIBE_ACLS,
                    CREATE_ACLS,
                    DELETE_ACLS,
                    DESCRIBE_CONFIGS,
                    ALTER_CONFIGS,
                    INCREMENTAL_ALTER_CONFIGS,
                    LIST_CONFIG_RESOURCES,
                    DESCRIBE_CLIENT_QUOTAS,
                    ALTER_CLIENT_QUOTAS,
                    DESCRIBE_USER_SCRAM_CREDENTIALS,
                    ALTER_USER_SCRAM_CREDENTIALS,
                    UPDATE_FEATURES,
                    UNREGISTER_BROKER,
                    DESCRIBE_CLUSTER -> EnumSet.of(Subject.CLIENT_ID);
        };
    }

    @Override
    protected KafkaRequestFaults with(RequestChoice other) {
        return new KafkaRequests(request, other, chosen);
    }

    @Override
    public KafkaRequestFaults clientId(String clientId) {
        return about(Subject.CLIENT_ID, clientId, asked -> asked.clientId().equals(clientId));
    }

    @Override
    public KafkaRequestFaults topic(String topic) {
        requireOneTopic(topic);
        return about(Subject.TOPIC, topic);
    }

    @Override
    public KafkaRequestFaults partition(String topic, int partition) {
        requireOneTopic(topic);
        if (topic.isEmpty() || partition < 0) {
            throw new IllegalArgumentException(
                    "partition: " + topic + " " + partition + " (expected: the name of a topic, and an index from 0)");
        }
        TopicPartition named = new TopicPartition(topic, partition);
        RequestPart wanted = part(named);
        return about(Subject.PARTITION, named.toString(), asked -> asked.has(wanted));
    }

    /** {@return the part of a request that is about one partition} */
    static RequestPart part(TopicPartition partition) {
        return new RequestPart(Set.of(Subject.PARTITION.named(partition.toString())));
    }

    private static void requireOneTopic(String topic) {
        if (!topic.isEmpty() && TopicName.complaint(topic).isPresent()) {
            throw new IllegalArgumentException(
                    "topic: " + topic + " (expected: the name of one topic, with letters, digits, '.', '_' and '-')");
        }
    }

    @Override
    public KafkaRequestFaults group(String groupId) {
        return about(Subject.GROUP, groupId);
    }

    @Override
    public KafkaRequestFaults transactionalId(String transactionalId) {
        return about(Subject.TRANSACTIONAL_ID, transactionalId);
    }

    private KafkaRequestFaults about(Subject subject, String name) {
        RequestSubject wanted = subject.named(name);
        return about(subject, name, asked -> asked.subjects().contains(wanted));
    }

    private KafkaRequestFaults about(Subject subject, String name, Predicate<EdgeRequest> isAbout) {
        Set<Subject> possible = subjects(request);
        if (!possible.contains(subject)) {
            throw new IllegalArgumentException("requests of " + request + " do not name a " + subject
                    + " (expected: a choice by "
                    + possible.stream().map(Subject::toString).collect(Collectors.joining(" or ")) + ")");
        }
        Map<Subject, String> more = new EnumMap<>(Subject.class);
        more.putAll(chosen);
        more.put(subject, name);
        return new KafkaRequests(request, choice().about(subject.toString(), name, isAbout), more);
    }

    @Override
    public Fault throttle(Duration time) {
        return throttled(time);
    }

    @Override
    public Fault answer(KafkaError error) {
        choice().endChain();
        return ErrorReach.of(request, chosen, error)
                .map(part -> answerPart(part, error))
                .orElseGet(() -> answer((Enum<?>) error));
    }
}
