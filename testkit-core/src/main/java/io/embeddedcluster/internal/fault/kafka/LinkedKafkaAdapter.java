package io.embeddedcluster.internal.fault.kafka;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.SystemAdapter;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.engine.real.LinkedBroker;
import io.embeddedcluster.internal.host.live.HostPort;
import io.embeddedcluster.internal.host.live.TranslatedPort.Translator;
import io.embeddedcluster.internal.listener.AdvertisedAddresses;
import io.embeddedcluster.internal.listener.AdvertisedConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** The clients of a real broker, as its link sees them. */
public final class LinkedKafkaAdapter extends SystemAdapter {
    private final LinkedBroker broker;
    private final Supplier<List<ClusterNode>> link;

    /** Makes the adapter of a link. */
    public LinkedKafkaAdapter(LinkedBroker broker, Supplier<List<ClusterNode>> link) {
        super("bootstrap.servers", link, new KafkaTraffic());
        this.broker = broker;
        this.link = link;
    }

    @Override
    public Optional<Translator> translator(String node, Map<String, Integer> ports) {
        return Optional.ofNullable(ports.get(node))
                .map(port -> new AdvertisedConnection(new AdvertisedAddresses(
                        "127.0.0.1", Map.of(HostPort.portOf(link.get().get(0).address()), port), true)));
    }

    @Override
    public List<FaultType> faultTypes() {
        return List.of(ProduceFaultTypes.refusal());
    }

    @Override
    public Optional<String> presence(EdgeRequest request) {
        return Optional.of(request.member())
                .filter(id -> !id.isEmpty() && broker.canExpel())
                .map("member "::concat);
    }

    @Override
    public void expire(EdgeRequest request) {
        broker.expel(request.clientId()::equals);
    }

    @Override
    public void expireClientsBut(Set<String> clientIds) {
        broker.expel(id -> !clientIds.contains(id));
    }

    @Override
    public int population() {
        return broker.memberCount();
    }
}
