package io.embeddedcluster.jms.internal.classic;

import io.embeddedcluster.jms.internal.bridge.QueueName;
import java.io.IOException;
import java.util.function.Consumer;
import org.apache.activemq.advisory.AdvisorySupport;
import org.apache.activemq.broker.BrokerService;
import org.apache.activemq.broker.ConnectionContext;
import org.apache.activemq.broker.ProducerBrokerExchange;
import org.apache.activemq.broker.region.Destination;
import org.apache.activemq.broker.region.DestinationFactoryImpl;
import org.apache.activemq.broker.region.DestinationStatistics;
import org.apache.activemq.broker.region.DurableTopicSubscription;
import org.apache.activemq.broker.region.MessageReference;
import org.apache.activemq.broker.region.Queue;
import org.apache.activemq.broker.region.Subscription;
import org.apache.activemq.broker.region.Topic;
import org.apache.activemq.broker.region.cursors.StoreQueueCursor;
import org.apache.activemq.command.ActiveMQDestination;
import org.apache.activemq.command.ActiveMQQueue;
import org.apache.activemq.command.ActiveMQTopic;
import org.apache.activemq.command.Message;
import org.apache.activemq.command.MessageAck;
import org.apache.activemq.filter.MessageEvaluationContext;
import org.apache.activemq.filter.NonCachedMessageEvaluationContext;
import org.apache.activemq.util.SubscriptionKey;

/**
 * Makes queues and topics that report their {@link Steps}. A plugin alone could not: it sees neither which messages an acknowledgement
 * covers, nor that a queue has dropped a repeated send. Temporary destinations and subscribers that are not durable report nothing.
 *
 * <p>Threading: any thread of the broker.
 */
final class WatchedDestinations extends DestinationFactoryImpl {

    private final BrokerService service;
    private final Steps steps;

    WatchedDestinations(BrokerService service, Steps steps) throws IOException {
        super(service, service.getTaskRunnerFactory(), service.getPersistenceAdapter());
        this.service = service;
        this.steps = steps;
    }

    static boolean isWatched(ActiveMQDestination name) {
        return !name.isTemporary() && !AdvisorySupport.isAdvisoryTopic(name);
    }

    @Override
    public Destination createDestination(
            ConnectionContext context, ActiveMQDestination name, DestinationStatistics parent) throws Exception {
        if (!isWatched(name)) {
            return super.createDestination(context, name, parent);
        }
        if (name instanceof ActiveMQTopic topicName) {
            Topic topic = new WatchedTopic(topicName, parent);
            configureTopic(topic, name);
            topic.initialize();
            return topic;
        }
        Queue queue = new WatchedQueue((ActiveMQQueue) name, parent);
        configureQueue(queue, name);
        queue.setMessages(new Arrivals(queue));
        queue.initialize();
        return queue;
    }

    private final class WatchedQueue extends Queue {

        WatchedQueue(ActiveMQQueue name, DestinationStatistics parent) throws Exception {
            super(service, name, persistenceAdapter.createQueueMessageStore(name), parent, taskRunnerFactory);
        }

        @Override
        public void send(ProducerBrokerExchange exchange, Message message) throws Exception {
            steps.announced(QueueName.ofQueue(getName()), exchange.getConnectionContext(), message);
            super.send(exchange, message);
        }

        @Override
        public void acknowledge(
                ConnectionContext context, Subscription consumer, MessageAck ack, MessageReference message)
                throws IOException {
            steps.finished(QueueName.ofQueue(getName()), context, ack, message);
            super.acknowledge(context, consumer, ack, message);
        }

        @Override
        public void dispose(ConnectionContext context) throws IOException {
            steps.deleted(QueueName.ofQueue(getName()));
            super.dispose(context);
        }
    }

    /** The queue adds a message here at its commit, and under the lock that its consumers need. */
    private final class Arrivals extends StoreQueueCursor {

        private final Queue queue;

        Arrivals(Queue queue) throws Exception {
            super(service.getBroker(), queue);
            this.queue = queue;
        }

        @Override
        public synchronized boolean tryAddMessageLast(MessageReference message, long waitMillis) throws Exception {
            boolean isAdded = super.tryAddMessageLast(message, waitMillis);
            if (isAdded) {
                steps.sent(
                        QueueName.ofQueue(queue.getName()), message.getMessage(), isDeadLetter(message.getMessage()));
            }
            return isAdded;
        }

        private boolean isDeadLetter(Message message) {
            return queue.getActiveMQDestination().isDLQ() && message.getOriginalDestination() != null;
        }
    }

    private final class WatchedTopic extends Topic {

        WatchedTopic(ActiveMQTopic name, DestinationStatistics parent) throws Exception {
            super(service, name, persistenceAdapter.createTopicMessageStore(name), parent, taskRunnerFactory);
        }

        @Override
        public void send(ProducerBrokerExchange exchange, Message message) throws Exception {
            if (message.isInTransaction()) {
                forReceivers(message, name -> steps.announced(name, exchange.getConnectionContext(), message));
            }
            super.send(exchange, message);
        }

        @Override
        protected void dispatch(ConnectionContext context, Message message) throws Exception {
            forReceivers(message, name -> steps.sent(name, message, false));
            super.dispatch(context, message);
        }

        private void forReceivers(Message message, Consumer<QueueName> action) throws IOException {
            MessageEvaluationContext selection = new NonCachedMessageEvaluationContext();
            selection.setDestination(destination);
            selection.setMessageReference(message);
            for (DurableTopicSubscription subscription : getDurableTopicSubs().values()) {
                if (subscription.matches(message, selection)) {
                    action.accept(nameOf(subscription.getSubscriptionKey()));
                }
            }
        }

        @Override
        public void acknowledge(
                ConnectionContext context, Subscription consumer, MessageAck ack, MessageReference message)
                throws IOException {
            if (consumer instanceof DurableTopicSubscription durable && !ack.isUnmatchedAck()) {
                steps.finished(nameOf(durable.getSubscriptionKey()), context, ack, message);
            }
            super.acknowledge(context, consumer, ack, message);
        }

        @Override
        public void deleteSubscription(ConnectionContext context, SubscriptionKey key) throws Exception {
            if (getDurableTopicSubs().containsKey(key)) {
                steps.deleted(nameOf(key));
            }
            super.deleteSubscription(context, key);
        }

        @Override
        public void dispose(ConnectionContext context) throws IOException {
            getDurableTopicSubs().keySet().forEach(key -> steps.deleted(nameOf(key)));
            super.dispose(context);
        }

        private QueueName nameOf(SubscriptionKey key) {
            return ClassicMessages.subscription(destination, key);
        }
    }
}
