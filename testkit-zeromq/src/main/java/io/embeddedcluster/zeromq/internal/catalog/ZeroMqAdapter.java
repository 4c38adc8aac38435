package io.embeddedcluster.zeromq.internal.catalog;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.catalog.ClientCalls;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.SystemAdapter;
import io.embeddedcluster.zeromq.internal.engine.ZeroMqEngine;
import io.embeddedcluster.zeromq.internal.wire.LinkNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** The moments of the sockets at both ends of a link. */
final class ZeroMqAdapter extends SystemAdapter {

    private final ZeroMqEngine engine;
    private final SocketFaultTypes faultTypes;
    private volatile Supplier<Optional<Aftermath>> ofLastFault = Optional::empty;
    private volatile boolean isSilent;

    ZeroMqAdapter(ZeroMqEngine engine, Supplier<List<ClusterNode>> nodes, SocketFaultTypes faultTypes) {
        super("zeromq." + engine.plan().name(), nodes);
        this.engine = engine;
        this.faultTypes = faultTypes;
    }

    @Override
    public Map<String, String> properties(Map<String, Integer> ports) {
        engine.catchUp();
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
    public List<FaultType> faultTypes() {
        return faultTypes.all().stream().map(this::remembered).toList();
    }

    private FaultType remembered(FaultType faultType) {
        return faultType.does(context -> {
            ofLastFault = () -> Aftermath.of(faultType.name(), context.request(), engine.connections());
            isSilent = faultType.name().equals(SocketFaultTypes.SILENCE);
            faultType.action().ifPresent(action -> action.accept(context));
        });
    }

    @Override
    public boolean hasServers() {
        return false;
    }

    @Override
    public ClientCalls clientCalls() {
        return new ClientCalls(List.of(), Set.of(), Set.of("org.zeromq.ZMQ$Socket.recv"));
    }

    @Override
    public List<String> libraryPackages() {
        return List.of("org.zeromq.", "zmq.");
    }

    @Override
    public List<String> factsForCauses() {
        return ofLastFault.get().map(Aftermath::story).stream().toList();
    }
}
