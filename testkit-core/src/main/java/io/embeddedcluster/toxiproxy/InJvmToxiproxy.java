package io.embeddedcluster.toxiproxy;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.kafka.Faults;
import io.embeddedcluster.internal.toxiproxy.ToxiproxyServer;

/**
 * A Toxiproxy server in this JVM. Clients of Toxiproxy, such as toxiproxy-java and the command-line tool, can create proxies in front of
 * any address and add toxics to them. {@code docs/reference/toxiproxy.md} says how it differs from Shopify's server.
 *
 * <p>A server for a cluster starts with a proxy for each link, such as {@code client-to-broker-1}, {@code broker-1-to-broker-2} and
 * {@code broker-1-to-quorum-1}. Clients keep the addresses that the cluster gave them, so these proxies cannot listen on a different
 * address. In a proxy's name, the first node sends upstream data, and the second one sends downstream data. Toxics on these proxies are
 * faults of the cluster: {@link Faults#active} lists them, and {@link Faults#heal} removes them.
 *
 * <p>Threading: any thread.
 *
 * @see <a href="https://github.com/Shopify/toxiproxy">Toxiproxy</a>
 */
public final class InJvmToxiproxy implements AutoCloseable {

    private final ToxiproxyServer server;

    private InJvmToxiproxy(long seed) {
        this.server = new ToxiproxyServer(seed);
    }

    /** Starts a server without proxies. Its toxics use the same random numbers in each run. */
    public static InJvmToxiproxy start() {
        return new InJvmToxiproxy(0);
    }

    /** Starts a server with a proxy for each link of a cluster. A quorum node that joins later gets no proxies. */
    public static InJvmToxiproxy start(Cluster cluster) {
        InJvmToxiproxy toxiproxy = new InJvmToxiproxy(cluster.seed());
        toxiproxy.server.add(cluster);
        return toxiproxy;
    }

    /** {@return the URL of the HTTP interface, for example {@code http://127.0.0.1:40112}} */
    public String url() {
        return server.url();
    }

    /** {@return the host of the HTTP interface} */
    public String host() {
        return ToxiproxyServer.HOST;
    }

    /** {@return the port of the HTTP interface} */
    public int port() {
        return server.port();
    }

    /** Closes all proxies and their connections. A second call does nothing. */
    @Override
    public void close() {
        server.close();
    }
}
