package io.embeddedcluster.internal.toxiproxy;

import io.embeddedcluster.fault.Toxic;
import io.embeddedcluster.internal.host.live.HostPort;
import io.embeddedcluster.internal.host.live.Relay;
import io.embeddedcluster.internal.toxiproxy.Route.Applied;
import java.util.Optional;
import java.util.OptionalInt;

/** A proxy between two addresses of a {@link ProxyNetwork}. It listens on any free port of this machine. */
final class NetworkRoute implements Route {
    private final ProxyNetwork network;
    private final RelayRoute relay;
    private OptionalInt port = OptionalInt.empty();

    NetworkRoute(ProxyNetwork network, RelayRoute relay) {
        this.network = network;
        this.relay = relay;
    }

    @Override
    public String resolve(String listen, String upstream) {
        Relay.requireUpstream(upstream);
        return "[::]:" + HostPort.portOf(listen);
    }

    @Override
    public String open(String listen, String upstream) {
        String resolved = resolve(listen, upstream);
        network.bind(HostPort.portOf(listen), Optional.of(relay.follow(() -> network.find(upstream))));
        port = OptionalInt.of(HostPort.portOf(listen));
        return resolved;
    }

    @Override
    public void shut() {
        port.ifPresent(bound -> network.bind(bound, Optional.empty()));
        port = OptionalInt.empty();
        relay.shut();
    }

    @Override
    public Applied apply(boolean isUpstream, Toxic toxic, double toxicity) {
        return relay.apply(isUpstream, toxic, toxicity);
    }

    @Override
    public void close() {
        shut();
        relay.close();
    }
}
