package io.embeddedcluster.jms.internal.classic;

import io.embeddedcluster.jms.internal.bridge.QueueName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.apache.activemq.broker.BrokerFilter;
import org.apache.activemq.broker.ConnectionContext;
import org.apache.activemq.broker.ProducerBrokerExchange;
import org.apache.activemq.broker.region.Subscription;
import org.apache.activemq.command.ActiveMQDestination;
import org.apache.activemq.command.ConnectionInfo;
import org.apache.activemq.command.ConsumerId;
import org.apache.activemq.command.ConsumerInfo;
import org.apache.activemq.command.Message;
import org.apache.activemq.command.MessageDispatch;
import org.apache.activemq.command.TransactionId;
import org.apache.activemq.util.SubscriptionKey;

/** Follows connections and deliveries, and holds the broker still for an image. Threading: any thread of the broker. */
final class ClassicPlugin extends BrokerFilter {

    /** A send that waits for free memory has stored nothing, and may wait for ever. */
    private static final long WRITE_LIMIT_MILLIS = 1_000;

    private final Steps steps;
    private final Map<ConsumerId, Receiver> receivers = new ConcurrentHashMap<>();
    private final ReadWriteLock writes = new ReentrantReadWriteLock();
    private final Set<TransactionId> recovered = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isFrozen;

    ClassicPlugin(org.apache.activemq.broker.Broker next, Steps steps, AtomicBoolean isFrozen) {
        super(next);
        this.steps = steps;
        this.isFrozen = isFrozen;
    }

    @Override
    public void start() throws Exception {
        ClassicStore.read(getBrokerService().getPersistenceAdapter(), steps.unfinished::add);
        super.start();
        recovered.addAll(List.of(getPreparedTransactions(getBrokerService().getAdminConnectionContext())));
    }

    @Override
    public void addConnection(ConnectionContext context, ConnectionInfo info) throws Exception {
        super.addConnection(context, info);
        steps.connected(info.getConnectionId().getValue(), Steps.port(context));
    }

    @Override
    public void removeConnection(ConnectionContext context, ConnectionInfo info, Throwable error) throws Exception {
        steps.disconnected(info.getConnectionId().getValue(), Steps.port(context));
        super.removeConnection(context, info, error);
    }

    @Override
    public Subscription addConsumer(ConnectionContext context, ConsumerInfo info) throws Exception {
        receivers.put(info.getConsumerId(), new Receiver(info, context.getClientId(), Steps.port(context)));
        return super.addConsumer(context, info);
    }

    @Override
    public void removeConsumer(ConnectionContext context, ConsumerInfo info) throws Exception {
        super.removeConsumer(context, info);
        // A client that has connected again keeps the ids of its consumers.
        receivers.computeIfPresent(
                info.getConsumerId(), (id, known) -> known.port() == Steps.port(context) ? null : known);
    }

    @Override
    public void preProcessDispatch(MessageDispatch dispatch) {
        if (isFrozen.get()) {
            // Otherwise the messages of a connection that has closed could go to a consumer without acknowledgements.
            throw new IllegalStateException("the broker is killed");
        }
        Receiver receiver = receivers.get(dispatch.getConsumerId());
        if (receiver != null && dispatch.getMessage() != null) {
            receiver.queueOf(dispatch.getDestination())
                    .ifPresent(queue -> steps.delivered(queue, dispatch, receiver.port()));
        }
        super.preProcessDispatch(dispatch);
    }

    @Override
    public void send(ProducerBrokerExchange exchange, Message message) throws Exception {
        writes.readLock().lock();
        try {
            super.send(exchange, message);
        } finally {
            writes.readLock().unlock();
        }
    }

    @Override
    public int prepareTransaction(ConnectionContext context, TransactionId id) throws Exception {
        steps.prepared(id);
        return super.prepareTransaction(context, id);
    }

    @Override
    public void rollbackTransaction(ConnectionContext context, TransactionId id) throws Exception {
        recovered.remove(id);
        super.rollbackTransaction(context, id);
    }

    @Override
    public void commitTransaction(ConnectionContext context, TransactionId id, boolean isOnePhase) throws Exception {
        writes.readLock().lock();
        try {
            if (recovered.remove(id)) {
                steps.committedRecovered(id);
            }
            super.commitTransaction(context, id, isOnePhase);
        } finally {
            writes.readLock().unlock();
        }
    }

    /** Runs the copy between sends. A message is stored before it is reported, and an image must have no message without a report. */
    void betweenWrites(Runnable copy) throws InterruptedException {
        if (writes.writeLock().tryLock(WRITE_LIMIT_MILLIS, TimeUnit.MILLISECONDS)) {
            try {
                copy.run();
            } finally {
                writes.writeLock().unlock();
            }
        } else {
            copy.run();
        }
    }

    private record Receiver(ConsumerInfo info, String clientId, int port) {

        Optional<QueueName> queueOf(ActiveMQDestination source) {
            if (info.isBrowser() || !WatchedDestinations.isWatched(source) || (source.isTopic() && !info.isDurable())) {
                return Optional.empty();
            }
            return Optional.of(
                    source.isQueue()
                            ? QueueName.ofQueue(source.getPhysicalName())
                            : ClassicMessages.subscription(
                                    source, new SubscriptionKey(clientId, info.getSubscriptionName())));
        }
    }
}
