package io.embeddedcluster.rocketmq.internal.messaging;

import io.embeddedcluster.rocketmq.internal.broker.Broker;
import io.embeddedcluster.rocketmq.internal.connection.Exchange;
import io.embeddedcluster.rocketmq.internal.connection.Handlers;
import io.embeddedcluster.rocketmq.internal.event.BrokerEvent;
import io.embeddedcluster.rocketmq.internal.group.Groups;
import io.embeddedcluster.rocketmq.internal.store.StoredMessage;
import io.embeddedcluster.rocketmq.internal.wire.Frame;
import io.embeddedcluster.rocketmq.internal.wire.RequestCode;
import io.embeddedcluster.rocketmq.internal.wire.RequestException;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

/** All that a broker does with messages. Only a master serves sends, releases delayed messages, and checks transactions. */
public final class Messaging {

    static final String SEE_FAQ = "\nSee https://rocketmq.apache.org/docs/bestPractice/06FAQ for further details.";

    private final Broker broker;
    private final Delays delays;
    private final Transactions transactions;
    private final Pulls pulls;
    private boolean isMaster;

    /** Adds the handlers for messages to the table. */
    public Messaging(Broker broker, Groups groups, Handlers handlers) {
        Appender appender = new Appender(broker);
        this.broker = broker;
        this.delays = new Delays(broker, appender);
        this.transactions = new Transactions(broker, appender, delays, groups);
        this.pulls = new Pulls(broker, groups);
        Retries retries = new Retries(broker, delays, groups);
        Sends sends = new Sends(broker, appender, delays, transactions, retries);
        handlers.on(RequestCode.SEND_MESSAGE, sends::serve);
        handlers.on(RequestCode.SEND_MESSAGE_V2, sends::serve);
        handlers.on(RequestCode.SEND_BATCH_MESSAGE, sends::serve);
        Replies replies = new Replies(broker, appender, sends, groups.members());
        handlers.on(RequestCode.SEND_REPLY_MESSAGE, replies::serve);
        handlers.on(RequestCode.SEND_REPLY_MESSAGE_V2, replies::serve);
        handlers.on(RequestCode.PULL_MESSAGE, pulls::serve);
        handlers.on(RequestCode.LITE_PULL_MESSAGE, pulls::serve);
        handlers.on(RequestCode.CONSUMER_SEND_MSG_BACK, retries::sendBack);
        handlers.answer(RequestCode.END_TRANSACTION, transactions::end);
        new Positions(broker).addTo(handlers);
    }

    /** Begins to follow the role of the broker, which must have read its log. */
    public void start() {
        broker.store().onAppend(pulls::lookSoon);
        broker.onReplicationAdvanced(this::followRole);
        followRole();
    }

    private void followRole() {
        pulls.lookSoon();
        if (isMaster != broker.replication().isMaster()) {
            isMaster = !isMaster;
            if (isMaster) {
                delays.takeOver();
                transactions.takeOver();
            } else {
                delays.stepDown();
                transactions.stepDown();
            }
        }
    }

    /** {@return the producer groups that have an open transaction} */
    public List<String> undecidedGroups() {
        return transactions.producerGroups();
    }

    /** Writes to the log which messages are dealt with, so that the next run does not repeat them. */
    public void shutdown() {
        delays.shutdown();
        transactions.shutdown();
    }

    /** Reports that the messages of a request are stored, and later its answer. */
    static void report(Broker broker, Exchange exchange, List<StoredMessage> stored, boolean isAwaited) {
        broker.tell(new BrokerEvent.Accepted(
                exchange.client().address(),
                stored,
                broker.replication().epoch(),
                broker.store().endOffset(),
                exchange.request().isOneWay(),
                isAwaited));
        exchange.whenAnswered(code -> broker.tell(new BrokerEvent.Receipted(stored, code)));
    }

    static void requireMaster(Broker broker) {
        if (!broker.replication().isMaster()) {
            throw new RequestException(
                    ResponseCode.SYSTEM_BUSY, "[REJECTREQUEST]system busy, start flow control for a while");
        }
    }

    /** {@return a response with all its fields at once, for the requests that come most often} */
    static Frame response(ResponseCode code, String remark, Map<String, String> fields, ByteBuffer body) {
        return new Frame(code.number(), 0, 0, remark, fields, body);
    }
}
