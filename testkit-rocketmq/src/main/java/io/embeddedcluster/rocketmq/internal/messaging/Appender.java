package io.embeddedcluster.rocketmq.internal.messaging;

import io.embeddedcluster.internal.host.DiskException;
import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.rocketmq.internal.broker.Broker;
import io.embeddedcluster.rocketmq.internal.broker.Replication;
import io.embeddedcluster.rocketmq.internal.store.Message;
import io.embeddedcluster.rocketmq.internal.store.StoredMessage;
import io.embeddedcluster.rocketmq.internal.wire.RequestException;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes to the log of a master, and waits until a write is as safe as the settings demand.
 *
 * @spec https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/docs/en/best_practice.md Best practices: the results of a send
 */
final class Appender {

    private static final long LOOPBACK = 0x7F000001L << 32;

    private final Broker broker;
    private final int mostBodyBytes;
    private final boolean isSyncFlush;

    Appender(Broker broker) {
        this.broker = broker;
        this.mostBodyBytes = broker.config().intValue("maxMessageSize");
        this.isSyncFlush = broker.config().stringValue("flushDiskType").equals("SYNC_FLUSH");
    }

    /** {@return a port of 127.0.0.1 in the form of a stored message} */
    static long host(int port) {
        return LOOPBACK | port;
    }

    StoredMessage append(Message message) {
        return append(List.of(message)).get(0);
    }

    /** Stores messages of one queue, or throws {@link RequestException}. */
    List<StoredMessage> append(List<Message> messages) {
        Replication replication = broker.replication();
        if (!replication.isMaster()) {
            throw notAvailable();
        }
        if (replication.refusesWrites()) {
            throw new RequestException(ResponseCode.SYSTEM_ERROR, "in-sync replicas not enough");
        }

        try {
            return broker.store().append(messages, host(broker.host().network().port()));
        } catch (DiskException refused) {
            throw notAvailable();
        } catch (IllegalArgumentException tooLong) {
            throw illegal();
        }
    }

    // Reference rocketmq#messages-and-transactions: the error text (remark) for a malformed request, an empty body or a
    // batch above the limit | names a Java exception | names the mistake
    void checkSize(int bodyBytes, boolean isBatch) {
        // observed: 5.5.0 fails with an exception, so the client tries again.
        if (bodyBytes == 0 || (isBatch && bodyBytes > mostBodyBytes)) {
            throw new RequestException(
                    ResponseCode.SYSTEM_ERROR,
                    "the body has " + bodyBytes + " bytes (expected: 1 to " + mostBodyBytes + ")");
        }
        if (bodyBytes > mostBodyBytes) {
            throw illegal();
        }
    }

    RequestException illegal() {
        return new RequestException(
                ResponseCode.MESSAGE_ILLEGAL,
                "the message is illegal, maybe msg body or properties length not matched. msg body length limit "
                        + mostBodyBytes + "B, msg properties length limit 32KB.");
    }

    private static RequestException notAvailable() {
        return new RequestException(
                ResponseCode.SERVICE_NOT_AVAILABLE,
                "service not available now. It may be caused by one of the following reasons: the broker's disk is full, messages are put to the slave, message store has been shut down, etc.");
    }

    /** Waits for the disk and for the slaves, side by side, with all that is written. If both fail, the result names the slaves. */
    void awaitSafety(Consumer<ResponseCode> done) {
        Wait wait = new Wait(done);
        long endOffset = broker.store().endOffset();
        if (isSyncFlush) {
            Timers.Timer deadline = broker.host()
                    .timers()
                    .schedule(broker.config().duration("syncFlushTimeout"), () -> wait.flushed(false));
            broker.store().flush(isDurable -> {
                deadline.cancel();
                wait.flushed(isDurable);
            });
        } else {
            wait.flushed(true);
        }
        broker.replication().awaitAck(endOffset, wait::acknowledged);
    }

    private static final class Wait {
        private final Consumer<ResponseCode> done;
        private @Nullable ResponseCode ofDisk;
        private Replication.@Nullable Ack ofSlaves;

        Wait(Consumer<ResponseCode> done) {
            this.done = done;
        }

        void flushed(boolean isDurable) {
            if (ofDisk == null) {
                ofDisk = isDurable ? ResponseCode.SUCCESS : ResponseCode.FLUSH_DISK_TIMEOUT;
                endIfComplete();
            }
        }

        void acknowledged(Replication.Ack ack) {
            ofSlaves = ack;
            endIfComplete();
        }

        private void endIfComplete() {
            if (ofDisk != null && ofSlaves != null) {
                done.accept(ofSlaves == Replication.Ack.OK ? ofDisk : ResponseCode.valueOf(ofSlaves.name()));
            }
        }
    }
}
