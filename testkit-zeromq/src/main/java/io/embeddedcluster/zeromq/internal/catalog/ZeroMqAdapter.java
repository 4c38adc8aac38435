package io.embeddedcluster.zeromq.internal.catalog;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.SystemAdapter;
import io.embeddedcluster.zeromq.internal.engine.ZeroMqEngine;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The addresses and the faults of the sockets at both ends of a link. */
final class ZeroMqAdapter extends SystemAdapter {

    private final ZeroMqEngine engine;
    private final ZeroMqTraffic traffic;
    private final SocketFaultTypes faultTypes;
    private volatile Supplier<Optional<Aftermath>> ofLastFault = Optional::empty;

    ZeroMqAdapter(
            ZeroMqEngine engine,
            Supplier<List<ClusterNode>> nodes,
            SocketFaultTypes faultTypes,
            ZeroMqTraffic traffic) {
        super("zeromq." + engine.plan().name(), nodes, traffic);
        this.traffic = traffic;
        this.engine = engine;
        this.faultTypes = faultTypes;
    }

    @Override
    public Map<String, String> properties(Map<String, Integer> ports) {
        engine.catchUp();
        String key = "zeromq." + engine.plan().name();
        return Map.of(key, "tcp://" + super.properties(ports).get(key), key + ".bind", engine.boundEndpoint());
    }

    @Override
    public List<FaultType> faultTypes() {
        return faultTypes.all().stream().map(this::remembered).toList();
    }

    private FaultType remembered(FaultType faultType) {
        return faultType.does(context -> {
            ofLastFault = () -> Aftermath.of(faultType.name(), context.request(), engine.connections());
            traffic.setSilent(faultType.name().equals(SocketFaultTypes.SILENCE));
            faultType.action().ifPresent(action -> action.accept(context));
        });
    }

    // Reference zeromq#faults-by-name: The proxy has only the named faults of this page. The testkit can also [kill or
    // pause a running copy of your application](faults-by-name.md#faults-of-instances).
    // Reference zeromq#faults-by-name: ZeroMQ has no broker and no acknowledgements, so your own code at both ends must
    // cope with a lost connection. The testkit therefore treats both sockets as your application, and reports a bug if
    // a lost connection fails the test. For example, a test that sends its input through a plain PUSH or PUB socket
    // fails at the first lost connection. Production would lose these messages too.
    // Reference zeromq#faults-by-name: If the test method itself calls a JeroMQ socket, a fault can hit this call and
    // fail the test. An exploration counts such a run [neither as a bug nor as a
    // pass](../explore-results.md#not-judged).
    @Override
    public boolean hasServers() {
        return false;
    }

    @Override
    public List<String> factsForCauses() {
        return ofLastFault.get().map(Aftermath::story).stream().toList();
    }
}
