package io.embeddedcluster.jms.internal.hazard;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.Operation;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.hazard.Hazard;
import io.embeddedcluster.internal.hazard.Production;
import io.embeddedcluster.internal.hazard.RequestRole;
import io.embeddedcluster.jms.internal.bridge.QueueCounts;
import io.embeddedcluster.jms.internal.bridge.QueueName;
import io.embeddedcluster.jms.internal.check.MessageLedger;
import io.embeddedcluster.jms.internal.engine.JmsEngine;
import io.embeddedcluster.jms.internal.engine.JmsUrls;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The moments of the clients of a JMS broker, and what the broker knows about these clients. */
final class JmsProduction extends Production {

    /** The default of Spring's listener containers. The clients of the brokers wait less. */
    private static final Duration RECONNECT_PAUSE = Duration.ofSeconds(5);

    private static final int MOST_FACTS = 3;

    private final JmsEngine engine;
    private final Supplier<List<ClusterNode>> brokers;

    JmsProduction(JmsEngine engine, Supplier<List<ClusterNode>> brokers) {
        super("jms.nodes", brokers);
        this.engine = engine;
        this.brokers = brokers;
    }

    @Override
    public Map<String, String> properties(Map<String, Integer> ports) {
        List<String> addresses = List.of(addresses(brokers.get(), ports).split(","));
        Map<String, String> properties = new LinkedHashMap<>(super.properties(ports));
        properties.put("jms.url", engine.plan().isArtemis() ? JmsUrls.core(addresses) : JmsUrls.openWire(addresses));
        properties.put("jms.openwire.url", JmsUrls.openWire(addresses));
        properties.put("jms.amqp.url", JmsUrls.amqp(addresses));
        return properties;
    }

    /** A commit shows no progress, because a transacted listener container also commits after each wait in vain. */
    @Override
    public RequestRole role(String api) {
        return switch (api) {
            case "SEND" -> RequestRole.SENDS;
            case "SUBSCRIBE" -> RequestRole.SUBSCRIBES;
            case EdgeRequest.MESSAGE -> RequestRole.DELIVERS;
            case "ACKNOWLEDGE", "PREPARE", "COMMIT", "ROLLBACK" -> RequestRole.CONFIRMS;
            default -> RequestRole.NONE;
        };
    }

    /** A consumer gets many messages at once, so only its acknowledgements show that it still works. */
    @Override
    public boolean showsProgress(String api) {
        return api.equals("ACKNOWLEDGE") || super.showsProgress(api);
    }

    @Override
    public List<String> readingMethods() {
        return List.of(
                "org.apache.activemq.ActiveMQSession.createConsumer",
                "org.apache.activemq.ActiveMQContext.createConsumer",
                "org.apache.activemq.artemis.jms.client.ActiveMQSession.createConsumer",
                "org.apache.activemq.artemis.jms.client.ActiveMQJMSContext.createConsumer",
                "org.apache.qpid.jms.JmsSession.createConsumer",
                "org.apache.qpid.jms.JmsContext.createConsumer",
                "org.springframework.jms.core.JmsTemplate.receive");
    }

    @Override
    public Duration reconnectPause() {
        return RECONNECT_PAUSE;
    }

    @Override
    public List<Hazard> hazards() {
        return new BrokerHazards(engine, brokers.get()).all();
    }

    @Override
    public Optional<String> presence(EdgeRequest request) {
        return Optional.of(request.peer());
    }

    @Override
    public void expire(EdgeRequest request) {
        engine.disconnect(request.peer());
    }

    /** The consumers must come back after a fault. */
    @Override
    public int population() {
        return consumerCount(queues());
    }

    private Map<QueueName, QueueCounts> queues() {
        return engine.queuesNow().orElse(Map.of());
    }

    private static int consumerCount(Map<QueueName, QueueCounts> queues) {
        return queues.values().stream().mapToInt(QueueCounts::consumerCount).sum();
    }

    @Override
    public Optional<Boolean> isDrained() {
        Optional<Map<QueueName, QueueCounts>> empty = engine.queuesNow()
                .filter(queues -> queues.values().stream().allMatch(queue -> queue.messageCount() == 0));
        return empty.filter(queues -> consumerCount(queues) == 0).isPresent()
                ? Optional.empty()
                : Optional.of(empty.isPresent());
    }

    /** A subscription that is not durable loses its messages whatever their producers ask for. */
    @Override
    public boolean hasLostUnsafeMessage(Collection<EdgeRequest> excused) {
        Map<String, Boolean> areDurable = queues().entrySet().stream()
                .collect(Collectors.toMap(
                        queue -> queue.getKey().destination(),
                        queue -> queue.getValue().isDurable(),
                        Boolean::logicalAnd));
        return losses().filter(loss -> areDurable.getOrDefault(loss.subject(), false))
                .anyMatch(loss -> excused.stream()
                        .noneMatch(send -> send.clientId().equals(loss.client())
                                || send.peer().endsWith(loss.client())));
    }

    private Stream<Finding> losses() {
        return engine.history().isRecording()
                ? engine.history().findings().stream()
                        .filter(finding -> finding.name().equals("lost-message"))
                : Stream.empty();
    }

    @Override
    public List<String> factsOfUndoneWork() {
        Set<String> consumed = engine.history().operations().stream()
                .filter(operation -> operation.function().matches("subscribe|deliver"))
                .map(Operation::subject)
                .collect(Collectors.toSet());
        return Stream.concat(
                        losses().limit(1).map(Finding::story),
                        queues().entrySet().stream()
                                .filter(queue ->
                                        consumed.contains(queue.getKey().destination()))
                                .flatMap(queue -> fact(queue.getKey(), queue.getValue()).stream()))
                .limit(MOST_FACTS)
                .toList();
    }

    private static Optional<String> fact(QueueName queue, QueueCounts counts) {
        if (!queue.subscription().isEmpty() && !counts.isDurable()) {
            return Optional.of("a subscription of topic " + queue.destination()
                    + " is not durable, so its messages end with its connection");
        }
        return Optional.of("queue " + MessageLedger.label(queue) + " has " + counts.messageCount()
                        + " messages and no consumer")
                .filter(fact -> counts.messageCount() > 0 && counts.consumerCount() == 0);
    }
}
