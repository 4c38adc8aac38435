package io.embeddedcluster.jms.internal.artemis;

import io.embeddedcluster.jms.internal.bridge.BrokerListener;
import io.embeddedcluster.jms.internal.bridge.MessageStep;
import io.embeddedcluster.jms.internal.bridge.MessageStep.Kind;
import io.embeddedcluster.jms.internal.bridge.StoredMessage;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import javax.transaction.xa.Xid;
import org.apache.activemq.artemis.api.core.Message;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.core.postoffice.RoutingStatus;
import org.apache.activemq.artemis.core.security.SecurityAuth;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.MessageReference;
import org.apache.activemq.artemis.core.server.Queue;
import org.apache.activemq.artemis.core.server.RoutingContext;
import org.apache.activemq.artemis.core.server.ServerConsumer;
import org.apache.activemq.artemis.core.server.ServerSession;
import org.apache.activemq.artemis.core.server.impl.AckReason;
import org.apache.activemq.artemis.core.server.plugin.ActiveMQServerMessagePlugin;
import org.apache.activemq.artemis.core.server.plugin.ActiveMQServerQueuePlugin;
import org.apache.activemq.artemis.core.transaction.ResourceManager;
import org.apache.activemq.artemis.core.transaction.Transaction;
import org.apache.activemq.artemis.core.transaction.TransactionOperationAbstract;
import org.apache.activemq.artemis.core.transaction.impl.XidImpl;
import org.jspecify.annotations.Nullable;

/** Reports each step of each message of one server. Threading: any thread of the broker. */
final class StepPlugin implements ActiveMQServerMessagePlugin, ActiveMQServerQueuePlugin {

    /** Whether the library tells of a message that a full address has dropped. */
    static final boolean SEES_DROPS = Stream.of(Message.class.getMethods())
            .anyMatch(method -> method.getName().equals("isDropped"));

    /** The routing of an AMQP message does not know its session. */
    private static final ThreadLocal<@Nullable Sending> SENDING = new ThreadLocal<>();

    private final ActiveMQServer server;
    private final BrokerListener listener;

    /**
     * The sends that the broker is routing, by the id of the message. A full address can still refuse such a message, but a consumer can
     * also get it before the routing has returned. The first event that shows success reports the send.
     */
    private final Map<Long, List<MessageStep>> routing = new ConcurrentHashMap<>();

    /** The deliveries that have been reported already, because the broker acknowledges them first. */
    private final Set<MessageReference> preAcknowledged = ConcurrentHashMap.newKeySet();

    private final Set<MessageReference> inTransactions = ConcurrentHashMap.newKeySet();

    /** The steps of the XA transactions that are not prepared yet. */
    private final Map<Transaction, Collection<MessageStep>> unprepared = new ConcurrentHashMap<>();

    StepPlugin(ActiveMQServer server, BrokerListener listener) {
        this.server = server;
        this.listener = listener;
    }

    @Override
    public void beforeSend(
            ServerSession session, Transaction transaction, Message message, boolean direct, boolean needsQueue) {
        SENDING.set(new Sending(session, message));
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // only the same object counts
    public void beforeMessageRoute(Message message, RoutingContext context, boolean direct, boolean rejectDuplicates) {
        guarded(() -> {
            Sending sending = SENDING.get();
            SENDING.remove();
            ServerSession session =
                    sending != null && sending.message() == message ? sending.session() : context.getServerSession();
            Transaction transaction = context.getTransaction();
            List<MessageStep> sends = context.getContexListing().values().stream()
                    .flatMap(to -> Stream.concat(to.getDurableQueues().stream(), to.getNonDurableQueues().stream()))
                    .filter(ArtemisMessages::isForClients)
                    .map(queue -> new MessageStep(
                            Kind.SENT,
                            ArtemisMessages.name(queue),
                            ArtemisMessages.read(message, queue),
                            session == null
                                    ? 0
                                    : port(session.getRemotingConnection().getRemoteAddress()),
                            session == null ? "" : ArtemisMessages.lane(message, session.getName()),
                            false,
                            ""))
                    .toList();
            if (sends.isEmpty()) {
                return;
            }
            if (transaction == null) {
                routing.put(message.getMessageID(), sends);
            } else {
                // If the routing fails, the transaction can only roll back.
                atEnd(transaction, () -> reportSends(sends, message), () -> {});
                atPrepare(transaction, sends);
            }
        });
    }

    @Override
    public void afterMessageRoute(
            Message message, RoutingContext context, boolean direct, boolean rejectDuplicates, RoutingStatus result) {
        routed(message);
    }

    @Override
    public void onMessageRouteException(
            Message message, RoutingContext context, boolean direct, boolean rejectDuplicates, Exception e) {
        routing.remove(message.getMessageID());
    }

    /** The map holds back a second thread until the first one has reported the sends. */
    private void routed(Message message) {
        routing.computeIfPresent(message.getMessageID(), (id, sends) -> {
            reportSends(sends, message);
            return null;
        });
    }

    private void reportSends(List<MessageStep> sends, Message message) {
        for (MessageStep send : sends) {
            listener.step(send);
            if (SEES_DROPS && message.isDropped()) {
                listener.step(new MessageStep(
                        Kind.REMOVED, send.queue(), send.message(), 0, "", false, "its address was full"));
            }
        }
    }

    @Override
    public void beforeDeliver(ServerConsumer consumer, MessageReference reference) {
        guarded(() -> {
            if (!consumer.isBrowseOnly() && !preAcknowledged.remove(reference)) {
                report(Kind.DELIVERED, reference, consumer, null, "");
            }
        });
    }

    @Override
    public void messageAcknowledged(
            @Nullable Transaction transaction,
            MessageReference reference,
            AckReason reason,
            @Nullable ServerConsumer consumer) {
        guarded(() -> {
            if (reason != AckReason.NORMAL || consumer == null) {
                report(Kind.REMOVED, reference, null, transaction, words(reason, reference));
                return;
            }
            // Each acknowledgement of a client has a transaction, at least of the broker's own.
            if (transaction == null) {
                preAcknowledged.add(reference);
                report(Kind.DELIVERED, reference, consumer, null, "");
            }
            report(Kind.ACKNOWLEDGED, reference, consumer, transaction, "");
        });
    }

    private String words(AckReason reason, MessageReference reference) {
        int limit = server.getAddressSettingsRepository()
                .getMatch(reference.getQueue().getAddress().toString())
                .getMaxDeliveryAttempts();
        return switch (reason) {
            case NORMAL -> "a management operation has moved or removed it";
            case EXPIRED -> "its time to live has ended";
            case REPLACED -> "a newer message has replaced it";
            case KILLED ->
                limit > 0 && reference.getDeliveryCount() >= limit
                        ? "it has reached the delivery limit"
                        : "a client has rejected it, or has deleted it or its queue";
        };
    }

    @Override
    public void afterDestroyQueue(
            Queue queue,
            SimpleString address,
            SecurityAuth session,
            boolean checksConsumers,
            boolean removesConsumers,
            boolean deletesAddress) {
        if (ArtemisMessages.isForClients(queue)) {
            listener.deleted(ArtemisMessages.name(queue));
        }
    }

    private void report(
            Kind kind,
            MessageReference reference,
            @Nullable ServerConsumer consumer,
            @Nullable Transaction transaction,
            String reason) {
        if (!ArtemisMessages.isForClients(reference.getQueue())) {
            return;
        }
        routed(reference.getMessage());
        MessageStep step = new MessageStep(
                kind,
                ArtemisMessages.name(reference.getQueue()),
                StoredMessage.ofId(String.valueOf(reference.getMessageID())),
                consumer == null ? 0 : port(consumer.getConnectionRemoteAddress()),
                consumer == null ? "" : String.valueOf(consumer.getSequentialID()),
                kind == Kind.DELIVERED && reference.getDeliveryCount() > 1,
                reason);
        if (transaction == null) {
            listener.step(step);
            return;
        }
        inTransactions.add(reference);
        atEnd(transaction, () -> listener.step(step), () -> inTransactions.remove(reference));
        atPrepare(transaction, List.of(step));
    }

    private void atPrepare(Transaction transaction, List<MessageStep> steps) {
        if (transaction.getXid() == null) {
            return;
        }
        unprepared
                .computeIfAbsent(transaction, first -> new ConcurrentLinkedQueue<>())
                .addAll(steps);
        atEnd(transaction, () -> {}, () -> unprepared.remove(transaction));
        transaction.addOperation(new TransactionOperationAbstract() {
            @Override
            public void beforePrepare(Transaction ending) {
                Collection<MessageStep> all = unprepared.remove(ending);
                if (all != null) {
                    listener.prepared(XidImpl.toBase64String(ending.getXid()), List.copyOf(all));
                }
            }
        });
    }

    /** Follows the prepared transactions that the server has loaded from its journal. */
    void followRecovered() {
        ResourceManager transactions = server.getResourceManager();
        for (Xid xid : transactions.getPreparedTransactions()) {
            List<MessageStep> steps = listener.recovered(XidImpl.toBase64String(xid));
            atEnd(transactions.getTransaction(xid), () -> steps.forEach(listener::step), () -> {});
        }
    }

    /** {@return the messages that an open transaction has acknowledged; the queue does not list them for all protocols} */
    Stream<MessageReference> inTransactions(Queue queue) {
        return inTransactions.stream().filter(reference -> reference.getQueue().equals(queue));
    }

    private static void atEnd(Transaction transaction, Runnable atCommit, Runnable atAnyEnd) {
        transaction.addOperation(new TransactionOperationAbstract() {
            @Override
            public void beforeCommit(Transaction ending) {
                atCommit.run();
                atAnyEnd.run();
            }

            @Override
            public void beforeRollback(Transaction ending) {
                atAnyEnd.run();
            }
        });
    }

    /** {@return the port of a client's address, or 0 if the address has no port} */
    static int port(@Nullable String address) {
        String port = address == null ? "" : address.substring(address.lastIndexOf(':') + 1);
        return !port.isEmpty() && port.chars().allMatch(Character::isDigit) ? Integer.parseInt(port) : 0;
    }

    /** The library would only log an exception of a plugin, and the checks would miss a step. */
    private void guarded(Runnable action) {
        try {
            action.run();
        } catch (RuntimeException | LinkageError e) {
            listener.failed(e);
        }
    }

    private record Sending(ServerSession session, Message message) {}
}
