package io.embeddedcluster.internal.kafka.znode;

import io.embeddedcluster.internal.kafka.metadata.BrokerRegistration;
import io.embeddedcluster.internal.kafka.metadata.DynamicConfigs;
import io.embeddedcluster.internal.kafka.metadata.EligibleLeaders;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.PartitionImage;
import io.embeddedcluster.internal.kafka.metadata.SharedMap;
import io.embeddedcluster.internal.kafka.metadata.TopicDeletions;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.Uuid;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The content of all znodes that make a metadata image, as last read.
 *
 * <p>Threading: the broker's event loop.
 */
final class ZnodeSnapshot {

    private String clusterId = "";
    private int controllerId = MetadataImage.NO_CONTROLLER;
    private int controllerEpoch;
    private final SortedMap<Integer, BrokerRegistration> brokers = new TreeMap<>();
    private final SortedMap<String, TopicZnodes> topics = new TreeMap<>();
    private final SortedMap<String, SortedMap<String, String>> topicConfigs = new TreeMap<>();
    private final SortedMap<String, SortedMap<String, String>> brokerConfigs = new TreeMap<>();
    private SharedMap<String, SortedMap<String, String>> groupConfigs = SharedMap.empty();
    private final SortedMap<String, SortedMap<String, String>> clientMetricsConfigs = new TreeMap<>();
    private final SortedSet<String> topicsToDelete = new TreeSet<>();
    private final SortedSet<Integer> unregistered = new TreeSet<>();
    private TopicDeletions topicDeletions = TopicDeletions.NONE;

    /** The topics whose znodes have changed since the last image. */
    private final SortedSet<String> changedTopics = new TreeSet<>();

    private SharedMap<String, TopicImage> images = SharedMap.empty();
    private SharedMap<Uuid, String> namesById = SharedMap.empty();

    /** Returns whether the image depends on this znode. */
    static boolean isRelevant(String path) {
        return ParsedPath.of(path).isPresent();
    }

    /**
     * Stores the new content of a znode.
     *
     * @param znode null if the znode does not exist
     * @throws ZnodeFormatException if the content is not in Kafka's format; the earlier content stays
     */
    void put(String path, @Nullable StoredZnode znode) {
        put(parsed(path), znode);
    }

    /** Copies the content of a znode from another snapshot, because the new content is invalid. */
    void keep(String path, ZnodeSnapshot known) {
        ParsedPath parsed = parsed(path);
        String name = parsed.name();
        int number = parsed.number();
        TopicZnodes topic = known.topics.get(name);
        switch (parsed.kind()) {
            case CLUSTER_ID -> clusterId = known.clusterId;
            case CONTROLLER -> controllerId = known.controllerId;
            case CONTROLLER_EPOCH -> controllerEpoch = known.controllerEpoch;
            case TOPIC_DELETIONS -> topicDeletions = known.topicDeletions;
            case BROKER -> keep(number, known.brokers, brokers);
            case TOPIC -> {
                if (topic != null && topic.assignment != null) {
                    topic(name).assign(topic.assignment);
                }
            }
            case STATE -> {
                if (topic != null && topic.states.containsKey(number)) {
                    topic(name).put(number, topic.states.get(number));
                }
            }
            case TOPIC_CONFIG -> keep(name, known.topicConfigs, topicConfigs);
            case BROKER_CONFIG -> keep(name, known.brokerConfigs, brokerConfigs);
            case GROUP_CONFIG -> {
                SortedMap<String, String> config = known.groupConfigs.get(name);
                groupConfigs = config == null ? groupConfigs : groupConfigs.with(name, config);
            }
            case CLIENT_METRICS_CONFIG -> keep(name, known.clientMetricsConfigs, clientMetricsConfigs);
            case TOPIC_TO_DELETE, UNREGISTERED_BROKER -> {
                // A mark has no content.
            }
        }
    }

    private static <K, V> void keep(K key, Map<K, V> from, Map<K, V> into) {
        V known = from.get(key);
        if (known != null) {
            into.put(key, known);
        }
    }

    private static ParsedPath parsed(String path) {
        return ParsedPath.of(path).orElseThrow(() -> new IllegalArgumentException(path));
    }

    boolean isUnregistered(int nodeId) {
        return unregistered.contains(nodeId);
    }

    /** {@return the number of partitions in the topic's assignment} */
    int partitionCount(String topic) {
        TopicZnodes znodes = topics.get(topic);
        return znodes == null || znodes.assignment == null
                ? 0
                : znodes.assignment.partitionsWithoutState().size();
    }

    /** Returns the metadata image. A partition's leader epoch is never lower than in the image before. */
    MetadataImage toImage(MetadataImage before) {
        changedTopics.forEach(this::removeImage); // first, because an id can move to another name
        changedTopics.forEach(name -> addImage(name, before));
        changedTopics.clear();
        return new MetadataImage(
                clusterId,
                controllerId,
                controllerEpoch,
                brokers,
                images,
                new DynamicConfigs(brokerConfigs, groupConfigs, clientMetricsConfigs),
                topicsToDelete,
                topicDeletions,
                namesById);
    }

    private void removeImage(String name) {
        TopicImage image = images.get(name);
        if (image != null) {
            images = images.without(name);
            namesById = namesById.without(image.topicId());
        }
    }

    private void addImage(String name, MetadataImage before) {
        TopicZnodes znodes = topics.get(name);
        TopicImage image =
                znodes == null ? null : znodes.toImage(name, topicConfigs.getOrDefault(name, new TreeMap<>()), before);
        if (image != null) {
            images = images.with(name, image);
            if (!image.topicId().equals(Uuid.ZERO)) {
                namesById = namesById.with(image.topicId(), name);
            }
        }
    }

    private void put(ParsedPath parsed, @Nullable StoredZnode znode) {
        switch (parsed.kind()) {
            case CLUSTER_ID -> clusterId = znode == null ? "" : ZnodeJson.clusterId(znode);
            case CONTROLLER -> controllerId = znode == null ? MetadataImage.NO_CONTROLLER : ZnodeJson.controller(znode);
            case CONTROLLER_EPOCH -> controllerEpoch = znode == null ? 0 : ZnodeJson.controllerEpoch(znode);
            case TOPIC_DELETIONS ->
                topicDeletions = znode == null ? TopicDeletions.NONE : ZnodeJson.topicDeletions(znode);
            case BROKER -> {
                if (znode == null) {
                    brokers.remove(parsed.number());
                } else {
                    brokers.put(parsed.number(), ZnodeJson.broker(parsed.number(), znode));
                }
            }
            case TOPIC -> {
                if (znode == null) {
                    topics.remove(parsed.name());
                    changedTopics.add(parsed.name());
                } else {
                    topic(parsed.name()).assign(ZnodeJson.topic(parsed.name(), znode));
                }
            }
            case STATE -> {
                if (znode != null) {
                    topic(parsed.name()).put(parsed.number(), znode);
                } else if (topics.containsKey(parsed.name())) {
                    topic(parsed.name()).remove(parsed.number());
                }
            }
            case TOPIC_CONFIG -> {
                putConfig(topicConfigs, parsed, znode);
                changedTopics.add(parsed.name());
            }
            case BROKER_CONFIG -> putConfig(brokerConfigs, parsed, znode);
            case GROUP_CONFIG ->
                groupConfigs = znode == null
                        ? groupConfigs.without(parsed.name())
                        : groupConfigs.with(parsed.name(), ZnodeJson.config(parsed.name(), znode));
            case CLIENT_METRICS_CONFIG -> putConfig(clientMetricsConfigs, parsed, znode);
            case UNREGISTERED_BROKER -> {
                if (znode == null) {
                    unregistered.remove(parsed.number());
                } else {
                    unregistered.add(parsed.number());
                }
            }
            case TOPIC_TO_DELETE -> {
                if (znode == null) {
                    topicsToDelete.remove(parsed.name());
                } else {
                    topicsToDelete.add(parsed.name());
                }
            }
        }
    }

    /** {@return the znodes of a topic, for a change} */
    private TopicZnodes topic(String name) {
        changedTopics.add(name);
        return topics.computeIfAbsent(name, _ -> new TopicZnodes());
    }

    private static void putConfig(
            SortedMap<String, SortedMap<String, String>> configs, ParsedPath parsed, @Nullable StoredZnode znode) {
        if (znode == null) {
            configs.remove(parsed.name());
        } else {
            configs.put(parsed.name(), ZnodeJson.config(parsed.name(), znode));
        }
    }

    private enum Kind {
        CLUSTER_ID,
        CONTROLLER,
        CONTROLLER_EPOCH,
        TOPIC_DELETIONS,
        BROKER,
        TOPIC,
        STATE,
        TOPIC_CONFIG,
        BROKER_CONFIG,
        GROUP_CONFIG,
        CLIENT_METRICS_CONFIG,
        TOPIC_TO_DELETE,
        UNREGISTERED_BROKER
    }

    /**
     * The kind and the name of a znode, from its path.
     *
     * @param name the topic or entity; otherwise empty
     * @param number the broker or partition; otherwise -1
     */
    private record ParsedPath(Kind kind, String name, int number) {

        private static final int MAX_DIGITS = 9;

        static Optional<ParsedPath> of(String path) {
            Optional<Kind> single = single(path);
            if (single.isPresent()) {
                return Optional.of(new ParsedPath(single.get(), "", -1));
            }
            if (path.startsWith(ZnodePaths.UNREGISTERED)) {
                return number(path.substring(ZnodePaths.UNREGISTERED.length()))
                        .map(nodeId -> new ParsedPath(Kind.UNREGISTERED_BROKER, "", nodeId));
            }
            String[] parts = path.substring(1).split("/", -1);
            if (parts.length == 3) {
                return ofParent(parts[0] + "/" + parts[1], parts[2]);
            }
            if (parts.length == 6
                    && path.startsWith(ZnodePaths.TOPICS + "/")
                    && parts[3].equals("partitions")
                    && parts[5].equals("state")) {
                return number(parts[4]).map(partition -> new ParsedPath(Kind.STATE, parts[2], partition));
            }
            return Optional.empty();
        }

        private static Optional<Kind> single(String path) {
            return switch (path) {
                case ZnodePaths.CLUSTER_ID -> Optional.of(Kind.CLUSTER_ID);
                case ZnodePaths.CONTROLLER -> Optional.of(Kind.CONTROLLER);
                case ZnodePaths.CONTROLLER_EPOCH -> Optional.of(Kind.CONTROLLER_EPOCH);
                case ZnodePaths.DELETE_TOPICS -> Optional.of(Kind.TOPIC_DELETIONS);
                default -> Optional.empty();
            };
        }

        private static Optional<ParsedPath> ofParent(String parent, String name) {
            return switch (parent) {
                case "brokers/ids" -> number(name).map(nodeId -> new ParsedPath(Kind.BROKER, "", nodeId));
                case "brokers/topics" -> Optional.of(new ParsedPath(Kind.TOPIC, name, -1));
                case "config/topics" -> Optional.of(new ParsedPath(Kind.TOPIC_CONFIG, name, -1));
                case "config/brokers" -> Optional.of(new ParsedPath(Kind.BROKER_CONFIG, name, -1));
                case "config/groups" ->
                    ZnodePaths.decoded(name).map(groupId -> new ParsedPath(Kind.GROUP_CONFIG, groupId, -1));
                case "config/client-metrics" ->
                    ZnodePaths.decoded(name)
                            .map(subscription -> new ParsedPath(Kind.CLIENT_METRICS_CONFIG, subscription, -1));
                case "admin/delete_topics" -> Optional.of(new ParsedPath(Kind.TOPIC_TO_DELETE, name, -1));
                default -> Optional.empty();
            };
        }

        private static Optional<Integer> number(String text) {
            boolean isNumber = !text.isEmpty() && text.length() <= MAX_DIGITS;
            for (int i = 0; isNumber && i < text.length(); i++) {
                isNumber = text.charAt(i) >= '0' && text.charAt(i) <= '9';
            }
            return isNumber ? Optional.of(Integer.parseInt(text)) : Optional.empty();
        }
    }

    /** The znodes of one topic. */
    private static final class TopicZnodes {

        private static final int MAX_LATEST_TEXTS = 16;

        private ZnodeJson.@Nullable Assignment assignment;
        /** The partitions. Their replicas may be older than the assignment. */
        private final SortedMap<Integer, PartitionImage> states = new TreeMap<>();

        /** The latest partition states by their text. Most partitions of a topic share a few texts. */
        private final Map<String, PartitionImage> latestTexts = new LinkedHashMap<>();

        void assign(ZnodeJson.Assignment newAssignment) {
            assignment = newAssignment;
        }

        void put(int partition, StoredZnode znode) {
            String text = znode.text();
            PartitionImage known = latestTexts.get(text);
            if (known == null) {
                known = ZnodeJson.state(PartitionImage.withoutState(partition, List.of()), znode);
                if (latestTexts.size() == MAX_LATEST_TEXTS) {
                    latestTexts.clear();
                }
                latestTexts.put(text, known);
            }
            put(partition, known.forPartition(partition, znode.version(), znode.modifiedZxid()));
        }

        void put(int partition, PartitionImage state) {
            states.put(partition, state);
        }

        void remove(int partition) {
            states.remove(partition);
        }

        /** Returns the image of the topic, or null if its assignment was not read yet. */
        @Nullable
        TopicImage toImage(String name, SortedMap<String, String> config, MetadataImage before) {
            if (assignment == null) {
                return null;
            }
            Uuid topicId = assignment.topicId();
            Optional<TopicImage> previous =
                    before.topic(name).filter(topic -> topic.topicId().equals(topicId));
            List<PartitionImage> partitions = new ArrayList<>();
            assignment.partitionsWithoutState().forEach((number, stateless) -> {
                PartitionImage state = states.get(number);
                PartitionImage now = state == null ? stateless : state.withAssignmentOf(stateless);
                states.replace(number, now);
                partitions.add(previous.flatMap(topic -> topic.partition(number))
                        .map(earlier -> newer(earlier, now))
                        .orElse(now));
            });
            return new TopicImage(name, topicId, config, partitions);
        }

        /**
         * A server may lag behind, and a deletion removes a topic's states first. So the image keeps the highest leader epoch that it has
         * seen.
         */
        private static PartitionImage newer(PartitionImage earlier, PartitionImage now) {
            if (!now.hasState() && earlier.hasState()) {
                return new PartitionImage(
                        now.partition(),
                        now.replicas(),
                        PartitionImage.NO_LEADER,
                        earlier.leaderEpoch(),
                        List.of(),
                        EligibleLeaders.NONE,
                        PartitionImage.NO_STATE,
                        earlier.controllerEpoch(),
                        earlier.stateZxid());
            }
            return now.leaderEpoch() < earlier.leaderEpoch() || now.stateZxid() < earlier.stateZxid()
                    ? Objects.requireNonNull(earlier)
                    : now;
        }
    }
}
