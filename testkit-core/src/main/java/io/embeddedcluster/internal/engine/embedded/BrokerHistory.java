package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.History;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.history.Operation;
import io.embeddedcluster.internal.effect.EffectLog;
import io.embeddedcluster.internal.effect.EffectQuery;
import io.embeddedcluster.internal.effect.EffectResult;
import io.embeddedcluster.internal.effect.MessageSources;
import io.embeddedcluster.internal.effect.MessageStory;
import io.embeddedcluster.internal.effect.ReportedEffects;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.kafka.EffectQuestion;
import io.embeddedcluster.internal.engine.kafka.GroupState;
import io.embeddedcluster.internal.engine.kafka.SharePartitionState;
import io.embeddedcluster.internal.history.FindingTally;
import io.embeddedcluster.internal.history.Hints;
import io.embeddedcluster.internal.history.HistorySetting;
import io.embeddedcluster.internal.history.IncompleteHistoryException;
import io.embeddedcluster.internal.judge.consistency.QuorumCheck;
import io.embeddedcluster.internal.judge.consistency.QuorumFindingKind;
import io.embeddedcluster.internal.judge.delivery.DeliveryCheck;
import io.embeddedcluster.internal.judge.delivery.EffectCheck;
import io.embeddedcluster.internal.judge.delivery.Evidence;
import io.embeddedcluster.internal.judge.delivery.LeaderLog;
import io.embeddedcluster.internal.judge.delivery.RecordStories;
import io.embeddedcluster.internal.judge.operation.Effect;
import io.embeddedcluster.internal.judge.operation.KafkaOperation;
import io.embeddedcluster.internal.judge.operation.PartitionId;
import io.embeddedcluster.internal.judge.recording.Recording;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.PartitionImage;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.TopicName;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.world.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/** The history that our brokers and quorum nodes record, and its checks. Threading: any thread but an event loop. */
final class BrokerHistory implements History, MessageSources, Hints {

    private final EmbeddedNodes running;
    private final Recording recording;

    BrokerHistory(EmbeddedNodes running) {
        this.running = running;
        this.recording = running.recording();
    }

    @Override
    public void start() {
        requireOpen();
        recording.start();
    }

    @Override
    public boolean isRecording() {
        return recording.isOn();
    }

    @Override
    public void clear() {
        recording.clear();
        effects().clear();
    }

    @Override
    public List<Operation> operations() {
        requireOpen();
        return Effect.among(recording.operations(), effects().all()).stream()
                .map(KafkaOperation::view)
                .toList();
    }

    private EffectLog effects() {
        return running.live().effects();
    }

    @Override
    public List<Finding> findings() {
        HistorySetting.requireOn(recording.isOn());
        FindingTally all = FindingTally.of(effects().findings());
        running.live().ofPresentTest(findingsOfClients()).forEach(all::add);
        return all.findings();
    }

    /** {@return the findings for the result of a check; its summary names only what Kafka allows} */
    List<Finding> findingsOfCheck() {
        return findingsOfClients().stream()
                .filter(finding -> !finding.name().equals(QuorumFindingKind.STALE_READ.toString()))
                .toList();
    }

    @Override
    public List<Finding> hints() {
        List<Finding> gaps = new ArrayList<>();
        return running.brokers().isEmpty()
                ? List.of()
                : withOperations(
                        List::of,
                        (operations, shareGroups) -> evidence(operations, topic -> !TopicName.isInternal(topic), gaps)
                                .map(evidence ->
                                        DeliveryCheck.hints(evidence, !effects().isEmpty(), journal()))
                                .orElse(List.of()));
    }

    /** {@return the findings without those of effects; a partition that cannot be read does not hide the other findings} */
    private List<Finding> findingsOfClients() {
        return withOperations(List::of, (operations, shareGroups) -> {
            List<Finding> gaps = new ArrayList<>();
            List<Finding> findings = new ArrayList<>();
            if (!running.brokers().isEmpty()) {
                evidence(operations, topic -> !TopicName.isInternal(topic), gaps)
                        .ifPresent(evidence ->
                                findings.addAll(DeliveryCheck.of(evidence.withShareGroups(shareGroups), journal())));
            }
            findings.addAll(QuorumCheck.of(operations, journal()));
            gaps.stream().limit(CheckResult.MAX_ANOMALIES).forEach(findings::add);
            return findings;
        });
    }

    /** An effect may belong to any record, so this check needs all partitions. */
    @Override
    public EffectResult check(
            EffectQuery query,
            List<String> topics,
            Optional<Function<Message, Optional<String>>> naming,
            ReportedEffects effects) {
        EffectQuestion question = EffectQuestion.of(query, topics, naming, running.recordTexts());
        List<Finding> gaps = new ArrayList<>();
        return withOperations(
                EffectResult::unknown,
                (operations, shareGroups) -> evidence(operations, topics::contains, gaps)
                        .filter(evidence -> gaps.isEmpty())
                        .map(evidence -> EffectCheck.of(
                                question,
                                evidence.withShareGroups(shareGroups)
                                        .withTestBegin(running.live().testBeginMicros()),
                                effects,
                                journal(),
                                recording.tick()))
                        .orElseGet(() -> EffectResult.unknown(gaps.get(0))));
    }

    @Override
    public boolean has(String topic) {
        return running.image()
                .filter(image -> image.topics().containsKey(topic))
                .isPresent();
    }

    @Override
    public List<MessageStory> stories() {
        requireOpen();
        List<KafkaOperation> operations = recording.operations();
        return RecordStories.of(evidence(operations, topic -> !TopicName.isInternal(topic), new ArrayList<>())
                .orElseGet(() -> new Evidence(operations, List.of(), false).withTexts(running.recordTexts())));
    }

    private List<JournalEntry> journal() {
        return running.live().journal().entries();
    }

    /** {@return the findings of a check, or the reason why the check cannot have all operations} */
    private <T> T withOperations(
            Function<Finding, T> ofObstacle,
            BiFunction<List<KafkaOperation>, Map<String, List<SharePartitionState>>, T> check) {
        requireOpen();
        try {

            Map<String, List<SharePartitionState>> shareGroups = shareGroups();
            return check.apply(recording.operations(), shareGroups);
        } catch (IncompleteHistoryException reason) {
            return ofObstacle.apply(
                    IncompleteHistoryException.finding(String.valueOf(reason.getMessage()), recording.tick()));
        } catch (OutOfMemoryError full) {
            // The recording only estimates the memory, and knows neither the logs nor the test's own objects. The
            // memory is free again here.
            return ofObstacle.apply(IncompleteHistoryException.finding(
                    "the history and the logs do not fit into the heap" + IncompleteHistoryException.REMEDY,
                    recording.tick()));
        }
    }

    private Map<String, List<SharePartitionState>> shareGroups() {
        BrokerGroups groups = new BrokerGroups(running);
        Map<String, List<SharePartitionState>> all = new TreeMap<>();
        groups.groups().stream()
                .filter(GroupState::isShareGroup)
                .map(GroupState::groupId)
                .forEach(id -> groups.sharePartitions(id).ifPresent(partitions -> all.put(id, partitions)));
        return all;
    }

    /**
     * Reads the logs after the operations. Otherwise a record that is acknowledged in between would look lost.
     *
     * @param gaps receives the reason for each part that cannot be read
     */
    private Optional<Evidence> evidence(List<KafkaOperation> operations, Predicate<String> topics, List<Finding> gaps) {
        try {
            return Optional.of(withLogs(operations, topics, gaps));
        } catch (EngineException reason) {
            gaps.add(gap(reason));
            return Optional.empty();
        }
    }

    private Finding gap(EngineException reason) {
        return IncompleteHistoryException.finding(String.valueOf(reason.getMessage()), recording.tick());
    }

    private Evidence withLogs(List<KafkaOperation> operations, Predicate<String> topics, List<Finding> gaps) {
        MetadataImage image = running.image()
                .orElseThrow(() -> new EngineException("no broker answers; start or resume one before the check"));
        List<LeaderLog> logs = new ArrayList<>();
        boolean mayCoordinatorsHaveLost = false;
        for (TopicImage topic : image.topics().values()) {
            for (PartitionImage partition : topic.partitions()) {
                PartitionId id = new PartitionId(topic.name(), topic.topicId(), partition.partition());
                mayCoordinatorsHaveLost |=
                        TopicName.isInternal(topic.name()) && !uncleanEpochs(id).isEmpty();
                if (topics.test(topic.name())) {
                    try {
                        log(id, partition.leader()).ifPresent(logs::add);
                    } catch (EngineException reason) {
                        gaps.add(gap(reason));
                    }
                }
            }
        }
        return new Evidence(operations, logs, mayCoordinatorsHaveLost).withTexts(running.recordTexts());
    }

    /** {@return the log; empty if its topic is being deleted} */
    private Optional<LeaderLog> log(PartitionId id, int leader) {
        Optional<BrokerLogs.LogPart> whole = Optional.of(leader)
                .filter(broker -> broker != PartitionImage.NO_LEADER)
                .flatMap(broker ->
                        new BrokerLogs(running).wholeLeaderLog(broker, new TopicPartition(id.topic(), id.partition())));
        String topicId = id.topicId().toString();
        if (running.ledger().isDeletionAsked(topicId)) {
            return Optional.empty();
        }
        BrokerLogs.LogPart log = whole.orElseThrow(
                () -> new EngineException(id + " has no running leader; wait for one before the check"));
        if (!log.content().damage().isEmpty()) {
            throw new EngineException(
                    "the log of " + id + " has " + log.content().damage().get(0));
        }
        return Optional.of(new LeaderLog(
                id,
                log.content().batches(),
                log.end(),
                running.ledger().released(topicId, id.partition()),
                uncleanEpochs(id),
                log.acknowledgesAlone()));
    }

    private SortedSet<Integer> uncleanEpochs(PartitionId id) {
        return running.ledger().uncleanEpochs(id.topicId().toString(), id.partition());
    }

    private void requireOpen() {
        if (running.live().isClosed()) {
            throw new IllegalStateException("the cluster is closed");
        }
    }
}
