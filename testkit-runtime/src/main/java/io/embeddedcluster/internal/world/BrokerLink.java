package io.embeddedcluster.internal.world;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.catalog.SystemAdapter;
import io.embeddedcluster.internal.catalog.SystemTraffic;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.engine.process.ClientRelay;
import io.embeddedcluster.internal.fault.EngineHandle;
import io.embeddedcluster.internal.fault.FaultInjector;
import io.embeddedcluster.internal.fault.RunningClusters;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.live.Relay;
import io.embeddedcluster.world.RunningCluster;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The protocol of a link that stands for a whole broker in another process. Such a link has the faults of requests and connections.
 *
 * @param nodePrefix as in {@code redis}
 * @param relay empty if all connections pass as bytes
 * @param adapter gets the node of the link
 */
public record BrokerLink(
        String nodePrefix,
        Function<Host, Optional<ClientRelay>> relay,
        Function<Supplier<List<ClusterNode>>, SystemAdapter> adapter) {
    /** {@return a link that knows no protocol} */
    public static BrokerLink ofBytes(String nodePrefix) {
        return new BrokerLink(
                nodePrefix,
                host -> Optional.empty(),
                nodes -> new SystemAdapter(nodePrefix + ".nodes", nodes, new SystemTraffic()));
    }

    private ClientRelay relayOrBytes(Host host, ClientRelay bytes) {
        return relay.apply(host)
                .map(known -> ProtocolChoice.between(known, bytes))
                .orElse(bytes);
    }

    /** Opens a link to an address, and shows it to explorations. Its node gets the first free number. Threading: any thread but an event loop. */
    public RunningCluster open(String server, long seed) {
        synchronized (BrokerLink.class) {
            List<String> taken = RunningClusters.all().stream()
                    .flatMap(member -> member.cluster().nodes().stream())
                    .map(ClusterNode::name)
                    .toList();
            String name = IntStream.rangeClosed(1, taken.size() + 1)
                    .mapToObj(number -> nodePrefix + "-" + number)
                    .filter(free -> !taken.contains(free))
                    .findFirst()
                    .orElseThrow();
            LinkEngine engine =
                    new LinkEngine(name, Relay.resolveUpstream(server), LiveNodes.seedFor(seed), this::relayOrBytes);
            return RunningClusters.add(new EngineHandle(
                    engine, (active, nodes) -> new FaultInjector(engine, active, nodes) {
                        private final SystemAdapter linked =
                                adapter.apply(nodes).behindLink();

                        @Override
                        protected SystemAdapter adapter() {
                            return linked;
                        }
                    }));
        }
    }
}
