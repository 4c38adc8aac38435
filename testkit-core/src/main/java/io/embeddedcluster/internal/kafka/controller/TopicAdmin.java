package io.embeddedcluster.internal.kafka.controller;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.config.TopicConfig;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.PartitionImage;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.rules.BrokerRules;
import io.embeddedcluster.internal.kafka.znode.MetadataWatcher;
import io.embeddedcluster.internal.kafka.znode.TopicCreation;
import io.embeddedcluster.internal.kafka.znode.ZnodeChange;
import io.embeddedcluster.internal.kafka.znode.ZnodeJson;
import io.embeddedcluster.internal.kafka.znode.ZnodeOutcome;
import io.embeddedcluster.internal.kafka.znode.ZnodePaths;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * Creates and deletes topics when clients request it from the controller.
 *
 * <p>The answer to a creation comes when this broker's own image has a leader for each partition. The answer to a deletion comes when the
 * image no longer has the topic. Both come at the request's timeout at the latest. Error codes and messages are those of Apache Kafka 4.
 *
 * <p>Threading: the broker's event loop.
 */
public final class TopicAdmin {

    /**
     * A server accepts less than 1 MiB in one write. For a larger topic, the partition states are written later, as for a topic that a tool
     * has created.
     */
    private static final int BYTES_IN_ONE_WRITE = 700_000;

    /** The length of a partition state in a write, without the topic's name, which it contains twice. */
    private static final int BYTES_PER_PARTITION = 350;

    /** The pause before a write with unknown outcome is repeated. The write itself may have broken the connection. */
    private static final Duration RETRY_PAUSE = Duration.ofMillis(50);

    private static final ApiError NOT_CONTROLLER =
            new ApiError(ErrorCode.NOT_CONTROLLER, "This is not the correct controller for this cluster.");

    static final ApiError QUOTA_EXCEEDED = new ApiError(ErrorCode.THROTTLING_QUOTA_EXCEEDED, null);

    private final Host host;
    private final MetadataWatcher watcher;
    private final Controller controller;
    private final Supplier<BrokerConfig> config;
    private final BrokerRules brokerRules;
    private final NewTopicRules rules;
    private final OpenRequests open;

    TopicAdmin(
            Host host,
            MetadataWatcher watcher,
            Controller controller,
            Supplier<BrokerConfig> config,
            BrokerRules brokerRules) {
        this.brokerRules = brokerRules;
        this.host = host;
        this.watcher = watcher;
        this.controller = controller;
        this.config = config;
        this.rules = new NewTopicRules(host, config);
        this.open = new OpenRequests(host.timers());
    }

    /** Creates topics for the test itself, which has no quota. */
    public void createTopics(
            List<NewTopic> topics, boolean validateOnly, Duration limit, Consumer<List<NewTopicResult>> callback) {
        createTopics(topics, validateOnly, limit, partitions -> true, callback);
    }

    /**
     * Creates topics.
     *
     * @param validateOnly whether to check the topics without creating them
     * @param limit how long to wait until the topics exist; zero or less to answer at once
     * @param quota gets the number of partitions of each valid topic, and returns whether the client may create them
     * @param callback gets the results once, in the order of the topics; NOT_CONTROLLER if this broker is not the controller
     */
    public void createTopics(
            List<NewTopic> topics,
            boolean validateOnly,
            Duration limit,
            IntPredicate quota,
            Consumer<List<NewTopicResult>> callback) {
        Map<String, Integer> counts = new TreeMap<>();
        topics.forEach(topic -> counts.merge(topic.name(), 1, Integer::sum));
        List<NewTopic> named = topics.stream()
                .filter(topic -> counts.getOrDefault(topic.name(), 0) == 1)
                .toList();
        if (!controller.isActive() || rules.exceedPartitionLimit(named)) {
            ApiError error = controller.isActive() ? NewTopicRules.tooMany() : NOT_CONTROLLER;
            callback.accept(topics.stream()
                    .<NewTopicResult>map(topic -> new NewTopicResult.Refused(topic.name(), error))
                    .toList());
            return;
        }
        List<NewTopicResult> results = new ArrayList<>();
        OpenRequest creation = new OpenRequest(() -> callback.accept(List.copyOf(results)));
        for (NewTopic topic : topics) {
            Integer count = counts.get(topic.name());
            if (count == null) {
                continue; // a duplicate that already has its result
            }
            try {
                if (count > 1) {
                    counts.remove(topic.name());
                    throw new ApiException(ErrorCode.INVALID_REQUEST, "Duplicate topic name.");
                }
                TopicCreation checked =
                        rules.check(topic, Placement.of(watcher, config.get().release()));
                if (!quota.test(checked.replicas().size())) {
                    results.add(new NewTopicResult.Refused(topic.name(), QUOTA_EXCEEDED));
                    continue;
                }
                int index = results.size();
                results.add(created(checked));
                if (!validateOnly) {
                    create(
                            checked,
                            creation,
                            error -> results.set(index, new NewTopicResult.Refused(topic.name(), error)));
                }
            } catch (ApiException e) {
                results.add(new NewTopicResult.Refused(topic.name(), e.error()));
            }
        }
        // If the request only validates, there is nothing to wait for. If its limit is zero, it is answered at once.
        open.await(creation, validateOnly ? Duration.ofMillis(1) : limit, watcher.image());
    }

    /** Deletes topics for the test itself, which has no quota. */
    public void deleteTopics(
            List<TopicReference> topics, Duration limit, Consumer<List<TopicDeletionResult>> callback) {
        deleteTopics(topics, limit, partitions -> true, callback);
    }

    /**
     * Deletes topics.
     *
     * @param limit how long to wait until the topics are deleted; zero or less to answer at once
     * @param quota gets the number of partitions of each topic, and returns whether the client may delete them
     * @param callback gets the results once; NOT_CONTROLLER if this broker is not the controller, TOPIC_DELETION_DISABLED if topics must
     *     not be deleted
     */
    public void deleteTopics(
            List<TopicReference> topics,
            Duration limit,
            IntPredicate quota,
            Consumer<List<TopicDeletionResult>> callback) {
        TopicSelection selection = new TopicSelection(topics, watcher.image());
        List<TopicDeletionResult> results = new ArrayList<>(selection.refused());
        OpenRequest deletion = new OpenRequest(() -> callback.accept(List.copyOf(results)));
        selection.found().forEach((name, topicId) -> {
            int index = results.size();
            results.add(new TopicDeletionResult(name, topicId, ApiError.NONE));
            Consumer<ApiError> refuse = error -> results.set(index, new TopicDeletionResult(name, topicId, error));
            if (!controller.isActive()) {
                refuse.accept(NOT_CONTROLLER);
            } else if (!config.get().isDeleteTopicEnabled()) {
                refuse.accept(new ApiError(ErrorCode.TOPIC_DELETION_DISABLED, "Topic deletion is disabled."));
            } else if (!quota.test(
                    watcher.image().topic(name).orElseThrow().partitions().size())) {
                refuse.accept(QUOTA_EXCEEDED);
            } else {
                delete(name, topicId, deletion, refuse);
            }
        });
        open.await(deletion, limit, watcher.image());
    }

    void imageChanged(MetadataImage image) {
        open.check(image);
    }

    /** This broker is no longer the controller. Waiting clients get NOT_CONTROLLER. */
    void controllerResigned() {
        open.failAll(NOT_CONTROLLER);
    }

    private void create(TopicCreation topic, OpenRequest request, Consumer<ApiError> refuse) {
        OpenRequest.Part part = request.add(
                image ->
                        image.topic(topic.topicId()).map(TopicImage::isFullyLed).orElse(false),
                refuse);
        List<ZnodeChange> changes = new ArrayList<>(topic.changes());
        long bytes = (long) topic.replicas().size()
                * (BYTES_PER_PARTITION + 2 * topic.name().length());
        if (bytes <= BYTES_IN_ONE_WRITE) {
            changes.addAll(firstStates(topic));
        }
        host.journal()
                .record(
                        "topic-created",
                        "topic=" + topic.name() + " topicId=" + topic.topicId() + " replicas=" + topic.replicas());
        write(topic, changes, request, part);
    }

    private void write(TopicCreation topic, List<ZnodeChange> changes, OpenRequest request, OpenRequest.Part part) {
        controller.write(changes, written -> {
            boolean isRefused = written.outcome() == ZnodeOutcome.NODE_EXISTS;
            if (isRefused
                    && changes.get(Math.max(0, written.failedIndex())).path().equals(configPath(topic))) {
                // A tool has written configs for this topic before the topic existed. As in Kafka, they are replaced.
                List<ZnodeChange> again = new ArrayList<>(changes);
                again.set(
                        0,
                        ZnodeChange.put(configPath(topic), ZnodeJson.config(topic.config()), ZnodeChange.ANY_VERSION));
                write(topic, again, request, part);
            } else if (isRefused) {
                runIfStillOpen(request, part, () -> {
                    // If an answer was lost, this request itself may have created the topic.
                    if (watcher.image().topic(topic.topicId()).isEmpty()) {
                        request.fail(
                                part, new ApiError(ErrorCode.TOPIC_ALREADY_EXISTS, NewTopicRules.exists(topic.name())));
                    }
                });
            } else if (written.outcome() == ZnodeOutcome.UNKNOWN) {
                afterPause(request, part, () -> write(topic, changes, request, part));
            } else if (!written.isOk()) {
                request.fail(part, NOT_CONTROLLER);
            }
        });
    }

    /** Runs the task if the part is still open after the image has caught up. */
    private void runIfStillOpen(OpenRequest request, OpenRequest.Part part, Runnable task) {
        watcher.whenCaughtUp(() -> {
            if (controller.isActive() && request.isOpen(part) && !part.isDone().test(watcher.image())) {
                task.run();
            }
        });
    }

    private void afterPause(OpenRequest request, OpenRequest.Part part, Runnable task) {
        host.timers().schedule(RETRY_PAUSE, () -> runIfStillOpen(request, part, task));
    }

    private static String configPath(TopicCreation topic) {
        return ZnodePaths.topicConfig(topic.name());
    }

    private List<ZnodeChange> firstStates(TopicCreation topic) {
        List<PartitionImage> partitions = new ArrayList<>();
        topic.replicas().forEach((number, replicas) -> partitions.add(PartitionImage.withoutState(number, replicas)));
        TopicImage born = new TopicImage(topic.name(), topic.topicId(), topic.config(), partitions);
        MetadataImage now = watcher.image();
        Map<String, TopicImage> only = Map.of(topic.name(), born);
        MetadataImage image = MetadataImage.of(
                now.clusterId(),
                now.controllerId(),
                now.controllerEpoch(),
                now.brokers(),
                new TreeMap<>(only),
                now.configs(),
                new TreeSet<>(),
                now.topicDeletions());
        List<ZnodeChange> changes = new ArrayList<>();
        PartitionPlan.of(image, List.of(born), config.get(), brokerRules, false, MetadataImage.EMPTY, Map.of())
                .changes(image, controller.epoch(), Set.of())
                .forEach(changes::addAll);
        return changes;
    }

    // Reference kafka#metadata: A request to delete a topic returns before all brokers have deleted it. A leader may
    // serve the topic a little longer, but cannot change its ISR.
    private void delete(String name, Uuid topicId, OpenRequest request, Consumer<ApiError> refuse) {
        OpenRequest.Part part = request.add(
                image -> image.topic(topicId).isEmpty()
                        && !image.topic(name)
                                .map(topic -> topic.topicId().equals(topicId))
                                .orElse(false),
                refuse);
        host.journal().record("topic-deleted", "topic=" + name + " topicId=" + topicId);
        mark(name, request, part);
    }

    private void mark(String name, OpenRequest request, OpenRequest.Part part) {
        ZnodeChange mark = ZnodeChange.create(ZnodePaths.deleteTopic(name), "");
        controller.write(List.of(mark), written -> {
            if (written.outcome() == ZnodeOutcome.UNKNOWN) {
                afterPause(request, part, () -> mark(name, request, part));
            } else if (!written.isOk() && written.outcome() != ZnodeOutcome.NODE_EXISTS) {
                request.fail(part, NOT_CONTROLLER);
            }
        });
    }

    private NewTopicResult created(TopicCreation topic) {
        return new NewTopicResult.Created(
                topic.name(),
                topic.topicId(),
                topic.replicas().size(),
                topic.replicas().getOrDefault(0, List.of()).size(),
                TopicConfig.of(topic.config(), config.get()).values());
    }
}
