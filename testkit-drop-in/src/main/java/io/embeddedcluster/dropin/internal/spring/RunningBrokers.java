package io.embeddedcluster.dropin.internal.spring;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.dropin.internal.served.AdvertisedPorts;
import io.embeddedcluster.dropin.internal.served.ForwardedPort;
import io.embeddedcluster.dropin.internal.served.KafkaSetup;
import io.embeddedcluster.dropin.internal.served.Served;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** One start of the brokers of {@code @EmbeddedKafka}, with their fixed ports and system properties. Threading: any thread. */
final class RunningBrokers implements AutoCloseable {
    private final Cluster cluster;
    private final List<ForwardedPort> fixedPorts = new CopyOnWriteArrayList<>();
    private final Queue<Runnable> whenClosed = new ConcurrentLinkedQueue<>();

    private RunningBrokers(Cluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Starts the brokers.
     *
     * @param ports the fixed ports, in the order of the brokers
     * @param key under which the test finds the cluster
     */
    static RunningBrokers start(BrokerSpec spec, List<Integer> ports, Object key) {
        RunningBrokers brokers = new RunningBrokers(spec.builder(spec.setup()).start());
        KafkaSetup.noteChanges(
                brokers.cluster,
                spec.annotation().count(),
                brokers.cluster.brokers().size());
        try {
            brokers.open(ports);
            spec.zookeeperPort().ifPresent(port -> brokers.forward(port, brokers.cluster.quorumConnectString()));
            brokers.whenClosed.add(Served.add(key, brokers.cluster));
            brokers.setProperties(spec);
            return brokers;
        } catch (RuntimeException failure) {
            brokers.close();
            throw failure;
        }
    }

    private void open(List<Integer> ports) {
        AdvertisedPorts advertised = new AdvertisedPorts(cluster, "127.0.0.1");
        for (int port : ports) {
            String broker = cluster.brokers()
                    .get(fixedPorts.size() % cluster.brokers().size())
                    .address();
            advertised.replace(broker, port);
            fixedPorts.add(forward(port, broker));
        }
    }

    private ForwardedPort forward(int port, String server) {
        ForwardedPort forwarded = new ForwardedPort(port);
        whenClosed.add(forwarded::close);
        forwarded.leadTo(Optional.of(server));
        return forwarded;
    }

    /** observed: Spring's broker with ZooKeeper removes its properties at its end, and its broker with KRaft leaves them. */
    private void setProperties(BrokerSpec spec) {
        Map<String, String> properties =
                new HashMap<>(Map.of("spring.embedded.zookeeper.connect", cluster.quorumConnectString()));
        Stream.of(
                        spec.annotation().bootstrapServersProperty(),
                        System.getProperty("spring.embedded.kafka.brokers.property", ""),
                        "spring.embedded.kafka.brokers")
                .filter(name -> !name.isBlank())
                .forEach(name -> properties.put(name, String.join(",", addresses())));
        properties.forEach(System::setProperty);
        if (spec.usesZooKeeper()) {
            whenClosed.add(() -> properties.forEach(System.getProperties()::remove));
        }
    }

    Cluster cluster() {
        return cluster;
    }

    List<String> addresses() {
        return fixedPorts.isEmpty()
                ? List.of(cluster.bootstrapServers().split(",", -1))
                : fixedPorts.stream().map(ForwardedPort::address).toList();
    }

    boolean isClosed() {
        return whenClosed.isEmpty();
    }

    @Override
    public void close() {
        for (Runnable step = whenClosed.poll(); step != null; step = whenClosed.poll()) {
            step.run();
        }
        Served.close(cluster);
    }
}
