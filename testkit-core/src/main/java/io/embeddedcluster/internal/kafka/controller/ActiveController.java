package io.embeddedcluster.internal.kafka.controller;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.PartitionImage;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.rules.BrokerRules;
import io.embeddedcluster.internal.kafka.znode.MetadataWatcher;
import io.embeddedcluster.internal.kafka.znode.ZnodeChange;
import io.embeddedcluster.internal.kafka.znode.ZnodeJson;
import io.embeddedcluster.internal.kafka.znode.ZnodeOutcome;
import io.embeddedcluster.internal.kafka.znode.ZnodePaths;
import io.embeddedcluster.internal.kafka.znode.ZnodeStore;
import io.embeddedcluster.internal.observer.NodeObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

// Reference kafka#metadata: If brokers differ in a config that the controller reads, such as
// `auto.leader.rebalance.enable`, the value of the broker that is now the controller applies. In KRaft, only the value
// on the controller nodes applies.
/**
 * The work of the controller during one controller epoch. It compares each new image with the rules, and writes all differences with as few
 * requests as possible.
 *
 * <p>Threading: the broker's event loop.
 */
final class ActiveController {

    /** The maximum number of changes in one write. Each change has some hundred bytes, and a server accepts less than 1 MiB. */
    private static final int CHANGES_PER_WRITE = 1000;

    private static final Duration RETRY_PAUSE = Duration.ofMillis(10);

    private final Host host;
    private final ZnodeStore tree;
    private final MetadataWatcher watcher;
    private final Supplier<BrokerConfig> config;
    private final BrokerRules rules;
    private final Controller controller;
    private final ControllerTerm term;
    private final NodeObserver observer;
    private final TopicDeletion deletion;
    private final ElectionCheck preferredLeaders;
    private final ElectionCheck uncleanLeaders;
    /** The last image in which the controller had nothing to change. */
    private MetadataImage settled = MetadataImage.EMPTY;

    /** The settings with which the controller had nothing to change. */
    private BrokerConfig settledConfig;

    private boolean hasEnded;
    private boolean isWriting;
    private int conflicts;
    private final Set<String> withParents = new TreeSet<>();

    ActiveController(
            Host host,
            ZnodeStore tree,
            MetadataWatcher watcher,
            Supplier<BrokerConfig> config,
            BrokerRules rules,
            Controller controller,
            ControllerTerm term,
            NodeObserver observer) {
        this.host = host;
        this.tree = tree;
        this.watcher = watcher;
        this.config = config;
        this.settledConfig = config.get();
        this.rules = rules;
        this.controller = controller;
        this.term = term;
        this.observer = observer;
        this.deletion = new TopicDeletion(tree);
        this.preferredLeaders = new ElectionCheck(
                host.timers(), config.get().leaderImbalanceCheckInterval(), controller::actWhenCaughtUp);
        this.uncleanLeaders = new ElectionCheck(
                host.timers(), config.get().uncleanLeaderElectionInterval(), controller::actWhenCaughtUp);
    }

    ControllerTerm term() {
        return term;
    }

    /** The connection has come back. Writes from before that get no answer. */
    void reconnected() {
        isWriting = false;
    }

    /** Starts no further work: this broker is no longer the controller. */
    void end() {
        hasEnded = true;
        deletion.forget();
        preferredLeaders.end();
        uncleanLeaders.end();
    }

    /** Writes the changes that the image needs. If a write is already running, its end starts the next comparison. */
    void run(MetadataImage image) {
        if (isWriting) {
            return;
        }
        assignTopicIds(image);
        deletion.run(image, config.get().isDeleteTopicEnabled(), controller::write, controller::actWhenCaughtUp);
        controller.reassignments().run(image);
        Map<TopicPartition, ElectionType> elections = controller.elections().wanted(image);
        PartitionPlan plan = PartitionPlan.of(
                image,
                elections.isEmpty() ? unsettledTopics(image) : image.topics().values(),
                config.get(),
                rules,
                preferredLeaders.isDue() && config.get().isAutoLeaderRebalanceEnabled(),
                uncleanLeaders.isDue() ? MetadataImage.EMPTY : settled,
                elections);
        if (plan.isEmpty()) {
            conflicts = 0;
            settled = image;
            settledConfig = config.get();
            preferredLeaders.done();
            uncleanLeaders.done();
            return;
        }
        isWriting = true;
        plan.parents(withParents).forEach(parent -> controller.write(List.of(parent), _ -> {}));
        Batch batch = new Batch(plan, image);
        for (List<ZnodeChange> changes : combine(plan.changes(image, term.epoch(), withParents))) {
            batch.send(changes);
        }
    }

    /** Returns the topics that may differ from the rules. If nothing else has changed, a settled topic stays settled until it changes. */
    private Collection<TopicImage> unsettledTopics(MetadataImage image) {
        if (preferredLeaders.hasIntervalEnded()
                || uncleanLeaders.hasIntervalEnded()
                || !image.brokers().equals(settled.brokers())
                || !config.get().equals(settledConfig)) {
            return image.topics().values();
        }
        Set<String> names = image.topicsChangedSince(settled);
        names.addAll(settled.topicsToDelete()); // the plan has left them out, and their marks may be gone
        return names.stream().flatMap(name -> image.topic(name).stream()).toList();
    }

    /**
     * Puts as many groups into each write as the limit allows. After a conflict the limit is lower, so that one conflict does not block all
     * changes.
     */
    private List<List<ZnodeChange>> combine(List<List<ZnodeChange>> groups) {
        int limit = Math.max(1, CHANGES_PER_WRITE >> (4 * Math.min(conflicts, 3)));
        List<List<ZnodeChange>> writes = new ArrayList<>();
        List<ZnodeChange> current = new ArrayList<>();
        for (List<ZnodeChange> group : groups) {
            if (!current.isEmpty() && current.size() + group.size() > limit) {
                writes.add(current);
                current = new ArrayList<>();
            }
            current.addAll(group);
        }
        writes.add(current);
        return writes;
    }

    /** Topics that an old tool has created have no id. As in Kafka, the controller gives them one. */
    private void assignTopicIds(MetadataImage image) {
        if (image.topicsById().size() == image.topics().size()) {
            return;
        }
        image.topics().values().stream()
                .filter(topic -> topic.topicId().equals(Uuid.ZERO))
                .map(TopicImage::name)
                .forEach(topic -> tree.get(ZnodePaths.topic(topic), read -> {
                    if (read.isOk() && !hasEnded) {
                        String text = ZnodeJson.withTopicId(read.value(), TopicIds.next(host));
                        int version = read.value().version();
                        controller.write(List.of(ZnodeChange.put(ZnodePaths.topic(topic), text, version)), _ -> {});
                    }
                }));
    }

    private void ended(Batch batch) {
        if (!batch.isConflict || batch.isUnknown) {
            batch.plan.uncleanElections(batch.image).forEach(observer::tell);
        }
        if (hasEnded || batch.isUnknown) {
            return; // after an unknown outcome, the next connection starts a new comparison
        }
        if (batch.isConflict) {
            conflicts++;
            if (batch.isParentThere) {
                batch.plan.wanted().forEach((id, partition) -> {
                    if (!partition.hasState()) {
                        withParents.add(id.topic());
                    }
                });
            }
        } else {
            conflicts = 0;
            withParents.clear();
            journal(batch);
        }
        if (conflicts > 1) {
            host.timers().schedule(RETRY_PAUSE, this::continueWhenCaughtUp);
        } else {
            continueWhenCaughtUp();
        }
    }

    private void continueWhenCaughtUp() {
        watcher.whenCaughtUp(() -> {
            if (!hasEnded) {
                isWriting = false;
                controller.act();
            }
        });
    }

    private void journal(Batch batch) {
        batch.plan.wanted().forEach((id, next) -> {
            PartitionImage was = batch.image.partition(id).orElse(next);
            if (was.leader() != next.leader()) {
                host.journal()
                        .record(
                                next.hasLeader() ? "leader-elected" : "leader-lost",
                                "topicPartition=" + id + " leader=" + next.leader() + " leaderEpoch="
                                        + next.leaderEpoch() + " isr=" + next.isr() + " was=" + was.leader()
                                        + (was.isUncleanElection(next) ? " unclean=true" : ""));
            }
        });
    }

    /** The writes of one plan, which are sent one directly after another. The next comparison waits for all of them. */
    private final class Batch {

        private final PartitionPlan plan;
        private final MetadataImage image;
        private int pending;
        private boolean isConflict;
        private boolean isParentThere;
        private boolean isUnknown;

        Batch(PartitionPlan plan, MetadataImage image) {
            this.plan = plan;
            this.image = image;
        }

        void send(List<ZnodeChange> changes) {
            pending++;
            controller.write(changes, written -> {
                isUnknown |= written.outcome() == ZnodeOutcome.UNKNOWN;
                isConflict |= !written.isOk();
                isParentThere |= written.outcome() == ZnodeOutcome.NODE_EXISTS;
                pending--;
                if (pending == 0) {
                    ended(this);
                }
            });
        }
    }
}
