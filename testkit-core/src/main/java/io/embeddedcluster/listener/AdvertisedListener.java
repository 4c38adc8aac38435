package io.embeddedcluster.listener;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.internal.engine.Defects;
import io.embeddedcluster.internal.host.live.TranslatedPort;
import io.embeddedcluster.internal.listener.AdvertisedAddresses;
import io.embeddedcluster.internal.listener.AdvertisedConnection;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One more port for each broker, for clients that know this machine by a different name, such as clients in a container. This is what Kafka
 * calls {@code advertised.listeners}: a client that connects to one of these ports learns the addresses of all brokers with that name.
 *
 * <p>The ports belong to the loopback address. Something else must forward connections from the other name to them, as
 * {@code exposeHostPorts} of Testcontainers does. If a broker is killed, paused or split from its clients, this affects clients of these
 * ports too. A broker that joins later gets no port here. Quorum nodes need no such port, because ZooKeeper's clients only use the
 * addresses that they are given.
 *
 * <p>Threading: any thread.
 */
public final class AdvertisedListener implements AutoCloseable {

    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9._-]+");

    private final String host;
    /** The key is the broker's node id. */
    private final Map<Integer, TranslatedPort> ports = new ConcurrentSkipListMap<>();

    private final List<Throwable> problems = new CopyOnWriteArrayList<>();
    private final Defects defects = new Defects(() -> problems);

    private AdvertisedListener(String host) {
        this.host = host;
    }

    /**
     * Opens the ports. They stay open until this listener is closed, even if the cluster is closed earlier.
     *
     * @param host the name by which the clients know this machine, for example {@code host.testcontainers.internal}
     * @throws IllegalArgumentException if this is not the name of a host, if the cluster has no brokers, or if clients must use TLS
     * @throws UncheckedIOException if the system has no free port
     */
    public static AdvertisedListener open(Cluster cluster, String host) {
        if (!HOST.matcher(host).matches()) {
            throw new IllegalArgumentException("host: \"" + host
                    + "\" (expected: a name or an address, without a port, as in host.testcontainers.internal)");
        }
        if (cluster.brokers().isEmpty()) {
            throw new IllegalArgumentException("a cluster without brokers has nothing to listen for");
        }
        String protocol = cluster.clientProperties().getProperty("security.protocol", "");
        if (protocol.endsWith("SSL")) {
            throw new IllegalArgumentException("security: " + protocol
                    + " (expected: PLAINTEXT or SASL_PLAINTEXT, because this listener changes what the brokers say)");
        }
        AdvertisedListener listener = new AdvertisedListener(host);
        try {
            cluster.brokers().forEach(listener::openPort);
        } catch (UncheckedIOException e) {
            listener.close();
            throw e;
        }
        return listener;
    }

    private void openPort(Broker broker) {
        ports.put(broker.id(), AdvertisedConnection.openPort(broker.address(), this::addresses, problems::add));
    }

    private AdvertisedAddresses addresses() {
        return new AdvertisedAddresses(
                host,
                ports.entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, port -> port.getValue().port())));
    }

    /** {@return the ports on this machine to which the clients' connections must be forwarded, one for each broker} */
    public int[] ports() {
        return ports.values().stream().mapToInt(TranslatedPort::port).toArray();
    }

    /** {@return {@code host:port} of all brokers, for {@code bootstrap.servers} of these clients} */
    public String bootstrapServers() {
        return ports.values().stream().map(port -> host + ":" + port.port()).collect(Collectors.joining(","));
    }

    /** Closes the ports and their connections. If a defect of the testkit has closed a connection, this method throws it. */
    @Override
    public void close() {
        ports.values().forEach(TranslatedPort::close);
        defects.requireNoNew();
    }
}
