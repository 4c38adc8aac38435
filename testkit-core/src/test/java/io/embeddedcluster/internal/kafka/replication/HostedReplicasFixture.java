package io.embeddedcluster.internal.kafka.replication;

import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.fixture.FakeLoop;
import io.embeddedcluster.internal.kafka.fixture.ManualHost;
import io.embeddedcluster.internal.kafka.metadata.BrokerRegistration;
import io.embeddedcluster.internal.kafka.metadata.DynamicConfigs;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.TopicDeletions;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.rules.BrokerRules;
import io.embeddedcluster.internal.kafka.znode.FakeBroker;
import io.embeddedcluster.internal.kafka.znode.FakeEnsemble;
import io.embeddedcluster.internal.kafka.znode.PartitionStateStore;
import io.embeddedcluster.internal.observer.NodeObserver;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Creates the replicas of a broker. The test decides the metadata. */
final class HostedReplicasFixture {

    private HostedReplicasFixture() {}

    /** Returns the metadata of a cluster in which these brokers are registered. */
    static MetadataImage image(List<Integer> alive, Map<String, TopicImage> topics, TopicDeletions deletions) {
        TreeMap<Integer, BrokerRegistration> brokers = new TreeMap<>();
        alive.forEach(id -> brokers.put(
                id, new BrokerRegistration(id, "localhost", Map.of("PLAINTEXT", 9092), null, false, 10, 10)));
        return MetadataImage.of(
                "c", 1, 1, brokers, new TreeMap<>(topics), DynamicConfigs.NONE, new TreeSet<>(), deletions);
    }

    /** Returns the replicas of broker 1, which does not host any yet. */
    static HostedReplicas hosted(ManualHost host, Supplier<MetadataImage> image) {
        FakeLoop loop = new FakeLoop();
        FakeBroker quorumClient = new FakeBroker(loop, new FakeEnsemble(loop), 1, Map.of());
        BrokerRules rules = new BrokerRules();
        Supplier<BrokerConfig> config = () -> BrokerConfig.DEFAULTS;
        PartitionStateStore states = new PartitionStateStore(quorumClient.tree(), image, config, rules);
        return new HostedReplicas(
                host, 1, config, rules, image, states, new DelayedOperations(host), new NodeObserver(host, List.of()));
    }
}
