package io.embeddedcluster.jms.internal.classic;

import io.embeddedcluster.jms.internal.bridge.BrokerListener;
import io.embeddedcluster.jms.internal.bridge.MessageStep;
import io.embeddedcluster.jms.internal.bridge.MessageStep.Kind;
import io.embeddedcluster.jms.internal.bridge.QueueName;
import io.embeddedcluster.jms.internal.bridge.StoredMessage;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.activemq.broker.ConnectionContext;
import org.apache.activemq.broker.TransportConnection;
import org.apache.activemq.broker.region.MessageReference;
import org.apache.activemq.command.Message;
import org.apache.activemq.command.MessageAck;
import org.apache.activemq.command.MessageDispatch;
import org.apache.activemq.command.TransactionId;
import org.apache.activemq.command.XATransactionId;
import org.apache.activemq.transaction.Synchronization;
import org.apache.activemq.transaction.Transaction;

/** Reports the steps of messages, and knows the clients that take them. Threading: any thread of the broker. */
final class Steps {

    private final BrokerListener listener;

    /** By the id of a connection. A client that reconnects keeps its id. */
    private final Map<String, Integer> ports = new ConcurrentHashMap<>();

    final Unfinished unfinished = new Unfinished();

    /** The steps of the XA transactions of this run. */
    private final Map<TransactionId, Collection<MessageStep>> pending = new ConcurrentHashMap<>();

    Steps(BrokerListener listener) {
        this.listener = listener;
    }

    /** {@return the port of a client, or 0 for the broker itself} */
    static int port(ConnectionContext context) {
        return context.getConnection() instanceof TransportConnection client
                ? URI.create(client.getRemoteAddress()).getPort()
                : 0;
    }

    void connected(String connectionId, int port) {
        ports.put(connectionId, port);
    }

    void disconnected(String connectionId, int port) {
        ports.remove(connectionId, port);
    }

    void sent(QueueName queue, Message message, boolean isMoved) {
        StoredMessage stored = ClassicMessages.describe(message);
        int port = isMoved || message.getProducerId() == null
                ? 0
                : ports.getOrDefault(message.getProducerId().getConnectionId(), 0);
        unfinished.add(queue, stored);
        String lane = port == 0 ? "" : ClassicMessages.lane(message);
        listener.step(new MessageStep(Kind.SENT, queue, stored, port, lane, false, ""));
    }

    /** A queue gets the message of a transaction only at its commit, which may come in a later run. */
    void announced(QueueName queue, ConnectionContext context, Message message) {
        if (message.isPersistent() && message.getTransactionId() instanceof XATransactionId) {
            pend(
                    context,
                    new MessageStep(Kind.SENT, queue, ClassicMessages.describe(message), port(context), "", false, ""));
        }
    }

    private void pend(ConnectionContext context, MessageStep step) {
        Transaction transaction = context.getTransaction();
        if (transaction != null && transaction.getTransactionId() instanceof XATransactionId xid) {
            pending.computeIfAbsent(xid, first -> new ConcurrentLinkedQueue<>()).add(step);
            transaction.addSynchronization(new Synchronization() {
                @Override
                public void afterCommit() {
                    pending.remove(xid);
                }

                @Override
                public void afterRollback() {
                    pending.remove(xid);
                }
            });
        }
    }

    void prepared(TransactionId xid) {
        if (pending.containsKey(xid)) {
            listener.prepared(xid.getTransactionKey(), List.copyOf(pending.getOrDefault(xid, List.of())));
        }
    }

    /** The broker commits a transaction of an earlier run only in its store, so its queues report nothing. */
    void committedRecovered(TransactionId xid) {
        for (MessageStep step : listener.recovered(xid.getTransactionKey())) {
            if (step.kind() == Kind.SENT) {
                unfinished.add(step.queue(), step.message());
                listener.step(step);
            } else {
                finish(step);
            }
        }
    }

    void delivered(QueueName queue, MessageDispatch dispatch, int port) {
        StoredMessage message = StoredMessage.ofId(ClassicMessages.id(dispatch.getMessage()));
        String consumer = dispatch.getConsumerId().toString();
        listener.step(new MessageStep(
                Kind.DELIVERED, queue, message, port, consumer, dispatch.getRedeliveryCounter() > 0, ""));
    }

    /** A message leaves its queue: now, or at the commit of the consumer's transaction. Each way out comes here. */
    void finished(QueueName queue, ConnectionContext context, MessageAck ack, MessageReference message) {
        StoredMessage id = StoredMessage.ofId(ClassicMessages.id(message));
        String reason = reason(ack, message);
        Kind kind = reason.isEmpty() ? Kind.ACKNOWLEDGED : Kind.REMOVED;
        int port = ack.getConsumerId() == null ? 0 : port(context);
        MessageStep step = new MessageStep(kind, queue, id, port, "", false, reason);
        if (ack.isInTransaction()) {
            context.getTransaction().addSynchronization(new AtCommit(step));
            pend(context, step);
        } else {
            finish(step);
        }
    }

    private static String reason(MessageAck ack, MessageReference message) {
        if (ack.isPoisonAck()) {
            return "its consumer has given it up as a dead letter";
        }
        if (ack.getConsumerId() != null) {
            return "";
        }
        return message.isExpired() ? "its time to live has ended" : "a command has removed it";
    }

    private void finish(MessageStep step) {
        listener.step(step);
        unfinished.remove(step.queue(), step.message().id());
    }

    void deleted(QueueName queue) {
        listener.deleted(queue);
        unfinished.removeAll(queue);
    }

    /** Reports a step before the store commits it. A prepared transaction has only the later call. */
    private final class AtCommit extends Synchronization {

        private final MessageStep step;
        private final AtomicBoolean isReported = new AtomicBoolean();

        AtCommit(MessageStep step) {
            this.step = step;
        }

        @Override
        public void beforeCommit() {
            afterCommit();
        }

        @Override
        public void afterCommit() {
            if (!isReported.getAndSet(true)) {
                finish(step);
            }
        }
    }
}
