package io.embeddedcluster.rocketmq.internal.broker;

import java.nio.ByteBuffer;
import java.time.Duration;

/**
 * Deletes old messages, whether consumers have read them or not. As in RocketMQ, each broker decides by its own wall clock, deletes only whole files
 * of the log, and keeps the last file.
 *
 * @spec https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/docs/en/best_practice.md Best practices: deleteWhen
 */
public final class Retention {
    private final Broker broker;
    private final MetadataFile file;

    /** Makes a task that has not started. */
    public Retention(Broker broker) {
        this.broker = broker;
        this.file = broker.file("logStart");
    }

    /** Begins to look at the clock. The broker must have read its log. */
    public void start() {
        broker.store()
                .onStartMoved(
                        offset -> file.write(ByteBuffer.allocate(Long.BYTES).putLong(0, offset)));
        file.read().ifPresent(saved -> broker.store().startAt(saved.getLong()));
        lookLater();
    }

    // Reference rocketmq#brokers-and-routes: the hours of `deleteWhen` | are in local time | are in UTC
    // Reference rocketmq#brokers-and-routes: a disk that is nearly full | the broker deletes old messages early | the
    // broker deletes nothing early
    private void lookLater() {
        broker.host().timers().scheduleLoosely(broker.config().duration("cleanResourceInterval"), () -> {
            int hourInUtc =
                    Duration.ofMillis(broker.host().clock().wallMillis()).toHoursPart();
            if (broker.config().deletionHours().contains(hourInUtc)) {
                deleteExpired();
            }
            lookLater();
        });
    }

    // Reference rocketmq#effects-of-the-settings: retention | A broker deletes a full log file after
    // `fileReservedTime`, even if no consumer has read it. It does so only in the hours of `deleteWhen`, by default
    // from 04:00 UTC. To test retention, make the files small with `mappedFileSizeCommitLog=4096`, and move the
    // broker's clock forward
    /** Deletes the files whose last message is older than {@code fileReservedTime}. */
    public void deleteExpired() {
        Duration kept = Duration.ofHours(broker.config().intValue("fileReservedTime"));
        broker.store().expireUntil(broker.host().clock().wallMillis() - kept.toMillis());
    }
}
