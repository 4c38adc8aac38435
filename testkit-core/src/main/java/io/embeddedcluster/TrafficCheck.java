package io.embeddedcluster;

import io.embeddedcluster.check.Anomaly;
import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.internal.traffic.Verdict.Breach;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The checks of a {@link TrafficReport}. Each check throws a {@link CheckFailedError} that names the records and the nearest faults.
 *
 * <p>A change of the leader harms only the records of a few milliseconds, so an unsafe producer often gets through by luck. If a partition
 * has got another leader, a check therefore also fails for configs of the producer that do not keep its promise. The
 * message then has the word {@code unsafe-producer}. Such a check has seen no harmed record, so
 * {@link TrafficReport#lostCount} and the other counts can be 0.
 *
 * <p>Threading: any thread.
 */
public final class TrafficCheck {

    private final String topic;
    private final TrafficReport.Facts facts;
    private final String summary;
    private final Runnable markUsed;

    TrafficCheck(String topic, TrafficReport.Facts facts, String summary, Runnable markUsed) {
        this.topic = topic;
        this.facts = facts;
        this.summary = summary;
        this.markUsed = markUsed;
    }

    /**
     * Checks that the consumer has read each acknowledged record, and that no leader has lost it since. Compaction is
     * no loss.
     *
     * <p>Retention causes no loss either if it deletes a record after the consumer has read it. After a change of the
     * leader, the check also fails if the producer has {@code acks=0} or {@code acks=1}.
     */
    public TrafficCheck nothingLost() {
        return require(facts.lost(), facts.promises().mayLose(), "lost");
    }

    /**
     * Checks that the log has no record twice.
     *
     * <p>After a change of the leader, the check also fails if the producer has retries without idempotence. Note that
     * {@code acks=1} switches idempotence off.
     */
    public TrafficCheck nothingDoubled() {
        return require(facts.doubled(), facts.promises().mayDouble(), "doubled");
    }

    /**
     * Checks that the acknowledged records of each key are in one partition, and that the consumer got them in the
     * order of sending.
     *
     * <p>After a change of the leader, the check also fails if the producer has retries without idempotence, together
     * with {@code max.in.flight.requests.per.connection} above 1.
     */
    public TrafficCheck inOrderPerKey() {
        return require(facts.outOfOrder(), facts.promises().mayReorder(), "out of order");
    }

    /** Checks that the producer has given up no record. */
    public TrafficCheck nothingFailed() {
        return require(facts.failed(), Optional.empty(), "given up");
    }

    /** @param risk why the configs of the producer allow this breach */
    private TrafficCheck require(Breach breach, Optional<String> risk, String harm) {
        markUsed.run();
        if (breach.recordCount() > 0) {
            throw failure(breach.anomalies(), risk);
        }
        if (risk.isPresent() && !facts.movedPartitions().isEmpty()) {
            Anomaly luck = new Anomaly(
                    "unsafe-producer",
                    topic + ": the partitions " + facts.movedPartitions() + " have got another leader, and only by luck"
                            + " was no record " + harm + ". " + facts.faults());
            throw failure(List.of(luck), risk);
        }
        return this;
    }

    private CheckFailedError failure(List<Anomaly> all, Optional<String> risk) {
        List<Anomaly> anomalies = all.stream().limit(CheckResult.MAX_ANOMALIES).toList();
        return new CheckFailedError(
                new CheckResult(anomalies, summary),
                anomalies.stream().map(anomaly -> anomaly + "\n").collect(Collectors.joining())
                        + risk.map(reason -> reason + "\n").orElse("") + "checked: " + summary);
    }
}
