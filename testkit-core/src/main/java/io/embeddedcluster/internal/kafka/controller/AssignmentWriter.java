package io.embeddedcluster.internal.kafka.controller;

import io.embeddedcluster.internal.journal.NodeJournal;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.PartitionImage;
import io.embeddedcluster.internal.kafka.metadata.Reassignment;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.rules.BrokerRules;
import io.embeddedcluster.internal.kafka.znode.MetadataWatcher;
import io.embeddedcluster.internal.kafka.znode.ZnodeChange;
import io.embeddedcluster.internal.kafka.znode.ZnodeFormatException;
import io.embeddedcluster.internal.kafka.znode.ZnodeJson;
import io.embeddedcluster.internal.kafka.znode.ZnodeOutcome;
import io.embeddedcluster.internal.kafka.znode.ZnodePaths;
import io.embeddedcluster.internal.kafka.znode.ZnodeStore;
import io.embeddedcluster.internal.observer.NodeObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Changes the replicas of a topic's partitions. If a partition loses replicas, the same write changes its state, with a new leader epoch.
 * So a former replica is neither in sync nor the leader.
 */
final class AssignmentWriter {

    private static final int ATTEMPTS = 10;

    private final ZnodeStore tree;
    private final MetadataWatcher watcher;
    private final Controller controller;
    private final Supplier<BrokerConfig> config;
    private final BrokerRules rules;
    private final NodeJournal journal;
    private final NodeObserver observer;

    AssignmentWriter(
            ZnodeStore tree,
            MetadataWatcher watcher,
            Controller controller,
            Supplier<BrokerConfig> config,
            BrokerRules rules,
            NodeJournal journal,
            NodeObserver observer) {
        this.tree = tree;
        this.watcher = watcher;
        this.controller = controller;
        this.config = config;
        this.rules = rules;
        this.journal = journal;
        this.observer = observer;
    }

    /**
     * Changes partitions of a topic.
     *
     * @param edit returns the partitions that need other replicas, as they must become. It is called again if the topic has changed
     *     meanwhile
     * @param callback gets the result once. After a success, this broker's image has the change
     */
    void change(
            String topic,
            Function<MetadataImage, SortedMap<Integer, PartitionImage>> edit,
            Consumer<ErrorCode> callback) {
        change(topic, edit, ATTEMPTS, callback);
    }

    private void change(
            String topic,
            Function<MetadataImage, SortedMap<Integer, PartitionImage>> edit,
            int attemptsLeft,
            Consumer<ErrorCode> callback) {
        tree.get(ZnodePaths.topic(topic), read -> {
            MetadataImage image = watcher.image();
            TopicImage known = image.topic(topic)
                    .filter(there -> !image.topicsToDelete().contains(topic))
                    .orElse(null);
            if (!controller.isActive()) {
                callback.accept(ErrorCode.NOT_CONTROLLER);
            } else if (known == null || read.outcome() == ZnodeOutcome.NO_NODE) {
                callback.accept(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
            } else if (!read.isOk() || attemptsLeft == 0) {
                callback.accept(ErrorCode.REQUEST_TIMED_OUT);
            } else {
                Runnable again = () -> watcher.whenCaughtUp(() -> change(topic, edit, attemptsLeft - 1, callback));
                try {
                    ZnodeJson.Assignment stored = ZnodeJson.topic(topic, read.value());
                    if (stored.equals(assignment(known, new TreeMap<>(), stored.zkVersion()))) {
                        write(image, known, edit.apply(image), stored.zkVersion(), again, callback);
                    } else {
                        again.run();
                    }
                } catch (ZnodeFormatException e) {
                    callback.accept(ErrorCode.UNKNOWN_SERVER_ERROR);
                }
            }
        });
    }

    /** Returns the new content of the topic's znode. */
    private static ZnodeJson.Assignment assignment(
            TopicImage topic, SortedMap<Integer, PartitionImage> changed, int zkVersion) {
        SortedMap<Integer, List<Integer>> replicas = new TreeMap<>();
        SortedMap<Integer, Reassignment> reassignments = new TreeMap<>();
        for (PartitionImage partition : topic.partitions()) {
            PartitionImage next = changed.getOrDefault(partition.partition(), partition);
            replicas.put(partition.partition(), next.replicas());
            if (next.reassignment().isUnderWay()) {
                reassignments.put(partition.partition(), next.reassignment());
            }
        }
        return new ZnodeJson.Assignment(topic.topicId(), replicas, reassignments, zkVersion);
    }

    private void write(
            MetadataImage image,
            TopicImage topic,
            SortedMap<Integer, PartitionImage> changed,
            int zkVersion,
            Runnable again,
            Consumer<ErrorCode> callback) {
        ZnodeJson.Assignment next = assignment(topic, changed, zkVersion);
        if (next.equals(assignment(topic, new TreeMap<>(), zkVersion))) {
            callback.accept(ErrorCode.NONE);
            return;
        }
        PartitionPlan states = new PartitionPlan(withNewLeaders(image, topic, changed), Set.of());
        List<ZnodeChange> changes = new ArrayList<>();
        changes.add(ZnodeChange.put(
                ZnodePaths.topic(topic.name()),
                ZnodeJson.topic(topic.topicId(), next.replicas(), next.reassignments()),
                zkVersion));
        states.changes(image, controller.epoch(), Set.of()).forEach(changes::addAll);
        // Refuses the write if a replica has left the ISR meanwhile: then the reassignment is not complete.
        changed.forEach((number, partition) -> {
            TopicPartition id = new TopicPartition(topic.name(), number);
            if (partition.hasState()
                    && !partition.reassignment().isUnderWay()
                    && !states.wanted().containsKey(id)) {
                changes.add(ZnodeChange.check(ZnodePaths.state(id), partition.zkVersion()));
            }
        });
        controller.write(changes, written -> {
            if (written.isOk() || written.outcome() == ZnodeOutcome.UNKNOWN) {
                states.uncleanElections(image).forEach(observer::tell);
            }
            if (written.isOk()) {
                changed.forEach((number, partition) -> journal.record(
                        "replicas-changed",
                        "topicPartition=" + new TopicPartition(topic.name(), number) + " replicas="
                                + partition.replicas() + " adding="
                                + partition.reassignment().adding() + " removing="
                                + partition.reassignment().removing()));
                watcher.whenCaughtUp(() -> callback.accept(ErrorCode.NONE));
            } else if (written.outcome() == ZnodeOutcome.BAD_VERSION) {
                again.run();
            } else {
                callback.accept(ErrorCode.REQUEST_TIMED_OUT);
            }
        });
    }

    /** Returns the partitions that lose replicas, each with a leader that stays. */
    private SortedMap<TopicPartition, PartitionImage> withNewLeaders(
            MetadataImage image, TopicImage topic, SortedMap<Integer, PartitionImage> changed) {
        LeaderElector elector = new LeaderElector(rules, ElectionSettings.of(topic, config.get(), false));
        SortedMap<TopicPartition, PartitionImage> led = new TreeMap<>();
        changed.forEach((number, next) -> {
            PartitionImage before = topic.partition(number).orElse(next);
            if (next.hasState() && !next.replicas().containsAll(before.replicas())) {
                PartitionImage elected =
                        elector.decide(next, Liveness.of(image, next, rules)).orElse(next);
                led.put(
                        new TopicPartition(topic.name(), number),
                        elected.leaderEpoch() > before.leaderEpoch()
                                ? elected
                                : elected.withLeader(
                                        elected.leader(),
                                        rules.nextLeaderEpoch(before.leaderEpoch()),
                                        elected.isr(),
                                        elected.eligible()));
            }
        });
        return led;
    }
}
