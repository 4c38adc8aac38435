package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.internal.kafka.controller.TopicDeletionResult;
import io.embeddedcluster.internal.kafka.controller.TopicReference;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.Uuid;
import java.util.List;

/** Deletes topics through the controller, as an administrator does, and waits until no broker knows them. */
final class TopicRemoval {

    private final EmbeddedNodes cluster;
    private final ControllerRequests requests;

    TopicRemoval(EmbeddedNodes cluster) {
        this.cluster = cluster;
        this.requests = new ControllerRequests(cluster);
    }

    void delete(String topic) {
        cluster.live().await("the controller has deleted " + topic, () -> attempt(topic));
        cluster.live()
                .await(
                        "no broker knows " + topic,
                        () -> cluster.images().stream()
                                .allMatch(image -> image.topic(topic).isEmpty()));
    }

    // Returns false if the controller has stopped or lost its role. Then the next one must get the request.
    private boolean attempt(String topic) {
        MetadataImage image = cluster.image().orElse(MetadataImage.EMPTY);
        if (!image.hasController()) {
            return false;
        }
        List<TopicReference> which = List.of(new TopicReference(topic, Uuid.ZERO));
        return requests.<List<TopicDeletionResult>>ask(
                        image.controllerId(),
                        "delete " + topic,
                        (admin, answer) -> admin.deleteTopics(which, ControllerRequests.LIMIT, answer))
                .filter(results -> results.stream().allMatch(TopicRemoval::isGone))
                .isPresent();
    }

    // An unknown topic is also a success: an earlier controller may have deleted it before it lost its role.
    private static boolean isGone(TopicDeletionResult result) {
        ErrorCode error = result.error().error();
        if (error == ErrorCode.NONE || error == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
            return true;
        }
        if (error == ErrorCode.NOT_CONTROLLER) {
            return false;
        }
        throw new IllegalArgumentException(
                "topic " + result.nameOrNull() + ": " + result.error().message() + " (" + error + ")");
    }
}
