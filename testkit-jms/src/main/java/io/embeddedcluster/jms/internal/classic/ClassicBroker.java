package io.embeddedcluster.jms.internal.classic;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.jms.internal.bridge.Bodies;
import io.embeddedcluster.jms.internal.bridge.Broker;
import io.embeddedcluster.jms.internal.bridge.BrokerListener;
import io.embeddedcluster.jms.internal.bridge.BrokerSpec;
import io.embeddedcluster.jms.internal.bridge.QueueCounts;
import io.embeddedcluster.jms.internal.bridge.QueueName;
import io.embeddedcluster.jms.internal.bridge.StoredMessage;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.activemq.broker.BrokerPlugin;
import org.apache.activemq.broker.BrokerService;
import org.apache.activemq.broker.TransportConnector;
import org.apache.activemq.broker.region.Destination;
import org.apache.activemq.broker.region.DestinationFilter;
import org.apache.activemq.broker.region.DestinationStatistics;
import org.apache.activemq.broker.region.DurableTopicSubscription;
import org.apache.activemq.broker.region.Queue;
import org.apache.activemq.broker.region.Topic;
import org.apache.activemq.broker.region.policy.ConstantPendingMessageLimitStrategy;
import org.apache.activemq.broker.region.policy.PolicyEntry;
import org.apache.activemq.broker.region.policy.PolicyMap;
import org.apache.activemq.broker.region.policy.SharedDeadLetterStrategy;
import org.apache.activemq.command.ActiveMQDestination;
import org.apache.activemq.command.ActiveMQQueue;
import org.apache.activemq.command.ActiveMQTopic;
import org.apache.activemq.security.SimpleAuthenticationPlugin;
import org.apache.activemq.transport.amqp.AmqpInactivityMonitor;
import org.jspecify.annotations.Nullable;

/** One run of ActiveMQ Classic, with the settings of the {@code activemq.xml} of its release. It speaks OpenWire, AMQP 1.0 and STOMP. */
public final class ClassicBroker implements Broker {

    /** A subscriber that is not durable loses its oldest messages if it is so far behind. */
    private static final int PENDING_MESSAGE_LIMIT = 1_000;

    /**
     * The share of the heap in which ActiveMQ Classic keeps messages. Classic's own default is 70 %. Further messages wait on the
     * disk. The config {@code systemUsage.memoryUsage.limit} sets another size.
     */
    @Limit("JMS")
    private static final int MEMORY_PERCENT = 25;

    private final BrokerService service = new BrokerService();
    private final AtomicBoolean isFrozen = new AtomicBoolean();
    private final BrokerListener listener;
    private final Map<String, String> settings;
    private final Steps steps;

    private @Nullable ClassicPlugin plugin;

    /** Makes a broker that does not run yet. */
    public ClassicBroker(BrokerSpec spec, Path folder, BrokerListener listener) throws Exception {
        this.listener = listener;
        this.steps = new Steps(listener);
        this.settings = spec.settings();
        service.setBrokerName(spec.name());
        service.setUseJmx(false);
        service.setUseShutdownHook(false);
        service.getSystemUsage().getMemoryUsage().setPercentOfJvmHeap(MEMORY_PERCENT);
        service.setDataDirectoryFile(folder.toFile());
        service.setPersistenceAdapter(ClassicStore.in(folder.resolve("kahadb")));
        service.setDestinations(Stream.concat(
                        spec.queues().stream().map(ActiveMQQueue::new),
                        spec.topics().stream().map(ActiveMQTopic::new))
                .toArray(ActiveMQDestination[]::new));
        BrokerPlugin own = next -> plugin = new ClassicPlugin(next, steps, isFrozen);
        service.setPlugins(
                spec.logins().isEmpty() ? new BrokerPlugin[] {own} : new BrokerPlugin[] {own, checking(spec.logins())});
    }

    private static BrokerPlugin checking(Map<String, String> logins) {
        SimpleAuthenticationPlugin check = new SimpleAuthenticationPlugin();
        // The library also looks up the missing user of an anonymous client.
        check.setUserPasswords(new LinkedHashMap<>(logins));
        check.setUserGroups(new LinkedHashMap<>());
        return check;
    }

    private static PolicyEntry policy() {
        ConstantPendingMessageLimitStrategy limit = new ConstantPendingMessageLimitStrategy();
        limit.setLimit(PENDING_MESSAGE_LIMIT);
        PolicyEntry policy = new PolicyEntry();
        policy.setPendingMessageLimitStrategy(limit);
        // The default strategy is one object for all brokers, which a setting must not change.
        policy.setDeadLetterStrategy(new SharedDeadLetterStrategy());
        return policy;
    }

    @Override
    public void start() throws Exception {
        PolicyMap policies = new PolicyMap();
        policies.setDefaultEntry(policy());
        service.setDestinationPolicy(policies);
        ClassicSettings.apply(settings, service, policies.getDefaultEntry());
        service.setDestinationFactory(new WatchedDestinations(service, steps));
        TransportConnector connector = service.addConnector(new ClassicConnector(service));
        service.start();
        service.addShutdownHook(
                () -> listener.failed(new IllegalStateException("ActiveMQ Classic has stopped itself")));
        listener.activated(connector.getServer().getSocketAddress().getPort());
    }

    @Override
    public Map<QueueName, QueueCounts> queues() {
        Map<QueueName, QueueCounts> counts = new LinkedHashMap<>();
        all(Queue.class).forEach(queue -> {
            DestinationStatistics numbers = queue.getDestinationStatistics();
            counts.put(
                    QueueName.ofQueue(queue.getName()),
                    new QueueCounts(
                            numbers.getMessages().getCount(),
                            (int) numbers.getConsumers().getCount(),
                            true));
        });
        subscriptions().forEach((name, consumer) -> {
            long messageCount = (long) consumer.getPendingQueueSize() + consumer.getDispatchedQueueSize();
            counts.put(name, new QueueCounts(messageCount, consumer.isActive() ? 1 : 0, true));
        });
        return counts;
    }

    private <D extends Destination> Stream<D> all(Class<D> kind) {
        return service.getRegionBroker().getDestinationMap().values().stream()
                .filter(destination -> WatchedDestinations.isWatched(destination.getActiveMQDestination()))
                .map(destination ->
                        destination instanceof DestinationFilter filter ? filter.getAdaptor(kind) : destination)
                .filter(kind::isInstance)
                .map(kind::cast);
    }

    private Map<QueueName, DurableTopicSubscription> subscriptions() {
        Map<QueueName, DurableTopicSubscription> found = new LinkedHashMap<>();
        all(Topic.class)
                .forEach(topic -> topic.getDurableTopicSubs()
                        .forEach((key, subscription) -> found.put(
                                ClassicMessages.subscription(topic.getActiveMQDestination(), key), subscription)));
        return found;
    }

    @Override
    public List<StoredMessage> messages(QueueName name) {
        List<StoredMessage> messages = unfinished(name);
        if (messages.stream().anyMatch(message -> message.fields().isEmpty())) {
            throw Bodies.tooMany(name);
        }
        return messages;
    }

    @Override
    public Set<String> ids(QueueName name) {
        return unfinished(name).stream().map(StoredMessage::id).collect(Collectors.toSet());
    }

    private List<StoredMessage> unfinished(QueueName name) {
        return steps.unfinished.of(
                name,
                () -> queues().getOrDefault(name, new QueueCounts(0, 0, true)).messageCount());
    }

    @Override
    public void freeze() {
        isFrozen.set(true);
    }

    @Override
    public void hold(Runnable copy) throws InterruptedException {
        if (plugin == null) {
            copy.run();
        } else {
            plugin.betweenWrites(copy);
        }
    }

    @Override
    public void stop() throws Exception {
        service.stop();
    }

    @Override
    public void releaseSharedThreads() throws ReflectiveOperationException {
        // The timers of the library end with its last connection. Only the threads for AMQP's heartbeats would stay for
        // 90 seconds.
        Field pool = AmqpInactivityMonitor.class.getDeclaredField("ASYNC_TASKS");
        pool.setAccessible(true);
        if (pool.get(null) instanceof ThreadPoolExecutor heartbeats) {
            heartbeats.setKeepAliveTime(1, TimeUnit.MILLISECONDS);
        }
    }
}
