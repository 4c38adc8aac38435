package io.embeddedcluster.internal.kafka.handler.metadata;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.metadata.BrokerRegistration;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.ShownMetadata;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.HandlerGroup;
import io.embeddedcluster.internal.kafka.server.RequestDispatcher;
import io.embeddedcluster.internal.kafka.znode.BrokerRemovals;
import io.embeddedcluster.internal.zookeeper.client.ZkServerAddress;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * The handlers of requests about the cluster, with the parts of the broker that they need.
 *
 * @param host the broker's host
 * @param nodeId the broker's node id
 * @param config the broker's configs
 * @param quorum the addresses of the ZooKeeper ensemble
 * @param image returns the newest metadata image
 * @param shown returns the image that a client sees
 * @param stoppedBrokers returns the brokers of the cluster that this image lacks
 * @param removals unregisters stopped brokers
 * @param autoCreation creates a missing topic if the configs allow that, and returns the error for the client until the topic exists
 */
public record MetadataHandlers(
        Host host,
        int nodeId,
        BrokerConfig config,
        List<ZkServerAddress> quorum,
        Supplier<MetadataImage> image,
        ShownMetadata shown,
        Supplier<List<BrokerRegistration>> stoppedBrokers,
        BrokerRemovals removals,
        BiFunction<String, IntPredicate, ErrorCode> autoCreation)
        implements HandlerGroup {

    @Override
    public void registerOn(RequestDispatcher dispatcher) {
        List<BrokerFeature> features = dispatcher.release().hasFeatures() ? BrokerFeature.all(config) : List.of();
        // ApiVersions shows the handlers of all groups, including groups that register later.
        dispatcher.register(new ApiVersionsHandler(dispatcher, () -> image.get().clusterId(), nodeId, features));
        dispatcher.register(new UpdateFeaturesHandler(features));
        ReportedController controller = new ReportedController(config.release(), host.random("reported-controller"));
        dispatcher.register(new MetadataHandler(shown, autoCreation, config.isAutoCreateTopicsEnabled(), controller));
        dispatcher.register(new DescribeClusterHandler(shown, stoppedBrokers, controller));
        dispatcher.register(new UnregisterBrokerHandler(removals));
        dispatcher.register(new DescribeTopicPartitionsHandler(shown));
        dispatcher.register(new DescribeQuorumHandler(new Ensemble(host, quorum), image));
    }
}
