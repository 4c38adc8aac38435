package io.embeddedcluster.internal.toxiproxy;

import io.embeddedcluster.fault.Toxic;
import io.embeddedcluster.internal.host.RandomStreams;
import io.embeddedcluster.internal.host.live.Relay;
import io.embeddedcluster.internal.host.live.Relay.RelayToxic;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A proxy from a port of this JVM to any address. */
final class RelayRoute implements Route {

    private final RandomStreams randoms;
    private final Relay relay;

    RelayRoute(RandomStreams randoms, Consumer<Throwable> defects) {
        this.randoms = randoms;
        this.relay = new Relay(defects);
    }

    @Override
    public String resolve(String listen, String upstream) {
        // Reference toxiproxy#the-http-api: a proxy whose `upstream` is not a valid address | accepted | refused
        Relay.requireUpstream(upstream);
        // Reference toxiproxy#the-http-api: `listen` without a host | all interfaces | only loopback. Write
        // `0.0.0.0:port` for all interfaces
        return Relay.resolve(listen);
    }

    @Override
    public String open(String listen, String upstream) {
        return relay.open(listen, upstream);
    }

    /** Opens any free port. As in Toxiproxy, the upstream need not exist before a client connects. */
    String follow(Supplier<Optional<String>> upstream) {
        relay.follow(upstream);
        return relay.open("");
    }

    @Override
    public void shut() {
        relay.shut();
    }

    @Override
    public Applied apply(boolean isUpstream, Toxic toxic, double toxicity) {
        RelayToxic installed = relay.install(isUpstream, toxic, toxicity, randoms);
        return new Applied() {
            @Override
            public void change(Toxic other, double otherToxicity) {
                installed.change(other, otherToxicity);
            }

            @Override
            public boolean isInForce() {
                return true;
            }

            @Override
            public void remove() {
                installed.remove();
            }
        };
    }

    @Override
    public void close() {
        relay.close();
    }
}
