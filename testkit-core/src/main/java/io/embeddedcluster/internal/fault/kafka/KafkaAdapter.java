package io.embeddedcluster.internal.fault.kafka;

import io.embeddedcluster.EngineCapability;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.catalog.FaultContext;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.MessageCounts;
import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.catalog.SystemAdapter;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.engine.kafka.GroupState;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.history.IncompleteHistoryException;
import io.embeddedcluster.internal.host.live.TranslatedPort.Translator;
import io.embeddedcluster.internal.listener.AdvertisedAddresses;
import io.embeddedcluster.internal.listener.AdvertisedConnection;
import io.embeddedcluster.internal.listener.EnsembleAddresses;
import io.embeddedcluster.world.RunningCluster;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The faults of brokers and quorum nodes, and the memberships and sessions of their clients. */
final class KafkaAdapter extends SystemAdapter {

    static final String TRANSACTION = "transactional id";

    private final KafkaNodes nodes;
    private final KafkaEngine engine;
    private final KafkaFaults faults;

    KafkaAdapter(KafkaNodes nodes, KafkaEngine engine, KafkaFaults faults) {
        super("bootstrap.servers", nodes::brokers, new KafkaTraffic());
        this.nodes = nodes;
        this.engine = engine;
        this.faults = faults;
    }

    private boolean can(EngineCapability capability) {
        return engine.capabilities().contains(capability);
    }

    @Override
    public Map<String, String> properties(Map<String, Integer> ports) {
        Map<String, String> properties = new LinkedHashMap<>();
        if (!nodes.brokers().isEmpty()) {
            if (hasTls() && !engine.hasHistory()) {
                throw new UnsupportedOperationException(
                        "security: " + engine.listeners().get(0).protocol()
                                + " on real brokers (expected: no TLS, or the engine embedded, because the testkit changes the addresses that the brokers give to an instance)");
            }
            properties.putAll(engine.clientSettings());
            properties.putAll(super.properties(ports));
            engine.registry()
                    .filter(registry -> ports.containsKey(registry.node().name()))
                    .ifPresent(registry -> properties.putAll(registry.clientSettings(
                            addresses(nodes.registry().stream().toList(), ports))));
        }
        if (can(EngineCapability.ZOOKEEPER) && !nodes.quorum().isEmpty()) {
            properties.put("quorum.connect", addresses(nodes.quorum(), ports));
        }
        return properties;
    }

    @Override
    public String keyPrefix() {
        return engine.clusterName().isEmpty() ? "" : engine.clusterName() + ".";
    }

    @Override
    public boolean hasTls() {
        return !nodes.brokers().isEmpty()
                && engine.listeners().get(0).protocol().endsWith("SSL");
    }

    @Override
    public Map<String, String> directProperties(RunningCluster cluster) {
        Map<String, String> properties = new LinkedHashMap<>();
        if (!nodes.brokers().isEmpty()) {
            properties.put(
                    "bootstrap.servers",
                    nodes.brokers().stream().map(ClusterNode::address).collect(Collectors.joining(",")));
            properties.putAll(engine.registrySettings());
        }
        if (can(EngineCapability.ZOOKEEPER) && !nodes.quorum().isEmpty()) {
            properties.put(
                    "quorum.connect",
                    nodes.quorum().stream().map(ClusterNode::address).collect(Collectors.joining(",")));
        }
        return properties;
    }

    @Override
    public Optional<Translator> translator(String node, Map<String, Integer> ports) {
        if (nodes.registry().filter(registry -> registry.name().equals(node)).isPresent()) {
            return Optional.empty();
        }
        if (nodes.quorum().stream().anyMatch(server -> server.name().equals(node))) {
            return Optional.of(new EnsembleAddresses(otherPorts(nodes.quorum(), ports)));
        }
        Map<Integer, Integer> byId = nodes.brokers().stream()
                .filter(broker -> ports.containsKey(broker.name()))
                .collect(Collectors.toMap(ClusterNode::id, broker -> Objects.requireNonNull(ports.get(broker.name()))));
        return Optional.of(new AdvertisedConnection(new AdvertisedAddresses("127.0.0.1", byId)));
    }

    @Override
    public List<FaultType> faultTypes() {
        List<FaultType> faultTypes = new ArrayList<>();
        if (!nodes.brokers().isEmpty()) {
            faultTypes.addAll(new ProduceFaultTypes(nodes, engine, faults).all());
        }
        if (!nodes.brokers().isEmpty() && can(EngineCapability.COORDINATOR_FAULTS)) {
            faultTypes.addAll(faults.ofCoordinators().all());
        }
        if (!nodes.brokers().isEmpty() && engine.hasHistory()) {
            faultTypes.addAll(new RecordFaultTypes(engine).all());
        }
        if (!nodes.brokers().isEmpty() && can(EngineCapability.STALE_METADATA)) {
            faultTypes.addAll(new MetadataFaultTypes(nodes, faults).all());
        }
        if (can(EngineCapability.SESSION_FAULTS)) {
            faultTypes.addAll(
                    new SessionFaultTypes(engine.ensemble(), !nodes.brokers().isEmpty()).all());
        }
        if (engine.canHaveRegistry()) {
            faultTypes.addAll(new RegistryFaultTypes(engine, faults.clients()).all());
        }
        return faultTypes;
    }

    @Override
    public Optional<String> presence(EdgeRequest request) {
        return request.named(TRANSACTION).stream()
                .findFirst()
                .map(id -> "transaction " + id)
                .or(() -> Optional.of(request.member())
                        .filter(id -> !id.isEmpty())
                        .map(id -> "member " + id))
                .or(() -> Optional.of(request.session()).filter(id -> id != 0).map(id -> "session " + id));
    }

    @Override
    public void expire(EdgeRequest request) {
        if (can(EngineCapability.COORDINATOR_FAULTS)) {
            request.named(TRANSACTION).forEach(engine.coordinatorFaults()::timeOut);
            if (request.api().startsWith("SHARE_")) {
                request.named(KafkaTraffic.GROUP)
                        .forEach(group -> engine.coordinatorFaults().endShareSessions(group, request.member()));
            }
            request.named(KafkaTraffic.GROUP)
                    .forEach(group -> engine.coordinatorFaults().expel(group, request.member()::equals));
        }
        if (request.session() != 0 && can(EngineCapability.SESSION_FAULTS)) {
            SessionFaultTypes.expire(engine.ensemble(), request.session());
        }
    }

    @Override
    public void expireClientsBut(Set<String> clientIds) {
        if (can(EngineCapability.COORDINATOR_FAULTS) && !nodes.brokers().isEmpty()) {
            faults.ofCoordinators().openTransactions().forEach(engine.coordinatorFaults()::timeOut);
            groups().forEach(group -> group.members().stream()
                    .filter(member -> !clientIds.contains(member.clientId()))
                    .forEach(member -> engine.coordinatorFaults().expel(group.groupId(), member.memberId()::equals)));
        }
    }

    @Override
    public Optional<Consumer<FaultContext>> waitForNewcomer() {
        return Optional.of(Heartbeats.membersOf(groups()))
                .filter(members -> !members.isEmpty())
                .map(new Heartbeats(engine)::waitForNewcomer);
    }

    private List<GroupState> groups() {
        return can(EngineCapability.GROUPS) && !nodes.brokers().isEmpty()
                ? engine.groups().groups()
                : List.of();
    }

    @Override
    public int population() {
        return groups().stream().mapToInt(group -> group.members().size()).sum()
                + (can(EngineCapability.SESSIONS) ? engine.ensemble().sessions().size() : 0);
    }

    @Override
    public boolean isCalm() {
        return groups().stream().allMatch(group -> group.members().isEmpty() || group.isStable());
    }

    @Override
    public Map<Place, MessageCounts> messageCounts() {
        return engine.messageCounts();
    }

    @Override
    public Optional<Map<Place, List<String>>> values() {
        return engine.values();
    }

    @Override
    public List<String> factsForCauses() {
        Stream<String> ofGroups = groups().stream()
                .filter(group -> group.members().isEmpty() && group.epoch() > 0)
                .limit(1)
                .map(group -> "group " + group.groupId()
                        + (group.committed().isEmpty() ? " has committed no offset, and" : "")
                        + " has no member any more");
        return Stream.concat(ofGroups, endedSessions().stream()).toList();
    }

    private List<String> endedSessions() {
        if (!can(EngineCapability.SESSIONS)
                || !engine.hasHistory()
                || !engine.history().isRecording()) {
            return List.of();
        }
        try {
            return EndedSessions.facts(
                    engine.history().operations(), engine.ensemble().sessions());
        } catch (IncompleteHistoryException tooLong) {
            return List.of();
        }
    }
}
