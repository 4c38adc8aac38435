package io.embeddedcluster.dropin.internal.image;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.ClusterBuilder;
import io.embeddedcluster.SecurityProtocol;
import io.embeddedcluster.dropin.internal.served.AdvertisedPorts;
import io.embeddedcluster.dropin.internal.served.KafkaSetup;
import io.embeddedcluster.dropin.internal.served.RefusedPartException;
import io.embeddedcluster.dropin.internal.served.Served;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.config.WrongInputException;
import io.embeddedcluster.internal.engine.embedded.EmbeddedEngine;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.kafka.config.BrokerConfigs;
import io.embeddedcluster.internal.listener.AdvertisedAddresses;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One cluster, with the containers that are its brokers. Containers belong together if they name the same quorum. Threading: any thread. */
final class KafkaGroup {
    /** Its lock guards the coming and going of all members, because tests start the containers of a cluster side by side. */
    private static final Map<String, KafkaGroup> BY_QUORUM = new HashMap<>();

    private static final String RACK = "broker.rack";

    final Cluster cluster;
    final AdvertisedPorts advertised;
    private final KafkaSecurity first;
    private final Map<String, Map<Integer, Integer>> proxies = new ConcurrentHashMap<>();
    private final Map<Integer, Surroundings> members = new ConcurrentHashMap<>();

    private final Map<Integer, String> racks = new ConcurrentHashMap<>();
    private Optional<Map<String, String>> registryConfig = Optional.empty();

    private KafkaGroup(Cluster cluster, KafkaSecurity first) {
        this.cluster = cluster;
        this.first = first;
        // The certificate of a test is for the host of Testcontainers.
        advertised = new AdvertisedPorts(cluster, first.keys().isPresent() ? "localhost" : "127.0.0.1");
    }

    // Reference drop-in#kafka: a cluster of several containers | Kafka containers in one `Network` become the brokers
    // of one cluster if they name the same KRaft voters or the same ZooKeeper. They must have the same configs, apart
    // from their racks
    /** Starts the broker of a container, in a new cluster or in the cluster of its quorum. */
    static KafkaGroup join(int id, Surroundings container, KafkaSecurity given, ClusterBuilder builder) {
        Optional<String> ensemble = ensemble(given.setup(), container);
        ensemble.ifPresent(builder::quorumConnectString);
        Optional<String> quorum = ensemble.or(() -> voters(given.setup(), container));
        if (quorum.isEmpty()) {
            return new KafkaGroup(builder.start(), given);
        }
        synchronized (BY_QUORUM) {
            KafkaGroup group = BY_QUORUM.get(quorum.get());
            if (group != null && !group.members.containsKey(id)) {
                group.add(id, given);
            } else if (group != null && ensemble.isPresent() && !container.equals(group.members.get(id))) {
                throw new WrongInputException(
                        "the node id " + id + " in several containers (expected: another id for each broker)");
            } else { // An exploration starts a further cluster for the same container.
                if (ensemble.isEmpty()) {
                    builder.quorum(Math.max(1, voterIds(given.setup()).size()));
                }
                group = new KafkaGroup(
                        builder.brokerConfig(BrokerConfigs.WILL_GROW, "true").start(), given);
                BY_QUORUM.putIfAbsent(quorum.get(), group);
            }
            group.members.put(id, container);
            group.racks.put(id, given.setup().configs().getOrDefault(RACK, ""));
            return group;
        }
    }

    private static Optional<String> ensemble(KafkaSetup setup, Surroundings container) {
        return Optional.ofNullable(setup.configs().get("zookeeper.connect"))
                .filter(address -> !address.startsWith("localhost:"))
                .map(address -> container
                        .find(address)
                        .orElseThrow(() -> new RefusedPartException(
                                "the address " + address
                                        + " (expected: the network alias and a port of a running container)",
                                List.of("zookeeper.connect"))));
    }

    private static Optional<String> voters(KafkaSetup setup, Surroundings container) {
        String voters = setup.configs()
                .getOrDefault(
                        "controller.quorum.voters",
                        setup.configs().getOrDefault("controller.quorum.bootstrap.servers", ""));
        if (voters.contains(",") && !container.hasNetwork()) {
            throw new RefusedPartException(
                    "a Kafka cluster of several containers without a network (expected: one Network for all brokers)",
                    List.of("controller.quorum.voters"));
        }
        return Optional.of(container.network() + " " + voters)
                .filter(any -> container.hasNetwork() && !voters.matches("|(\\d+@)?(localhost|127\\.0\\.0\\.1):\\d+"));
    }

    // Reference drop-in#kafka: the KRaft quorum of several containers | Each container that `controller.quorum.voters`
    // names acts as a KRaft voter. If you stop so many containers that no majority of the voters is left, the cluster
    // elects no leader and creates no topic
    // Reference drop-in#kafka: a KRaft voter whose container has not started yet, or has no broker | The testkit treats
    // this voter as running, so it helps to form the majority
    /** {@return the node ids of the KRaft voters} Each voter has one quorum node, in this order. */
    private static List<Integer> voterIds(KafkaSetup setup) {
        return Pattern.compile("(\\d{1,9})@")
                .matcher(setup.configs().getOrDefault("controller.quorum.voters", ""))
                .results()
                .map(voter -> Integer.valueOf(voter.group(1)))
                .distinct()
                .sorted()
                .toList();
    }

    /** {@return the nodes of one container: its quorum node if it is one of several voters, and then its broker} */
    Stream<ClusterNode> nodesOf(int id) {
        return Stream.concat(voter(id).stream(), Stream.of(cluster.broker(id)));
    }

    private Optional<ClusterNode> voter(int id) {
        List<Integer> voters = voterIds(first.setup());
        return Optional.of(voters.indexOf(id))
                .filter(index -> index >= 0 && voters.size() > 1)
                .map(index -> cluster.quorumNode(index + 1));
    }

    /** Starts the nodes of a stopped container. Without a majority of the voters, the broker registers only when further containers have started. */
    void start(int id) {
        nodesOf(id).filter(node -> !node.isRunning()).forEach(ClusterNode::start);
        if (voter(id).isEmpty()
                || 2 * cluster.quorum().stream().filter(ClusterNode::isRunning).count()
                        > cluster.quorum().size()) {
            cluster.await().registered(cluster.broker(id));
        }
    }

    private void add(int id, KafkaSecurity given) {
        requireAlike(id, given);
        if (cluster.brokers().stream().anyMatch(broker -> broker.id() == id)) {
            // This container replaces a removed container, whose data is gone.
            Broker broker = cluster.broker(id);
            if (broker.isRunning()) {
                broker.kill();
            }
            broker.wipe();
            start(id);
        } else {
            ((EmbeddedEngine) ClusterParts.of(cluster).engine()).chooseNextBrokerId(id);
            String rack = given.setup().configs().get(RACK);
            cluster.addBroker(rack == null ? Map.of() : Map.of(RACK, rack));
        }
    }

    /** Each broker can have its own rack, which it keeps. */
    private void requireAlike(int id, KafkaSecurity given) {
        Map<String, String> ofFirst = first.setup().activeConfigs();
        ofFirst.computeIfPresent(
                RACK,
                (_, rack) -> racks.getOrDefault(id, given.setup().configs().getOrDefault(RACK, rack)));
        Map<String, String> own = given.setup().activeConfigs();
        List<String> different = Stream.concat(ofFirst.keySet().stream(), own.keySet().stream())
                .distinct()
                .filter(name -> !Objects.equals(ofFirst.get(name), own.get(name)))
                .toList();
        if (!different.isEmpty()) {
            throw new RefusedPartException(
                    "the configs " + different + " (expected: the same values in all containers of a cluster)",
                    different);
        }
        if (!given.users().equals(first.users())
                || !first.setup().protocols().containsAll(given.setup().protocols())) {
            throw new IllegalArgumentException(
                    "its users or protocols (expected: the same in all containers of a cluster)");
        }
    }

    /** {@return whether further containers can join, so that a container stands only for its own broker} */
    boolean isOpen() {
        return !members.isEmpty();
    }

    String address(SecurityProtocol protocol, int id) {
        synchronized (BY_QUORUM) {
            long index = cluster.brokers().stream()
                    .filter(broker -> broker.id() < id)
                    .count();
            return cluster.listener(protocol).bootstrapServers().split(",", -1)[(int) index];
        }
    }

    /** Notes the proxy of one broker, and returns the proxies of all brokers for the same listener. */
    AdvertisedAddresses behindProxy(String listener, int id, int port) {
        Map<Integer, Integer> ports = proxies.computeIfAbsent(listener, name -> new ConcurrentHashMap<>());
        ports.put(id, port);
        return new AdvertisedAddresses("127.0.0.1", ports, false);
    }

    /** Starts the schema registry, for a first container or for its successor. */
    synchronized void startRegistry(Map<String, String> config) {
        if (registryConfig.isEmpty()) {
            ((EmbeddedEngine) ClusterParts.of(cluster).engine()).addRegistry(config);
            registryConfig = Optional.of(config);
        } else if (cluster.schemaRegistry().isRunning() || !registryConfig.get().equals(config)) {
            throw new IllegalArgumentException(
                    "a second schema registry (expected: one registry for each Kafka cluster, always with the same variables)");
        } else {
            cluster.schemaRegistry().start();
        }
    }

    boolean isShared() {
        return members.size() > 1;
    }

    /** Ends the broker of a container, and the cluster with its last container. */
    void leave(int id) {
        synchronized (BY_QUORUM) {
            members.remove(id);
            if (members.isEmpty()) {
                BY_QUORUM.values().remove(this);
                Served.close(cluster);
            } else {
                nodesOf(id).filter(ClusterNode::isRunning).forEach(ClusterNode::kill);
            }
        }
    }
}
