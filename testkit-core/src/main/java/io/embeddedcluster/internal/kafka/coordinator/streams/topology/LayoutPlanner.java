package io.embeddedcluster.internal.kafka.coordinator.streams.topology;

import io.embeddedcluster.internal.kafka.coordinator.streams.task.Task;
import io.embeddedcluster.internal.kafka.coordinator.streams.task.Tasks;
import io.embeddedcluster.internal.kafka.coordinator.streams.topology.StreamsStatus.Kind;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupTopologyValue.CopartitionGroup;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupTopologyValue.Subtopology;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupTopologyValue.TopicInfo;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives a {@link Layout}. A repartition topic gets as many partitions as the largest source of the subtopology that writes it, unless the
 * application or a join decides otherwise. A subtopology has as many tasks, and its changelogs as many partitions, as its largest source.
 * The messages are those of Apache Kafka 4.4.
 */
final class LayoutPlanner {
    private static final int MAX_NAMED_TOPICS = 3;

    private final Topology topology;
    private final Collection<Subtopology> parts;
    private final MetadataImage image;
    private final TreeMap<String, Integer> decided = new TreeMap<>();
    private final SortedSet<String> repartitionTopics = new TreeSet<>();

    /** The repartition topics whose number of partitions the application has chosen. */
    private final SortedSet<String> fixed = new TreeSet<>();

    LayoutPlanner(Topology topology, MetadataImage image) {
        this.topology = topology;
        this.parts = topology.subtopologies().values();
        this.image = image;
    }

    Layout plan() {
        long hash = topology.hash(image);
        try {
            List<List<String>> joins = parts.stream()
                    .flatMap(part -> part.copartitionGroups().stream().map(group -> topicsOf(group, part)))
                    .toList();
            requireSources();
            decideRepartitionTopics();
            joins.forEach(this::copartition);
            for (Subtopology part : parts) {
                int taskCount = taskCount(part);
                part.stateChangelogTopics().forEach(topic -> decided.put(topic.name(), taskCount));
            }
            List<TopicInfo> missing = missingInternalTopics();
            if (missing.isEmpty()) {
                return new Layout(hash, tasks(), decided, missing, null, ApiError.NONE);
            }
            String detail = "Internal topics are missing: "
                    + firstOf(Topology.names(missing).toList());
            return new Layout(
                    hash,
                    Tasks.NONE,
                    decided,
                    missing,
                    new StreamsStatus(Kind.MISSING_INTERNAL_TOPICS, detail),
                    ApiError.NONE);
        } catch (Stop stop) {
            return new Layout(hash, Tasks.NONE, new TreeMap<>(), List.of(), stop.obstacle, stop.error);
        }
    }

    private void requireSources() {
        List<String> missing = parts.stream()
                .flatMap(part -> part.sourceTopics().stream())
                .filter(name -> image.topic(name).isEmpty())
                .distinct()
                .sorted()
                .toList();
        if (!missing.isEmpty()) {
            throw new Stop(
                    new StreamsStatus(
                            Kind.MISSING_SOURCE_TOPICS, "Source topics " + firstOf(missing) + " are missing."),
                    ApiError.NONE);
        }
    }

    private static String firstOf(List<String> topics) {
        int more = topics.size() - MAX_NAMED_TOPICS;
        return topics.stream().limit(MAX_NAMED_TOPICS).collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " additional topics" : "");
    }

    private void decideRepartitionTopics() {
        parts.stream().flatMap(part -> part.repartitionSourceTopics().stream()).forEach(topic -> {
            repartitionTopics.add(topic.name());
            if (topic.partitions() != 0) {
                fixed.add(topic.name());
                decided.put(topic.name(), topic.partitions());
            }
        });
        int decidedBefore;
        do {
            decidedBefore = decided.size();
            parts.forEach(this::decideSinks);
        } while (decided.size() > decidedBefore);
        if (!parts.stream().allMatch(part -> decided.keySet().containsAll(part.repartitionSinkTopics()))) {
            throw invalid(
                    "Failed to compute number of partitions for all repartition topics. There may be loops in the topology that cannot be resolved.");
        }
        if (!decided.keySet().containsAll(repartitionTopics)) {
            throw invalid(
                    "Failed to compute number of partitions for all repartition topics, because a repartition source topic is never used as a sink topic.");
        }
    }

    private void decideSinks(Subtopology part) {
        Stream.concat(
                        part.sourceTopics().stream().map(this::partitionCount),
                        Topology.names(part.repartitionSourceTopics())
                                .filter(decided::containsKey)
                                .map(decided::get))
                .max(Comparator.naturalOrder())
                .ifPresent(largest -> part.repartitionSinkTopics().forEach(sink -> decided.putIfAbsent(sink, largest)));
    }

    /** An existing topic counts with the partitions that it has. */
    private int partitionCount(String topic) {
        return image.topic(topic)
                .map(found -> found.partitions().size())
                .orElseGet(() -> decided.getOrDefault(topic, 0));
    }

    private static List<String> topicsOf(CopartitionGroup group, Subtopology part) {
        return Stream.concat(
                        group.sourceTopics().stream().map(index -> at(part.sourceTopics(), index)),
                        group.repartitionSourceTopics().stream()
                                .map(index -> at(part.repartitionSourceTopics(), index)
                                        .name()))
                .toList();
    }

    private static <T> T at(List<T> topics, int index) {
        if (index < 0 || index >= topics.size()) {
            throw unexpected();
        }
        return topics.get(index);
    }

    /** The topics of a join must have the same number of partitions. The repartition topics among them follow the other topics. */
    private void copartition(List<String> topics) {
        SortedMap<String, Integer> internal = new TreeMap<>();
        SortedMap<String, Integer> external = new TreeMap<>();
        topics.forEach(
                topic -> (repartitionTopics.contains(topic) ? internal : external).put(topic, partitionCount(topic)));
        int common;
        if (!external.isEmpty()) {
            common = commonCount(external.keySet(), external);
        } else if (!fixed.isEmpty() && !internal.isEmpty()) {
            common = commonCount(
                    fixed, internal); // as in Kafka, all fixed topics count, also those outside of this join
        } else {
            common = internal.values().stream().max(Comparator.naturalOrder()).orElse(0);
        }
        internal.forEach((topic, count) -> {
            if (fixed.contains(topic) && count != common) {
                throw badlyPartitioned("Number of partitions [" + count + "] of repartition topic [" + topic
                        + "] doesn't match number of partitions [" + common + "] of the source topic.");
            }
            decided.put(topic, common);
        });
    }

    private int commonCount(Set<String> topics, SortedMap<String, Integer> shown) {
        List<Integer> counts =
                topics.stream().map(this::partitionCount).distinct().toList();
        if (counts.size() > 1) {
            throw badlyPartitioned("Following topics do not have the same number of partitions: [" + shown + "]");
        }
        return counts.get(0);
    }

    private int taskCount(Subtopology part) {
        return topology.sources(part.subtopologyId()).stream()
                .mapToInt(this::partitionCount)
                .max()
                .orElseThrow(() -> invalid("No source topics found for subtopology " + part.subtopologyId()));
    }

    private List<TopicInfo> missingInternalTopics() {
        SortedMap<String, TopicInfo> internal = new TreeMap<>();
        for (Subtopology part : parts) {
            for (List<TopicInfo> topics : List.of(part.repartitionSourceTopics(), part.stateChangelogTopics())) {
                requireDistinct(Topology.names(topics).toList());
                topics.forEach(topic -> requireDistinct(topic.topicConfigs().stream()
                        .map(config -> config.key())
                        .toList()));
                topics.forEach(topic -> internal.put(topic.name(), topic));
            }
        }
        if (internal.keySet().stream().anyMatch(name -> decided.getOrDefault(name, 0) < 1)) {
            throw unexpected();
        }
        for (String name : internal.keySet()) {
            if (partitionCount(name) != decided.getOrDefault(name, 0)) {
                throw badlyPartitioned("Existing topic " + name + " has different number of partitions: expected "
                        + decided.get(name) + ", found " + partitionCount(name));
            }
        }
        return internal.values().stream()
                .filter(topic -> image.topic(topic.name()).isEmpty())
                .toList();
    }

    private static void requireDistinct(List<String> names) {
        if (new TreeSet<>(names).size() < names.size()) {
            throw unexpected();
        }
    }

    private Tasks tasks() {
        SortedSet<Task> all = new TreeSet<>();
        SortedSet<Task> stateful = new TreeSet<>();
        for (Subtopology part : parts) {
            List<Task> ofPart = IntStream.range(0, taskCount(part))
                    .mapToObj(partition -> new Task(part.subtopologyId(), partition))
                    .toList();
            all.addAll(ofPart);
            stateful.addAll(part.stateChangelogTopics().isEmpty() ? List.of() : ofPart);
        }
        return new Tasks(all, stateful);
    }

    private static Stop badlyPartitioned(String detail) {
        return new Stop(new StreamsStatus(Kind.INCORRECTLY_PARTITIONED_TOPICS, detail), ApiError.NONE);
    }

    private static Stop invalid(String message) {
        return new Stop(null, new ApiError(ErrorCode.STREAMS_INVALID_TOPOLOGY, message));
    }

    /** Observed: broker 4.4 does not check indexes, negative counts and repeated names, and fails when it uses them. */
    private static Stop unexpected() {
        return new Stop(null, new ApiError(ErrorCode.UNKNOWN_SERVER_ERROR, null));
    }

    /** Ends the planning at the first obstacle or error. */
    private static final class Stop extends RuntimeException {
        private static final long serialVersionUID = 1L;

        final transient @Nullable StreamsStatus obstacle;
        final transient ApiError error;

        Stop(@Nullable StreamsStatus obstacle, ApiError error) {
            super(null, null, false, false);
            this.obstacle = obstacle;
            this.error = error;
        }
    }
}
