package io.embeddedcluster.internal.kafka.replication;

import io.embeddedcluster.internal.host.DiskFile;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.fetcher.FetchSettings;
import io.embeddedcluster.internal.kafka.fetcher.FollowerFetchers;
import io.embeddedcluster.internal.kafka.log.LogRead;
import io.embeddedcluster.internal.kafka.log.OffsetCheckpoint;
import io.embeddedcluster.internal.kafka.log.PartitionLog;
import io.embeddedcluster.internal.kafka.metadata.BrokerRegistration;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.PartitionImage;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.replica.PartitionState;
import io.embeddedcluster.internal.kafka.replica.Replica;
import io.embeddedcluster.internal.kafka.rules.BrokerRules;
import io.embeddedcluster.internal.kafka.znode.PartitionStateStore;
import io.embeddedcluster.internal.observer.NodeObserver;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All replicas on one broker, as in Kafka's replica manager. The newest metadata decides the role of each replica.
 *
 * <p>A broker hosts a replica while the metadata assigns it to this broker. {@link StrayLogs} decides what happens to its log afterwards.
 * High watermarks are checkpointed periodically and at a clean shutdown. After a crash the broker reads its logs and the checkpoint, and a
 * follower's first fetch finds the offset at which its log diverges from the leader's.
 *
 * <p>A leader that was replaced continues until it receives the new metadata. No record that it appends meanwhile can be acknowledged with
 * acks=all, because its followers have left. It also cannot shrink the ISR, because each change of the ISR is conditional on the
 * partition's state, which the election has changed.
 */
public final class HostedReplicas {

    private final Host host;
    private final int nodeId;
    private final Supplier<BrokerConfig> brokerConfig;
    private final BrokerRules rules;
    private final Supplier<MetadataImage> image;
    private final ReplicaLogs logs;
    private final OffsetCheckpoint checkpoint;
    private final SortedMap<TopicPartition, Long> checkpointed;
    private final DelayedOperations delayed;
    private final FollowerFetchers fetchers;
    private final Leaderships leaderships;
    private final EffectRunner effects;
    private final ReplicaReader reader;
    private final ReplicaAppender appender;
    private final RecordDeleter deleter;
    /** Not sorted, because a fetch looks up each of its partitions, perhaps thousands. */
    private final LinkedHashMap<TopicPartition, HostedReplica> hosted = new LinkedHashMap<>();

    private final TreeMap<String, TopicSettings> settings = new TreeMap<>();
    private final StrayLogs unassigned;
    private final NodeObserver observer;
    private final PeriodicTasks tasks;
    /** The replicas whose logs are deleted, but whose high watermarks the checkpoint file may still have. */
    private final Set<TopicPartition> deletedSinceCheckpoint = new TreeSet<>();

    private MetadataImage applied = MetadataImage.EMPTY;
    private BrokerConfig appliedConfig;
    private boolean started;
    private boolean stopped;

    /**
     * Creates the replicas of a broker. It hosts none until the first call of {@link #apply}.
     *
     * @param brokerConfig the broker's current settings
     * @param image the newest metadata
     * @param states stores the ISR of the partitions that this broker leads
     * @param observer receives an event when records are deleted
     */
    public HostedReplicas(
            Host host,
            int nodeId,
            Supplier<BrokerConfig> brokerConfig,
            BrokerRules rules,
            Supplier<MetadataImage> image,
            PartitionStateStore states,
            DelayedOperations delayed,
            NodeObserver observer) {
        this.host = host;
        this.observer = observer;
        this.nodeId = nodeId;
        this.brokerConfig = brokerConfig;
        this.appliedConfig = brokerConfig.get();
        this.rules = rules;
        this.image = image;
        this.delayed = delayed;
        logs = new ReplicaLogs(host, rules);
        unassigned = new StrayLogs(host, nodeId, logs);
        tasks = new PeriodicTasks(host.timers());
        checkpoint = new OffsetCheckpoint(host.disk(), OffsetCheckpoint.HIGH_WATERMARK_FILE, logs::synced);
        checkpointed = checkpoint.read();
        PendingReplication pending = new PendingReplication();
        fetchers = new FollowerFetchers(
                host, FetchSettings.of(nodeId, brokerConfig.get()), this::brokerEpoch, delayed::wake);
        leaderships = new Leaderships(host);
        leaderships.listen(new LeadershipJournal(host.journal(), this::view));
        ReplicaThrottles throttles = new ReplicaThrottles(host, nodeId, brokerConfig);
        effects = new EffectRunner(host, states, fetchers, throttles, pending, delayed, leaderships);
        reader = new ReplicaReader(
                host,
                image,
                rules,
                this,
                effects,
                throttles,
                new RackAwareReplicaSelector(brokerConfig.get().isClosestReplicaRead(), image));
        appender = new ReplicaAppender(host, this, effects, pending, delayed);
        deleter = new RecordDeleter(this, delayed, observer);
    }

    /** Adds a listener for the partitions that this broker begins and ceases to lead. */
    public void listen(LeadershipListener listener) {
        leaderships.listen(listener);
    }

    /** {@return the reader of the replicas on this broker} */
    public ReplicaReader reader() {
        return reader;
    }

    /** {@return the object that appends records to the replicas that lead} */
    public ReplicaAppender appender() {
        return appender;
    }

    /** {@return the object that deletes records for DeleteRecords} */
    public RecordDeleter deleter() {
        return deleter;
    }

    /** {@return how many partitions this broker hosts} */
    public int size() {
        return hosted.size();
    }

    /** {@return the status of each hosted replica, sorted by partition} */
    public List<ReplicaStatus> views() {
        return views(hosted.values().stream());
    }

    /** {@return the status of the hosted replicas of a topic, sorted by partition} */
    public List<ReplicaStatus> views(String topic) {
        return views(replicasOf(topic));
    }

    private Stream<HostedReplica> replicasOf(String topic) {
        return applied.topic(topic).stream()
                .flatMap(known -> known.partitions().stream())
                .flatMap(partition -> Stream.ofNullable(hosted.get(new TopicPartition(topic, partition.partition()))));
    }

    private static List<ReplicaStatus> views(Stream<HostedReplica> some) {
        return some.map(ReplicaStatus::of)
                .sorted(Comparator.comparing(ReplicaStatus::topicPartition))
                .toList();
    }

    /** {@return the status of one replica; empty if this broker does not host it} */
    public Optional<ReplicaStatus> view(TopicPartition topicPartition) {
        return Optional.ofNullable(hosted.get(topicPartition)).map(ReplicaStatus::of);
    }

    /**
     * Returns whole batches up to an end offset, which is exclusive. The first batch contains the offset {@code from}, or the log start
     * offset if that is higher.
     */
    public List<ByteBuffer> batches(TopicPartition topicPartition, long from, long end) {
        HostedReplica replica = hosted.get(topicPartition);
        List<ByteBuffer> batches = new ArrayList<>();
        if (replica != null) {
            PartitionLog log = replica.log();
            long offset = Math.max(from, log.startOffset());
            while (offset < end) {
                // A larger read would copy the parts of a file into the heap.
                LogRead read = log.read(offset, DiskFile.LEAST_SHARED_BYTES, end, true);
                if (read.sizeBytes() == 0) {
                    break;
                }
                batches.add(read.bytes());
                offset = read.nextOffset();
            }
        }
        return batches;
    }

    /** Finds a replica. If this broker does not host it, returns the error with which a broker answers. */
    Lookup lookup(TopicPartition topicPartition) {
        HostedReplica found = hosted.get(topicPartition);
        if (found != null && !stopped) {
            return found.asLookup();
        }
        boolean isKnown = image.get().partition(topicPartition).isPresent();
        return new Lookup(null, isKnown ? ErrorCode.NOT_LEADER_OR_FOLLOWER : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
    }

    /** Applies new metadata to the replicas. It visits only the changed topics, unless the brokers or the settings have changed. */
    public void apply(MetadataImage newest) {
        if (stopped) {
            return;
        }
        beginTasks();
        Set<String> changed = newest.topicsChangedSince(applied);
        dropUnassigned(changed, newest);
        Collection<TopicImage> topics = newest.brokers().equals(applied.brokers())
                        && brokerConfig.get().equals(appliedConfig)
                ? changed.stream().flatMap(name -> newest.topic(name).stream()).toList()
                : newest.topics().values();
        applied = newest;
        appliedConfig = brokerConfig.get();
        Set<Integer> eligible = new TreeSet<>(newest.brokers().keySet());
        eligible.removeIf(id -> !newest.isEligibleForIsr(id));
        changed.stream().filter(name -> newest.topic(name).isEmpty()).forEach(settings::remove);
        for (TopicImage topic : topics) {
            TopicSettings ofTopic = settings(topic);
            for (PartitionImage partition : topic.partitions()) {
                if (partition.isReplica(nodeId) && partition.hasState()) {
                    apply(topic, partition, ofTopic, eligible);
                }
            }
        }
        fetchers.begin();
    }

    /** Returns the topic's settings. They are parsed again only if a config has changed. */
    private TopicSettings settings(TopicImage topic) {
        TopicSettings known = settings.get(topic.name());
        if (known == null || !known.isFor(topic.config(), brokerConfig.get())) {
            known = TopicSettings.of(topic.config(), brokerConfig.get());
            settings.put(topic.name(), known);
        }
        return known;
    }

    private void apply(TopicImage topic, PartitionImage partition, TopicSettings ofTopic, Set<Integer> eligible) {
        TopicPartition topicPartition = new TopicPartition(topic.name(), partition.partition());
        HostedReplica replica = hosted.computeIfAbsent(topicPartition, key -> open(key, topic, partition, ofTopic));
        if (!replica.takeMetadata(partition, ofTopic, eligible)) {
            return; // true for most partitions, perhaps thousands, each time that one of them changes
        }
        long now = host.clock().millis();
        if (replica.takeSettings(ofTopic)) {
            replica.log().configure(ofTopic.log());
            effects.run(replica, replica.replica().onSettings(ofTopic.replica(), now));
        }
        replica.partition(partition);
        if (!isFromBeforeRestart(partition)) {
            effects.run(replica, replica.replica().onPartitionState(state(partition), now));
        }
        // After the new state, because this may complete waiting produce requests, and the newest ISR must decide about
        // them.
        effects.run(replica, replica.replica().onAliveBrokers(eligible, now));
    }

    /**
     * Returns whether this leadership began before the broker's last registration. The controller gave it to the broker as it was before
     * its restart, when it may have had more records. The controller will elect a leader again, with a new epoch.
     */
    private boolean isFromBeforeRestart(PartitionImage partition) {
        return partition.leader() == nodeId && rules.isFromBeforeRestart(partition.stateZxid(), brokerEpoch());
    }

    private HostedReplica open(
            TopicPartition topicPartition, TopicImage topic, PartitionImage partition, TopicSettings ofTopic) {
        unassigned.remove(topicPartition);
        Long highWatermark = checkpointed.remove(topicPartition);
        if (deletedSinceCheckpoint.contains(topicPartition)
                || (highWatermark != null
                        && logs.topicId(topicPartition)
                                .filter(topic.topicId()::equals)
                                .isEmpty())) {
            // This high watermark belongs to an earlier topic with the same name. The next start must not use it for
            // this topic.
            checkpointHighWatermarks();
            highWatermark = null;
        }
        PartitionLog log = logs.open(topicPartition, topic.topicId(), ofTopic.log());
        Replica replica = new Replica(
                nodeId, log, ofTopic.replica(), rules, highWatermark == null ? log.startOffset() : highWatermark);
        return new HostedReplica(topicPartition, topic.topicId(), log, replica, partition, ofTopic);
    }

    private void dropUnassigned(Set<String> changedTopics, MetadataImage newest) {
        SortedMap<TopicPartition, Uuid> gone = unassigned.leftByAnEarlierRun(newest);
        changedTopics.stream()
                .flatMap(this::replicasOf)
                .filter(replica -> !unassigned.isAssigned(replica.topicPartition(), replica.topicId(), newest))
                .forEach(replica -> gone.put(replica.topicPartition(), replica.topicId()));
        gone.keySet().forEach(this::drop);
        SortedSet<TopicPartition> deleted = unassigned.add(gone, newest);
        checkpointed.keySet().removeAll(deleted);
        deletedSinceCheckpoint.addAll(deleted);
        if (!deleted.containsAll(gone.keySet())) {
            checkpointHighWatermarks();
        }
    }

    /** Stops hosting the replica, if this broker hosts it. */
    private void drop(TopicPartition topicPartition) {
        HostedReplica replica = hosted.remove(topicPartition);
        if (replica == null) {
            return;
        }
        checkpointed.put(topicPartition, replica.replica().highWatermark());
        effects.run(
                replica,
                replica.replica().onPartitionState(gone(replica), host.clock().millis()));
        fetchers.remove(topicPartition);
        delayed.wake(topicPartition);
    }

    /**
     * Returns a state without a leader that is newer than all others. Requests that wait for the replica then get NOT_LEADER_OR_FOLLOWER.
     */
    private static PartitionState gone(HostedReplica replica) {
        return new PartitionState(
                PartitionState.NO_LEADER,
                replica.replica().leaderEpoch() + 1,
                List.of(),
                List.of(),
                List.of(),
                Integer.MAX_VALUE);
    }

    private static PartitionState state(PartitionImage partition) {
        return new PartitionState(
                partition.leader(),
                partition.leaderEpoch(),
                partition.isr(),
                partition.elr(),
                partition.replicas(),
                partition.zkVersion());
    }

    private long brokerEpoch() {
        return image.get().broker(nodeId).map(broker -> broker.brokerEpoch()).orElse(-1L);
    }

    private void beginTasks() {
        if (!started) {
            started = true;
            tasks.every(brokerConfig.get().replicaLagTimeMax().dividedBy(2), this::tick);
            tasks.every(
                    Duration.ofMillis(brokerConfig.get().longValue("replica.high.watermark.checkpoint.interval.ms")),
                    this::checkpointHighWatermarks);
            new LogMaintenance(host, brokerConfig, hosted.values(), fetchers, rules, observer).begin(tasks);
        }
    }

    private void tick() {
        long now = host.clock().millis();
        for (HostedReplica replica : hosted.values()) {
            replica.replica().leader().ifPresent(leader -> effects.run(replica, leader.onTick(now)));
        }
    }

    private void checkpointHighWatermarks() {
        SortedMap<TopicPartition, Long> all = new TreeMap<>(checkpointed);
        hosted.forEach((key, replica) -> all.put(key, replica.replica().highWatermark()));
        checkpoint.write(all);
        deletedSinceCheckpoint.clear();
    }

    /**
     * Shuts down cleanly: stops replication and requests, ends all leaderships, makes high watermarks and logs durable, and writes the
     * {@link CleanShutdownFile}.
     *
     * @param done runs afterwards
     */
    public void stop(Runnable done) {
        stopped = true;
        tasks.stop();
        fetchers.stop();
        leaderships.endAll();
        hosted.values().forEach(HostedReplica::wakeFollowers);
        checkpointHighWatermarks();
        List<HostedReplica> open = List.copyOf(hosted.values());
        if (open.isEmpty()) {
            writeCleanShutdownFile(done);
            return;
        }
        int[] remaining = {open.size()};
        boolean[] isAnyLost = new boolean[1];
        open.forEach(replica -> replica.log().close(failure -> {
            logs.synced(failure);
            isAnyLost[0] |= failure != null;
            if (--remaining[0] == 0) {
                if (isAnyLost[0]) {
                    done.run();
                } else {
                    writeCleanShutdownFile(done);
                }
            }
        }));
    }

    private void writeCleanShutdownFile(Runnable done) {
        Optional<BrokerRegistration> registration = image.get().broker(nodeId);
        if (registration.isEmpty()) {
            host.execute(done);
            return;
        }
        CleanShutdownFile.write(host.disk(), registration.get().intactSince(), failure -> {
            logs.synced(failure);
            done.run();
        });
    }

    /**
     * The result of a lookup.
     *
     * @param replicaOrNull the replica, null if there is an error
     * @param error NONE, or the answer for a partition that this broker does not host
     */
    record Lookup(@Nullable HostedReplica replicaOrNull, ErrorCode error) {}
}
