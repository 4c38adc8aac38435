package io.embeddedcluster.internal.kafka.replication;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.judge.promise.RecordsCompacted;
import io.embeddedcluster.internal.judge.promise.RecordsDeleted;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.fetcher.FollowerFetchers;
import io.embeddedcluster.internal.kafka.record.RecordFormatException;
import io.embeddedcluster.internal.kafka.rules.BrokerRules;
import io.embeddedcluster.internal.observer.NodeObserver;
import java.time.Duration;
import java.util.Collection;
import java.util.function.Supplier;

/**
 * The periodic tasks for a broker's logs, at the intervals of Kafka's log manager: expiration of producers, flushes, retention and
 * compaction.
 *
 * @param host the host, whose clock is used
 * @param config the broker's current settings
 * @param replicas the hosted replicas; a live view
 * @param fetchers report the log start offsets of followers to their leaders
 * @param rules decides which records may be deleted
 * @param observer receives an event before records are deleted
 */
record LogMaintenance(
        Host host,
        Supplier<BrokerConfig> config,
        Collection<HostedReplica> replicas,
        FollowerFetchers fetchers,
        BrokerRules rules,
        NodeObserver observer) {

    void begin(PeriodicTasks tasks) {
        tasks.every(
                Duration.ofMillis(config.get().intValue("producer.id.expiration.check.interval.ms")),
                this::expireProducers);
        every(tasks, "log.flush.scheduler.interval.ms", this::flush);
        every(tasks, "log.retention.check.interval.ms", this::deleteOldSegments);
        if (config.get().booleanValue("log.cleaner.enable")) {
            tasks.every(() -> Duration.ofMillis(config.get().longValue("log.cleaner.backoff.ms")), this::clean);
        }
    }

    // Reference kafka#time: a broker applies retention and `flush.ms` for the first time | 30 s after its start | after
    // 30 s, or earlier if you have set a shorter interval for the retention check or the flush check |
    // `log.initial.task.delay.ms`
    /** As in Kafka, the task first runs after {@code log.initial.task.delay.ms}, or after its interval if that is shorter. */
    private void every(PeriodicTasks tasks, String intervalName, Runnable task) {
        long intervalMillis = config.get().longValue(intervalName);
        long firstMillis = Math.min(config.get().longValue("log.initial.task.delay.ms"), intervalMillis);
        tasks.every(Duration.ofMillis(firstMillis), Duration.ofMillis(intervalMillis), task);
    }

    private void expireProducers() {
        long now = host.clock().wallMillis();
        replicas.forEach(replica -> replica.log().expireProducers(now));
    }

    private void deleteOldSegments() {
        replicas.stream().filter(replica -> !isCompacted(replica)).forEach(this::deleteOldSegments);
    }

    /** As in Kafka, the cleaner also applies retention to compacted logs, if the topic's cleanup policy has both. */
    private void clean() {
        replicas.stream().filter(LogMaintenance::isCompacted).forEach(replica -> {
            deleteOldSegments(replica);
            clean(replica);
        });
    }

    private long releasableEnd(HostedReplica replica) {
        return rules.releasableEnd(
                replica.replica().highWatermark(), replica.log().endOffset());
    }

    private static boolean isCompacted(HostedReplica replica) {
        return replica.log().config().compaction().isOn();
    }

    private void deleteOldSegments(HostedReplica replica) {
        // The event comes first: if the broker dies during the deletion, a later check must not report these records as
        // lost.
        boolean isDeleted = replica.log()
                .deleteOldSegments(
                        releasableEnd(replica),
                        host.clock().wallMillis(),
                        startOffset -> observer.tell(new RecordsDeleted(
                                replica.topicId().toString(),
                                replica.topicPartition().partition(),
                                startOffset)));
        if (isDeleted) {
            replica.wakeFollowers();
            fetchers.logStartRaised(replica.topicPartition());
            host.journal()
                    .record(
                            "old-segments-deleted",
                            "topicPartition=" + replica.topicPartition() + " logStartOffset="
                                    + replica.log().startOffset());
        }
    }

    private void clean(HostedReplica replica) {
        try {
            replica.log()
                    .cleanIfDue(
                            releasableEnd(replica),
                            host.clock().wallMillis(),
                            end -> observer.tell(new RecordsCompacted(
                                    replica.topicId().toString(),
                                    replica.topicPartition().partition(),
                                    end)))
                    .ifPresent(end -> host.journal()
                            .record(
                                    "log-cleaned",
                                    "topicPartition=" + replica.topicPartition() + " beforeOffset=" + end));
        } catch (RecordFormatException e) {
            host.journal()
                    .record("log-not-cleaned", "topicPartition=" + replica.topicPartition() + " " + e.getMessage());
        }
    }

    private void flush() {
        long now = host.clock().wallMillis();
        replicas.forEach(replica -> replica.log().flushIfDue(now));
    }
}
