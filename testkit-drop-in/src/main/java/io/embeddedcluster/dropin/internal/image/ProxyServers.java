package io.embeddedcluster.dropin.internal.image;

import io.embeddedcluster.dropin.internal.served.Served;
import io.embeddedcluster.dropin.internal.served.Settings;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.toxiproxy.ToxiproxyServer;
import io.embeddedcluster.world.RunningCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The testkit's Toxiproxy instead of its container. Its proxies reach the served containers by their aliases. */
final class ProxyServers implements Servers {
    private static final int CONTROL_PORT = 8474;

    private final ToxiproxyServer server;

    // Reference drop-in#images: `shopify/toxiproxy` | its own implementation of Toxiproxy | The upstream of a proxy can
    // be the network alias of another container that the testkit has replaced. That container may start after you have
    // created the proxy
    ProxyServers(Recipe recipe) {
        recipe.requireCommand("-host=0.0.0.0");
        recipe.dropVariables("LOG_LEVEL");
        recipe.requireAllTaken();
        server = new ToxiproxyServer(LiveNodes.seedFor(Settings.seed()), recipe.surroundings());
    }

    @Override
    public String description() {
        return "Toxiproxy 2.12";
    }

    @Override
    public Optional<RunningCluster> cluster() {
        return Optional.empty();
    }

    @Override
    public Map<Integer, String> addresses() {
        return Map.of(CONTROL_PORT, ToxiproxyServer.HOST + ":" + server.port());
    }

    @Override
    public List<String> log() {
        return List.of("Starting Toxiproxy HTTP server");
    }

    @Override
    public void close() {
        Served.keepDefectOf(server::close);
    }
}
