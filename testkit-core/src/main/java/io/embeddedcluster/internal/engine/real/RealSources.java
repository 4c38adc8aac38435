package io.embeddedcluster.internal.engine.real;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.internal.effect.EffectQuery;
import io.embeddedcluster.internal.effect.EffectResult;
import io.embeddedcluster.internal.effect.Guarantee;
import io.embeddedcluster.internal.effect.MessageSources;
import io.embeddedcluster.internal.effect.ReportedEffects;
import io.embeddedcluster.internal.engine.DurationText;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.engine.admin.AdminTopics;
import io.embeddedcluster.internal.engine.admin.AdminTransactions;
import io.embeddedcluster.internal.engine.kafka.EffectQuestion;
import io.embeddedcluster.internal.engine.kafka.RecordTexts;
import io.embeddedcluster.internal.history.IncompleteHistoryException;
import io.embeddedcluster.internal.journal.EventJournal;
import io.embeddedcluster.internal.judge.check.AcknowledgedBatch;
import io.embeddedcluster.internal.judge.check.LogContent;
import io.embeddedcluster.internal.judge.check.PartitionChecker;
import io.embeddedcluster.internal.judge.check.PartitionTruth;
import io.embeddedcluster.internal.judge.check.ReleasedRecords;
import io.embeddedcluster.internal.judge.check.ReplicaLog;
import io.embeddedcluster.internal.judge.delivery.EffectCheck;
import io.embeddedcluster.internal.judge.delivery.Evidence;
import io.embeddedcluster.internal.judge.delivery.LeaderLog;
import io.embeddedcluster.internal.judge.operation.PartitionId;
import io.embeddedcluster.internal.kafka.metadata.PartitionImage;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.world.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;

// Reference kafka#what-real-brokers-cannot-do: The testkit can [check that your application has processed each
// record](../checks.md#effects). On real brokers, a failed check names the record, but not the cause. The check also
// fails whenever the brokers have lost or deleted a record. A check of the order alone can still pass.
/**
 * Compares effects with the records in the files of real brokers. There is no history, so a finding names the record but no reason.
 *
 * <p>Threading: any thread but an event loop.
 */
record RealSources(ServerProcesses servers, AdminTopics topics, AdminTransactions transactions)
        implements MessageSources {

    /** A coordinator answers the end of a transaction before it has written the markers. */
    private static final Duration MARKER_LIMIT = Duration.ofSeconds(10);

    /**
     * The logs of some topics.
     *
     * @param losses describes each acknowledged batch that its log does not have
     */
    private record Logs(List<LeaderLog> logs, List<String> losses) {}

    @Override
    public boolean has(String topic) {
        return topics.described().filter(all -> all.containsKey(topic)).isPresent();
    }

    @Override
    public EffectResult check(
            EffectQuery query,
            List<String> names,
            Optional<Function<Message, Optional<String>>> naming,
            ReportedEffects effects) {
        EventJournal journal = servers.live().journal();
        Logs read;
        try {
            read = readWithMarkers(names);
        } catch (EngineException reason) {
            return EffectResult.unknown(
                    IncompleteHistoryException.finding(String.valueOf(reason.getMessage()), journal.tick()));
        }
        EffectResult result = EffectCheck.of(
                EffectQuestion.of(query, names, naming, RecordTexts.PLAIN),
                Evidence.withoutHistory(read.logs()),
                effects,
                journal.entries(),
                journal.tick());
        List<Finding> findings = new ArrayList<>(result.findings());
        if (query.guarantee() != Guarantee.IN_ORDER_PER_KEY && !read.losses().isEmpty()) {
            findings.add(IncompleteHistoryException.finding(
                    "lost records are unknown without a history, so they may lack their effects: "
                            + read.losses().get(0),
                    journal.tick()));
        }
        return new EffectResult(findings, result.harm());
    }

    private Logs readWithMarkers(List<String> names) {
        Logs first = read(names);
        if (first.logs().stream().noneMatch(LeaderLog::hasOpenTransaction)) {
            return first;
        }
        String what = "the transactions that have ended have their markers";
        if (!Polling.await(what, MARKER_LIMIT, this::haveAllMarkers)) {
            throw new EngineException("waited " + DurationText.of(MARKER_LIMIT) + " until " + what + ", in vain");
        }
        return read(names);
    }

    private boolean haveAllMarkers() {
        return transactions.ids().stream()
                .flatMap(id -> transactions.transaction(id).stream())
                .noneMatch(transaction -> transaction.state().startsWith("Prepare"));
    }

    /** Reads the logs after the acknowledgements. Otherwise a record that is acknowledged in between would look lost. */
    private Logs read(List<String> names) {
        SortedMap<String, SortedMap<Integer, List<AcknowledgedBatch>>> acknowledged =
                servers.ofAnyAcks().byTopic();
        RealTruth truth = new RealTruth(servers, topics);
        Map<String, TopicImage> images = truth.image()
                .orElseThrow(() -> new EngineException("no broker answers; start or resume one before the check"))
                .topics();
        Logs read = new Logs(new ArrayList<>(), new ArrayList<>());
        for (String name : new LinkedHashSet<>(names)) {
            TopicImage topic = Optional.ofNullable(images.get(name))
                    .orElseThrow(() -> new EngineException("no broker describes the topic " + name));
            if (hasLostFormerTopic(topic)) {
                read.losses().add("the topic " + name + " was deleted with acknowledged records, and created again");
            }
            Map<Integer, List<AcknowledgedBatch>> promised =
                    acknowledged.getOrDefault(topic.topicId().toString(), Collections.emptySortedMap());
            for (PartitionImage partition : topic.partitions()) {
                add(
                        read,
                        truth,
                        new PartitionId(name, topic.topicId(), partition.partition()),
                        partition.leader(),
                        promised.getOrDefault(partition.partition(), List.of()));
            }
        }
        return read;
    }

    private boolean hasLostFormerTopic(TopicImage present) {
        return servers.ofAnyAcks().idsInTest(present.name()).stream()
                .map(Uuid::parse)
                .anyMatch(id -> !id.equals(present.topicId()) && !id.equals(Uuid.ZERO));
    }

    private void add(Logs read, RealTruth truth, PartitionId id, int leader, List<AcknowledgedBatch> promised) {
        Supplier<EngineException> noLeader =
                () -> new EngineException(id + " has no running leader; wait for one before the check");
        if (leader == PartitionImage.NO_LEADER || !servers.isResponsive(leader)) {
            throw noLeader.get();
        }
        long end = topics.highWatermark(leader, id.topic(), id.partition()).orElseThrow(noLeader);
        LogContent content = truth.content(leader, new TopicPartition(id.topic(), id.partition()))
                .orElseThrow(noLeader);
        if (!content.damage().isEmpty()) {
            throw new EngineException(
                    "the log of " + id + " has " + content.damage().get(0));
        }
        ReleasedRecords released = truth.ledger().released(id.topicId().toString(), id.partition());
        read.logs().add(new LeaderLog(id, content.batches(), end, released, new TreeSet<>(), false));
        // With acks=1, an acknowledged batch can still be above the high watermark.
        ReplicaLog whole = ReplicaLog.of(leader, Long.MAX_VALUE, content, BatchContents::of);
        read.losses()
                .addAll(PartitionChecker.lost(new PartitionTruth(
                        id.topic(), id.partition(), whole, List.of(), promised, released, new TreeSet<>())));
    }
}
