package io.embeddedcluster.internal.kafka.handler.configs;

import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.controller.ConfigAlterer;
import io.embeddedcluster.internal.kafka.metadata.BrokerRegistration;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.ShownMetadata;
import io.embeddedcluster.internal.kafka.server.HandlerGroup;
import io.embeddedcluster.internal.kafka.server.RequestDispatcher;
import java.util.function.Supplier;

/**
 * The handlers of requests about configs, with the parts of the broker that they need.
 *
 * @param broker the node id and the listeners of the broker
 * @param config returns the broker's present configs
 * @param image returns the newest metadata image
 * @param shown returns the image that a client sees
 * @param alterer changes configs
 */
public record ConfigHandlers(
        BrokerRegistration broker,
        Supplier<BrokerConfig> config,
        Supplier<MetadataImage> image,
        ShownMetadata shown,
        ConfigAlterer alterer)
        implements HandlerGroup {

    @Override
    public void registerOn(RequestDispatcher dispatcher) {
        dispatcher.register(new DescribeConfigsHandler(broker, config, shown));
        ResourceAlterer resources = new ResourceAlterer(broker.nodeId(), alterer);
        dispatcher.register(new IncrementalAlterConfigsHandler(resources));
        dispatcher.register(new AlterConfigsHandler(resources));
        dispatcher.register(new ListConfigResourcesHandler(image));
    }
}
