package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.internal.engine.kafka.ClusterPlan;
import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.kafka.controller.NewTopic;
import io.embeddedcluster.internal.kafka.controller.NewTopicResult;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.PartitionImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Creates topics through the controller, as an administrator does, and waits until all brokers know them. */
final class TopicSetup {

    private final EmbeddedNodes cluster;
    private final ControllerRequests requests;

    /** Topics that did not exist before a request, and that a controller may have created before it lost its role. */
    private final Set<String> maybeCreated = new TreeSet<>();

    TopicSetup(EmbeddedNodes cluster) {
        this.cluster = cluster;
        this.requests = new ControllerRequests(cluster);
    }

    void create(List<ClusterPlan.Topic> topics) {
        if (topics.isEmpty()) {
            return;
        }
        cluster.live().await("the controller has created " + names(topics), () -> attempt(topics));
        cluster.live()
                .await(
                        "every broker knows the leaders of " + names(topics),
                        () -> cluster.brokers().stream()
                                .filter(NodeSlot::isResponsive)
                                .allMatch(slot -> cluster.image(slot)
                                        .filter(image -> leads(image, topics))
                                        .isPresent()));
    }

    private static List<String> names(List<ClusterPlan.Topic> topics) {
        return topics.stream().map(ClusterPlan.Topic::name).toList();
    }

    // Returns false if the request must be repeated: the controller may have stopped, or not know all brokers yet.
    private boolean attempt(List<ClusterPlan.Topic> topics) {
        MetadataImage image = cluster.image().orElse(MetadataImage.EMPTY);
        if (!image.hasController() || !knowsAllBrokers(image.controllerId(), image)) {
            return false;
        }
        boolean isBrokerMissing =
                cluster.brokers().stream().filter(NodeSlot::isResponsive).count()
                        > image.brokers().size();
        return requests.<List<NewTopicResult>>ask(
                        image.controllerId(),
                        "create " + names(topics),
                        (admin, answer) -> admin.createTopics(asked(topics), false, ControllerRequests.LIMIT, answer))
                .filter(results -> results.stream()
                        .allMatch(result ->
                                result.fold(created -> true, refused -> isCreated(refused, image, isBrokerMissing))))
                .isPresent();
    }

    // A controller behind a slow link may not yet know a broker that other brokers, and so the test, know already.
    private boolean knowsAllBrokers(int controller, MetadataImage newest) {
        return cluster.image(cluster.broker(controller))
                .filter(its ->
                        its.brokers().keySet().containsAll(newest.brokers().keySet()))
                .isPresent();
    }

    // Returns false if another attempt may help: with the next controller, or when a broker that was just started has
    // registered.
    private boolean isCreated(NewTopicResult.Refused refused, MetadataImage before, boolean isBrokerMissing) {
        ErrorCode error = refused.error().error();
        if (error == ErrorCode.TOPIC_ALREADY_EXISTS && maybeCreated.contains(refused.name())) {
            return true;
        }
        boolean mayLackBroker = isBrokerMissing && error == ErrorCode.INVALID_REPLICATION_FACTOR;
        if (error != ErrorCode.NOT_CONTROLLER && !mayLackBroker) {
            throw new IllegalArgumentException(
                    "topic " + refused.name() + ": " + refused.error().message() + " (" + error + ")");
        }
        if (before.topic(refused.name()).isEmpty()) {
            maybeCreated.add(refused.name());
        }
        return false;
    }

    private static List<NewTopic> asked(List<ClusterPlan.Topic> topics) {
        return topics.stream()
                .map(topic -> new NewTopic(
                        topic.name(),
                        topic.partitions(),
                        topic.replicationFactor(),
                        List.of(),
                        topic.config().entrySet().stream()
                                .map(each -> new NewTopic.Setting(each.getKey(), each.getValue()))
                                .toList()))
                .toList();
    }

    private static boolean leads(MetadataImage image, List<ClusterPlan.Topic> topics) {
        return topics.stream()
                .allMatch(topic -> image.topic(topic.name())
                        .filter(known -> known.partitions().size() == topic.partitions()
                                && known.partitions().stream()
                                        .allMatch(partition -> partition.leader() != PartitionImage.NO_LEADER))
                        .isPresent());
    }
}
