package io.embeddedcluster.internal.toxiproxy;

import io.embeddedcluster.fault.ClusterFaults;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.FaultTarget;
import io.embeddedcluster.internal.engine.Defects;
import io.embeddedcluster.internal.host.RandomStreams;
import io.embeddedcluster.internal.host.live.HttpEndpoint;
import io.embeddedcluster.world.RunningCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;

/** A Toxiproxy server in this JVM. Threading: any thread. */
public final class ToxiproxyServer implements AutoCloseable {

    /** The host of the HTTP interface. */
    public static final String HOST = "127.0.0.1";

    private final List<Throwable> defects = new CopyOnWriteArrayList<>();
    private final Defects reports = new Defects(() -> defects);
    private final ToxiproxyApi api;
    private final HttpEndpoint endpoint;

    // Reference toxiproxy#toxics: the random choices of toxics | differ in each test run | repeat if the test uses the
    // same random seed
    /** Starts a server without proxies. */
    public ToxiproxyServer(long seed) {
        this(new RandomStreams(seed), route -> route);
    }

    /** Starts a server whose proxies have the addresses of another network. */
    public ToxiproxyServer(long seed, ProxyNetwork network) {
        this(new RandomStreams(seed), route -> new NetworkRoute(network, route));
    }

    private ToxiproxyServer(RandomStreams randoms, Function<RelayRoute, Route> placing) {
        this.api = new ToxiproxyApi(() -> placing.apply(new RelayRoute(randoms, defects::add)));
        this.endpoint = HttpEndpoint.open(api, defects::add);
    }

    /**
     * Adds a proxy for each link that a cluster has now.
     *
     * @return removes these proxies
     */
    public Runnable add(RunningCluster cluster) {
        ClusterFaults faults = cluster.faults();
        List<String> names = new ArrayList<>();
        for (ClusterNode to : cluster.nodes()) {
            Stream.<FaultTarget>concat(Stream.of(faults.clients()), cluster.nodes().stream())
                    .filter(from -> !from.equals(to))
                    .forEach(from -> {
                        String name = from.name() + "-to-" + to.name();
                        api.add(name, new ClusterRoute(faults, from, to), to.address(), to.address());
                        names.add(name);
                    });
        }
        return () -> api.remove(names);
    }

    /** {@return the port of the HTTP interface} */
    public int port() {
        return endpoint.port();
    }

    /** {@return the URL of the HTTP interface} */
    public String url() {
        return "http://" + HOST + ":" + port();
    }

    /** @throws IllegalStateException if code of the testkit has failed in this server */
    @Override
    public void close() {
        endpoint.close();
        api.close();
        reports.requireNoNew();
    }
}
