package io.embeddedcluster.internal.kafka.znode;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.controller.Controller;
import io.embeddedcluster.internal.kafka.controller.NewTopic;
import io.embeddedcluster.internal.kafka.controller.NewTopicResult;
import io.embeddedcluster.internal.kafka.metadata.BrokerRegistration;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.PartitionImage;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.rules.BrokerRules;
import io.embeddedcluster.internal.observer.NodeObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** The metadata and the controller of a broker, without logs and clients. */
public class MetadataBroker {

    private final int nodeId;
    private final MetadataWatcher watcher;
    private final BrokerRegistrar registrar;
    private final PartitionStateStore states;
    private final Controller controller;
    private final List<String> regressions = new ArrayList<>();
    private final Set<TopicPartition> changingIsrs = new TreeSet<>();

    /** Makes a broker, which starts when its store connects. */
    public MetadataBroker(Host host, ZnodeStore tree, int nodeId, BrokerConfig config) {
        this.nodeId = nodeId;
        BrokerRules rules = new BrokerRules();
        watcher = new MetadataWatcher(host, tree);
        registrar = new BrokerRegistrar(
                host,
                tree,
                watcher,
                BrokerRegistration.of(nodeId, "127.0.0.1", Map.of("PLAINTEXT", 9090 + nodeId), null),
                "cluster-a");
        states = new PartitionStateStore(tree, watcher::image, () -> config, rules);
        controller = new Controller(
                host, tree, watcher, registrar, () -> config, rules, nodeId, new NodeObserver(host, List.of()));
        List<String> found = regressions;
        watcher.listen((before, after) -> found.addAll(regressions(before, after)));
    }

    public final int nodeId() {
        return nodeId;
    }

    public final MetadataWatcher watcher() {
        return watcher;
    }

    public final MetadataImage image() {
        return watcher.image();
    }

    /** {@return the partition in this broker's image} */
    public final PartitionImage partition(String topic, int partition) {
        return image().partition(new TopicPartition(topic, partition)).orElseThrow();
    }

    public final BrokerRegistrar registrar() {
        return registrar;
    }

    public final PartitionStateStore states() {
        return states;
    }

    public final Controller controller() {
        return controller;
    }

    /** {@return each decrease of a leader epoch between two images; there must be none} */
    public final List<String> regressions() {
        return regressions;
    }

    /** Creates a topic with this broker as the controller. The callback gets {@code created}, or the error. */
    public final void createTopic(NewTopic topic, Consumer<String> callback) {
        controller
                .topicAdmin()
                .createTopics(
                        List.of(topic),
                        false,
                        Duration.ofSeconds(60),
                        results -> results.forEach(result ->
                                callback.accept(result.fold(created -> "created", NewTopicResult.Refused::toString))));
    }

    /** Changes the ISR of a partition, as its leader does. */
    public final void alterIsr(String topic, int partition, List<Integer> isr) {
        TopicPartition id = new TopicPartition(topic, partition);
        if (changingIsrs.add(id)) {
            states.alterIsr(id, partition(topic, partition), isr, change -> changingIsrs.remove(id));
        }
    }

    /** Puts all live replicas into the ISRs that this broker leads, as leaders do when the replicas have caught up. */
    public final void completeIsrs(String topic) {
        List<PartitionImage> partitions =
                image().topic(topic).map(TopicImage::partitions).orElse(List.of());
        for (PartitionImage partition : partitions) {
            List<Integer> isr = partition.replicas().stream()
                    .filter(id -> id == nodeId || image().isEligibleForIsr(id))
                    .toList();
            if (partition.leader() == nodeId && !isr.equals(partition.isr())) {
                alterIsr(topic, partition.partition(), isr);
            }
        }
    }

    private static List<String> regressions(MetadataImage before, MetadataImage after) {
        List<String> regressions = new ArrayList<>();
        before.topics()
                .values()
                .forEach(topic -> after.topic(topic.topicId())
                        .ifPresent(next -> topic.partitions()
                                .forEach(was -> next.partition(was.partition())
                                        .filter(now -> now.leaderEpoch() < was.leaderEpoch())
                                        .ifPresent(now -> regressions.add(was + " -> " + now)))));
        return regressions;
    }
}
