package io.embeddedcluster.jms.internal.catalog;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.Operation;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.MessageCounts;
import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.catalog.SystemAdapter;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.host.live.TranslatedPort.Translator;
import io.embeddedcluster.internal.queue.Mishap;
import io.embeddedcluster.jms.internal.bridge.QueueCounts;
import io.embeddedcluster.jms.internal.bridge.QueueName;
import io.embeddedcluster.jms.internal.check.MessageLedger;
import io.embeddedcluster.jms.internal.engine.JmsEngine;
import io.embeddedcluster.jms.internal.engine.JmsUrls;
import io.embeddedcluster.jms.internal.wire.AdvertisedPorts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The addresses, the faults and the state of JMS brokers. */
final class JmsAdapter extends SystemAdapter {

    private static final int MOST_FACTS = 3;

    private final JmsEngine engine;
    private final Supplier<List<ClusterNode>> brokers;

    JmsAdapter(JmsEngine engine, Supplier<List<ClusterNode>> brokers) {
        super("jms.nodes", brokers, new JmsTraffic());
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

    @Override
    public Optional<Translator> translator(String node, Map<String, Integer> ports) {
        return engine.plan().replicates()
                ? Optional.of(new AdvertisedPorts(otherPorts(brokers.get(), ports)))
                : Optional.empty();
    }

    @Override
    public List<FaultType> faultTypes() {
        return new BrokerFaultTypes(engine, brokers.get()).all();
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
    public Map<Place, MessageCounts> messageCounts() {
        return engine.messageCounts();
    }

    /** {@return the queues and topics that have had a consumer} */
    private Stream<String> consumed() {
        return engine.history().operations().stream()
                .filter(operation -> operation.function().matches("subscribe|deliver"))
                .map(Operation::subject)
                .distinct();
    }

    @Override
    public List<Predicate<EdgeRequest>> sendersOfUnsafeLosses() {
        Map<String, Boolean> areDurable = queues().entrySet().stream()
                .collect(Collectors.toMap(
                        queue -> queue.getKey().destination(),
                        queue -> queue.getValue().isDurable(),
                        Boolean::logicalAnd));
        return losses().filter(loss -> areDurable.getOrDefault(loss.subject(), false))
                .<Predicate<EdgeRequest>>map(loss -> send ->
                        send.clientId().equals(loss.client()) || send.peer().endsWith(loss.client()))
                .toList();
    }

    private Stream<Finding> losses() {
        return engine.history().isRecording()
                ? engine.history().findings().stream()
                        .filter(finding -> finding.name().equals(Mishap.LOST.finding()))
                : Stream.empty();
    }

    @Override
    public List<String> factsForCauses() {
        Set<String> consumed = consumed().collect(Collectors.toSet());
        Stream<String> ofQueues = queues().entrySet().stream()
                .filter(queue -> consumed.contains(queue.getKey().destination())
                        && queue.getValue().messageCount() > 0
                        && queue.getValue().consumerCount() == 0)
                .map(queue -> MessageLedger.label(queue.getKey()) + " has messages, but no consumer");
        return Stream.of(losses().limit(1).map(Finding::story), renewedSubscriptions(), ofQueues)
                .flatMap(facts -> facts)
                .limit(MOST_FACTS)
                .toList();
    }

    /** JMS demands that a subscription that is not durable loses its messages, so the history has no finding for them. */
    private Stream<String> renewedSubscriptions() {
        return engine.queuesNow().stream()
                .flatMap(all -> consumed()
                        .filter(destination -> all.entrySet().stream()
                                .noneMatch(queue -> queue.getKey().destination().equals(destination)
                                        && (queue.getKey().subscription().isEmpty()
                                                || queue.getValue().isDurable()))))
                .filter(this::hasSendBetweenSubscriptions)
                .map(destination -> "a client subscribed to " + destination
                        + " anew, and no durable subscription has kept the earlier messages for it");
    }

    private boolean hasSendBetweenSubscriptions(String destination) {
        return engine.history().operations().stream()
                .filter(operation -> operation.subject().equals(destination))
                .map(Operation::function)
                .dropWhile(function -> !function.equals("subscribe"))
                .dropWhile(function -> !function.equals("send"))
                .anyMatch("subscribe"::equals);
    }
}
