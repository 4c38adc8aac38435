package io.embeddedcluster.internal.kafka.handler.topics;

import io.embeddedcluster.internal.kafka.controller.TopicAdmin;
import io.embeddedcluster.internal.kafka.controller.TopicAlterer;
import io.embeddedcluster.internal.kafka.handler.forwarding.ControllerRoute;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.server.HandlerGroup;
import io.embeddedcluster.internal.kafka.server.RequestDispatcher;
import java.util.function.Supplier;

/**
 * The handlers of requests that create, change and delete topics, with the parts of the broker that they need.
 *
 * @param topicAdmin creates and deletes topics if this broker is the controller
 * @param alterer adds partitions to topics
 * @param image supplies the broker's current view of the cluster
 * @param route brings creations and deletions to the controller
 */
public record TopicHandlers(
        TopicAdmin topicAdmin, TopicAlterer alterer, Supplier<MetadataImage> image, ControllerRoute route)
        implements HandlerGroup {

    @Override
    public void registerOn(RequestDispatcher dispatcher) {
        dispatcher.register(new CreateTopicsHandler(topicAdmin, route));
        dispatcher.register(new DeleteTopicsHandler(topicAdmin, image, route));
        dispatcher.register(new CreatePartitionsHandler(alterer));
    }
}
