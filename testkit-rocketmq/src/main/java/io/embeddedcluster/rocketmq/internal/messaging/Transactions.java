package io.embeddedcluster.rocketmq.internal.messaging;

import io.embeddedcluster.rocketmq.internal.broker.Broker;
import io.embeddedcluster.rocketmq.internal.connection.Client;
import io.embeddedcluster.rocketmq.internal.event.BrokerEvent;
import io.embeddedcluster.rocketmq.internal.group.Groups;
import io.embeddedcluster.rocketmq.internal.store.Message;
import io.embeddedcluster.rocketmq.internal.store.MessageProperties;
import io.embeddedcluster.rocketmq.internal.store.StoredMessage;
import io.embeddedcluster.rocketmq.internal.store.SystemTopics;
import io.embeddedcluster.rocketmq.internal.wire.Frame;
import io.embeddedcluster.rocketmq.internal.wire.RequestCode;
import io.embeddedcluster.rocketmq.internal.wire.RequestException;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Holds back half messages until their producer commits them, and asks a producer of the group about each one that stays open.
 *
 * <p>As in RocketMQ, each check stores the half message anew, and a commit does not look whether the transaction has ended. So a
 * commit that crosses a check gives consumers the message twice.
 *
 * @spec https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/docs/en/Design_Trancation.md Transaction Message
 */
final class Transactions {

    private static final String PRODUCER_GROUP = "PGROUP";
    private static final String CHECK_COUNT = "TRANSACTION_CHECK_TIMES";
    private static final String IMMUNITY_SECONDS = "CHECK_IMMUNITY_TIME_IN_SECONDS";
    private static final int COMMIT = 8;
    private static final int ROLLBACK = 12;

    /** The bits of the system flag that say which part of a transaction a message is. */
    private static final int PART = 12;

    private final Broker broker;
    private final Appender appender;
    private final Delays delays;
    private final Groups groups;
    private final Marks marks;

    /** The producer group of each open half message, by its log offset. The message itself stays in the log. */
    private final Map<Long, String> open = new TreeMap<>();

    private boolean isCheckDue;

    Transactions(Broker broker, Appender appender, Delays delays, Groups groups) {
        this.broker = broker;
        this.appender = appender;
        this.delays = delays;
        this.groups = groups;
        this.marks = new Marks(
                broker, appender, SystemTopics.HALF_MARKS, broker.config().duration("transactionOpBatchInterval"));
    }

    /** {@return whether a send begins a transaction} The retry of a committed message still has the property. */
    static boolean isHalf(Message message) {
        return Boolean.parseBoolean(message.property("TRAN_MSG"))
                && !(message.reconsumeTimes() > 0 && Delays.levelOf(message) > 0);
    }

    StoredMessage prepare(Message message) {
        if (broker.config().booleanValue("rejectTransactionMessage")) {
            throw new RequestException(
                    ResponseCode.NO_PERMISSION, "the broker[127.0.0.1] sending transaction message is forbidden");
        }
        return hold(appender.append(message.with("__transactionId__", message.uniqueKey())
                .inTransaction(message.sysFlag() & ~PART, 0)
                .heldIn(SystemTopics.HALF, 0)));
    }

    private StoredMessage hold(StoredMessage half) {
        open.put(half.logOffset(), half.message().property(PRODUCER_GROUP));
        checkLater();
        return half;
    }

    Frame end(Frame request) {
        int decision = request.intField("commitOrRollback");
        if (!broker.replication().isMaster()) {
            return Frame.response(ResponseCode.SLAVE_NOT_AVAILABLE);
        }
        // Reference rocketmq#messages-and-transactions: a producer ends a transaction with the state "unknown", and
        // expects a response | the broker sends no response | the broker sends the response code 0 (success)
        if (decision != COMMIT && decision != ROLLBACK) {
            return Frame.success();
        }
        StoredMessage half = halfOf(request);
        Message message = half.message();
        boolean isAnswer = Boolean.parseBoolean(request.field("fromTransactionCheck", "false"));
        if (!isAnswer
                && message.properties().containsKey(IMMUNITY_SECONDS)
                && ageMillis(message)
                        > Math.max(immunityMillis(message), broker.config().intValue("transactionTimeOut"))) {
            return Frame.response(ResponseCode.ILLEGAL_OPERATION).withRemark(Frame.LEFT_OVER_REMARK);
        }
        if (decision == COMMIT) {
            delays.append(message.released()
                    .without(MessageProperties.REAL_TOPIC, MessageProperties.REAL_QUEUE_ID)
                    .inTransaction(message.sysFlag() | COMMIT, half.logOffset()));
        }
        close(half);
        broker.tell(new BrokerEvent.TransactionEnded(
                half, decision == COMMIT ? BrokerEvent.Outcome.COMMITTED : BrokerEvent.Outcome.ROLLED_BACK));
        return Frame.success().withRemark(decision == COMMIT ? "" : Frame.LEFT_OVER_REMARK);
    }

    private StoredMessage halfOf(Frame request) {
        StoredMessage half = broker.store().findKept(request.longField("commitLogOffset"));
        if (half == null || !half.message().topic().equals(SystemTopics.HALF)) {
            throw new RequestException(ResponseCode.SYSTEM_ERROR, "Find prepared transaction message failed");
        }
        if (!half.message().property(PRODUCER_GROUP).equals(request.field("producerGroup"))) {
            throw new RequestException(ResponseCode.SYSTEM_ERROR, "The producer group wrong");
        }
        if (half.queueOffset() != request.longField("tranStateTableOffset")) {
            throw new RequestException(ResponseCode.SYSTEM_ERROR, "The transaction state table offset wrong");
        }
        return half;
    }

    private void close(StoredMessage half) {
        if (open.remove(half.logOffset()) != null) {
            marks.mark(half);
        }
    }

    // Reference rocketmq#messages-and-transactions: an open transaction is due for its check, but an earlier
    // transaction in the broker's queue of half messages is not due yet | the check waits until the earlier transaction
    // is due or has ended | the broker checks the transaction at once
    private void checkLater() {
        if (!isCheckDue && !open.isEmpty()) {
            isCheckDue = true;
            broker.host().timers().scheduleLoosely(broker.config().duration("transactionCheckInterval"), () -> {
                isCheckDue = false;
                List.copyOf(open.keySet())
                        .forEach(offset ->
                                checkIfOld(Objects.requireNonNull(broker.store().find(offset))));
                checkLater();
            });
        }
    }

    // Reference rocketmq#messages-and-transactions: when the master gives up an open transaction, and stops asking
    // producers for its result | when `fileReservedTime` has passed since the send | when `fileReservedTime` has passed
    // since the master last asked
    private void checkIfOld(StoredMessage half) {
        long keptMillis =
                Duration.ofHours(broker.config().intValue("fileReservedTime")).toMillis();
        if (half.logOffset() < broker.store().startOffset()
                || broker.host().clock().wallMillis() - half.storeMillis() > keptMillis) {
            close(half);
            return;
        }
        long ageMillis = ageMillis(half.message());
        // A message from the future is checked at once, as in RocketMQ.
        if (ageMillis < 0 || ageMillis > immunityMillis(half.message())) {
            try {
                check(half);
            } catch (RequestException refused) {
                broker.host()
                        .journal()
                        .record(
                                "transaction-check-postponed",
                                "offset=" + half.logOffset() + " reason=" + refused.getMessage());
            }
        }
    }

    private void check(StoredMessage half) {
        long checkCount = number(half.message(), CHECK_COUNT, 0);
        if (checkCount >= broker.config().intValue("transactionCheckMax")) {
            broker.topics().findOrCreate(SystemTopics.GIVEN_UP);
            appender.append(half.message().to(SystemTopics.GIVEN_UP, 0));
            broker.tell(new BrokerEvent.TransactionEnded(half, BrokerEvent.Outcome.GIVEN_UP));
        } else {
            StoredMessage renewed =
                    hold(appender.append(half.message().with(CHECK_COUNT, Long.toString(checkCount + 1))));
            Client producer = groups.members().nextProducer(half.message().property(PRODUCER_GROUP));
            if (producer != null) {
                producer.ask(question(renewed));
            }
        }
        close(half);
    }

    private Frame question(StoredMessage half) {
        StoredMessage shown = new StoredMessage(
                half.message().released().with(MessageProperties.WAIT, "false"),
                half.queueOffset(),
                half.logOffset(),
                half.storeMillis(),
                half.storeHost());
        return Frame.oneWay(RequestCode.CHECK_TRANSACTION_STATE)
                .with("topic", SystemTopics.HALF)
                .with("bname", broker.group())
                .with("commitLogOffset", half.logOffset())
                .with("tranStateTableOffset", half.queueOffset())
                .with("offsetMsgId", half.offsetId())
                .with("msgId", half.message().uniqueKey())
                .with("transactionId", half.message().uniqueKey())
                .withBody(shown.encode());
    }

    private long ageMillis(Message half) {
        return broker.host().clock().wallMillis() - half.bornMillis();
    }

    private long immunityMillis(Message half) {
        long seconds = number(half, IMMUNITY_SECONDS, -1);
        return seconds < 0 ? broker.config().intValue("transactionTimeOut") : 1000 * seconds;
    }

    private static long number(Message message, String property, long otherwise) {
        String text = message.property(property);
        return text.matches("\\d{1,9}") ? Long.parseLong(text) : otherwise;
    }

    List<String> producerGroups() {
        return open.values().stream().distinct().toList();
    }

    void takeOver() {
        marks.unmarked(SystemTopics.HALF).forEach(this::hold);
    }

    void stepDown() {
        open.clear();
        marks.forget();
    }

    void shutdown() {
        marks.write();
        stepDown();
    }
}
