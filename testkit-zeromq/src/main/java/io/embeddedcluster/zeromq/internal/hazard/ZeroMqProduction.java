package io.embeddedcluster.zeromq.internal.hazard;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.hazard.Hazard;
import io.embeddedcluster.internal.hazard.Production;
import io.embeddedcluster.internal.hazard.RequestRole;
import io.embeddedcluster.zeromq.internal.engine.ZeroMqEngine;
import io.embeddedcluster.zeromq.internal.wire.LinkNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The moments of the sockets at both ends of a link. */
final class ZeroMqProduction extends Production {

    private final ZeroMqEngine engine;
    private final SocketHazards hazards;
    private volatile Supplier<Optional<Aftermath>> ofLastHazard = Optional::empty;
    private volatile boolean isSilent;

    ZeroMqProduction(ZeroMqEngine engine, Supplier<List<ClusterNode>> nodes, SocketHazards hazards) {
        super("zeromq." + engine.plan().name(), nodes);
        this.engine = engine;
        this.hazards = hazards;
    }

    @Override
    public Map<String, String> properties(Map<String, Integer> ports) {
        String key = "zeromq." + engine.plan().name();
        return Map.of(key, "tcp://" + super.properties(ports).get(key), key + ".bind", engine.boundEndpoint());
    }

    /** A handshake is a moment, but no progress. After a silence, messages still pass the link, but reach no socket until a socket connects again. */
    @Override
    public RequestRole role(String api) {
        if (api.equals(LinkNode.HANDSHAKE)) {
            isSilent = false;
            return RequestRole.CONFIRMS;
        }
        return isSilent ? RequestRole.NONE : api.equals(LinkNode.SEND) ? RequestRole.SENDS : RequestRole.DELIVERS;
    }

    @Override
    public List<Hazard> hazards() {
        return hazards.all().stream().map(this::remembered).toList();
    }

    private Hazard remembered(Hazard hazard) {
        return hazard.does(scene -> {
            ofLastHazard = () -> Aftermath.of(hazard.name(), scene.request(), engine.connections());
            isSilent = hazard.name().equals(SocketHazards.SILENCE);
            hazard.action().ifPresent(action -> action.accept(scene));
        });
    }

    @Override
    public boolean hasServers() {
        return false;
    }

    @Override
    public List<String> clientPackages() {
        return List.of("org.zeromq.", "zmq.");
    }

    @Override
    public List<String> factsOfUndoneWork() {
        return ofLastHazard.get().map(Aftermath::story).stream().toList();
    }
}
