package io.embeddedcluster.rocketmq.internal.catalog;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.Operation;
import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.MessageCounts;
import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.catalog.SystemAdapter;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.live.TranslatedPort.Translator;
import io.embeddedcluster.rocketmq.internal.check.MessageLedger;
import io.embeddedcluster.rocketmq.internal.engine.RocketMqEngine;
import io.embeddedcluster.rocketmq.internal.node.NameServerNode;
import io.embeddedcluster.rocketmq.internal.store.SystemTopics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The addresses, the faults and the state of a RocketMQ cluster. */
final class RocketMqAdapter extends SystemAdapter {

    private static final int MOST_FACTS = 3;

    private final RocketMqEngine engine;
    private final NodeFaults faults;
    private final ConsumerGroups groups;

    RocketMqAdapter(RocketMqEngine engine, NodeFaults faults) {
        super(NodeFaults.NAME_SERVER_KEY, faults::nameServers, new RocketMqTraffic());
        this.engine = engine;
        this.faults = faults;
        this.groups = new ConsumerGroups(engine);
    }

    @Override
    public Map<String, String> properties(Map<String, Integer> ports) {
        return Map.of(
                NodeFaults.NAME_SERVER_KEY,
                addresses(faults.nameServers(), ports).replace(',', ';'));
    }

    @Override
    public Optional<Translator> translator(String node, Map<String, Integer> ports) {
        return engine.plan().layout().nameServers().contains(new NodeName(node))
                ? Optional.of(new RouteTranslator(otherPorts(faults.brokers(), ports)))
                : Optional.empty();
    }

    @Override
    public List<FaultType> faultTypes() {
        return new BrokerFaultTypes(engine, faults, faults.brokers()).all();
    }

    @Override
    public Optional<String> presence(EdgeRequest request) {
        return Optional.of(request.member()).filter(id -> !id.isEmpty());
    }

    @Override
    public void expire(EdgeRequest request) {
        groups.expel(request.member());
    }

    @Override
    public int population() {
        return groups.members().values().stream().mapToInt(Set::size).sum();
    }

    @Override
    public boolean isCalm() {
        return groups.members().isEmpty() || !groups.lag();
    }

    @Override
    public boolean hasLaggingClient() {
        return groups.lag()
                || engine.askNameServers(this::hasClientWithOldRoute).contains(true);
    }

    private boolean hasClientWithOldRoute(NameServerNode nameServer) {
        return nameServer.peers().stream()
                .flatMap(peer -> engine.clients().routeOf(peer).stream())
                .anyMatch(route -> faults.brokers().stream()
                        .anyMatch(broker -> nameServer.mastersOf(route.topic()).contains(new NodeName(broker.name()))
                                && !route.masters().contains(broker.address())));
    }

    @Override
    public Map<Place, MessageCounts> messageCounts() {
        return groups.messageCounts();
    }

    @Override
    public List<Predicate<EdgeRequest>> sendersOfUnsafeLosses() {
        return findings(MessageLedger.LOST)
                .<Predicate<EdgeRequest>>map(loss -> send -> send.peer().endsWith(" " + loss.client()))
                .toList();
    }

    private Stream<Finding> findings(String name) {
        return engine.history().isRecording()
                ? engine.history().findings().stream()
                        .filter(finding -> finding.name().equals(name))
                : Stream.empty();
    }

    // Reference rocketmq#shorter-timers: With our short timers, a message can use up its retries during a [fault that
    // lasts minutes](faults-by-name.md#long-faults). This would not happen in production. So if your test then fails,
    // an exploration does not count this run as a bug or as a pass.
    @Override
    public long givenUpCount() {
        return findings(MessageLedger.ABANDONED).count()
                + messageCounts().entrySet().stream()
                        .filter(topic -> topic.getKey().name().contains(SystemTopics.DEAD_LETTER_PREFIX))
                        .mapToLong(topic -> topic.getValue().storedCount())
                        .sum();
    }

    @Override
    public Map<String, String> scatteredKeys() {
        return KeyPlace.scattered(engine.askMasters(KeyPlace::ofMessages).orElse(List.of()).stream()
                .flatMap(List::stream)
                .toList());
    }

    @Override
    public List<String> factsForCauses() {
        Stream<String> ofMessages = Stream.of(MessageLedger.LOST, MessageLedger.ABANDONED, MessageLedger.SKIPPED)
                .flatMap(name -> findings(name).limit(1))
                .map(Finding::story);
        Stream<String> ofRequests = engine.history().operations().stream()
                .flatMap(operation -> fact(operation).stream())
                .distinct();
        return Stream.concat(ofMessages, ofRequests).limit(MOST_FACTS).toList();
    }

    private static Optional<String> fact(Operation operation) {
        if (operation.function().equals("end-transaction")
                && operation.detail().contains(" commitOrRollback=12 fromTransactionCheck=true")) {
            return Optional.of("a producer has answered the broker's check of a transaction with a rollback");
        }
        return operation.function().equals("send") && operation.outcome() == Outcome.FAIL
                ? Optional.of(operation.node() + " has refused a message for " + operation.subject())
                : Optional.empty();
    }
}
