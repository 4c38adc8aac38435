package io.embeddedcluster.rabbitmq.internal.node;

import io.embeddedcluster.internal.history.PlainRecording;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.simulated.DiskConditions;
import io.embeddedcluster.internal.host.simulated.NetworkConditions;
import io.embeddedcluster.internal.host.simulated.SimulatedMachine;
import io.embeddedcluster.internal.host.simulated.SimulatedWorld;
import io.embeddedcluster.internal.host.simulated.Split;
import io.embeddedcluster.internal.queue.QueueLog;
import io.embeddedcluster.rabbitmq.internal.check.MessageLedger;
import io.embeddedcluster.rabbitmq.internal.cluster.Ids;
import io.embeddedcluster.rabbitmq.internal.cluster.NodeSetup;
import io.embeddedcluster.rabbitmq.internal.cluster.RabbitConfig;
import io.embeddedcluster.rabbitmq.internal.message.Promises;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three nodes with a client each, under kills, shutdowns, power losses, pauses, splits and a network that loses and reorders the messages of Raft. */
final class RabbitSimulation {

    private static final int NODE_COUNT = 3;
    private static final int FAULT_COUNT = 5;

    final Set<String> confirmed = new TreeSet<>();
    final Set<String> processed = new TreeSet<>();
    private final SimulatedWorld world;
    private final RandomGenerator random;
    private final Promises promises;
    private final MessageLedger ledger = new MessageLedger(new QueueLog(() -> 0));
    private final Map<Integer, RabbitNode> nodes = new TreeMap<>();
    private boolean isStormy = true;

    RabbitSimulation(long seed, Promises promises) {
        this.world = new SimulatedWorld(seed);
        this.random = world.randoms().stream("faults");
        this.promises = promises;
    }

    boolean isStormy() {
        return isStormy;
    }

    /** {@return the broken promises: as the ledger has seen them, and as the clients have seen them} */
    List<String> run() {
        world.network(new NetworkConditions(
                0.02, 0.02, Duration.ofNanos(100_000), Duration.ofMillis(10), 0.02, Duration.ofMillis(100)));
        world.disk(new DiskConditions(Duration.ofNanos(100_000), Duration.ofMillis(10)));
        IntStream.rangeClosed(1, NODE_COUNT).forEach(number -> world.add(Ids.name(number)));
        IntStream.rangeClosed(1, NODE_COUNT).forEach(this::boot);
        for (int i = 0; i < FAULT_COUNT; i++) {
            world.runFor(Duration.ofMillis(random.nextInt(300, 1_500)));
            List<Runnable> repairs = IntStream.rangeClosed(1, NODE_COUNT)
                    .filter(number -> random.nextInt(5) < 2)
                    .mapToObj(this::disturb)
                    .toList();
            world.runFor(Duration.ofMillis(random.nextInt(10, 4_000)));
            repairs.forEach(Runnable::run);
        }
        isStormy = false;
        List<String> broken = new ArrayList<>();
        world.runFor(Duration.ofSeconds(1));
        for (int second = 0; second < 30 && !isSettled(); second++) {
            world.runFor(Duration.ofSeconds(1));
        }
        ledger.anomalies().forEach(anomaly -> broken.add(anomaly.toString()));
        ledger.owed().forEach(owed -> broken.add(owed.lost().toString()));
        confirmed.stream()
                .filter(body -> !processed.contains(body))
                .forEach(body -> broken.add("no client has processed " + body));
        if (!nodes.values().stream().allMatch(RabbitNode::hasRecovered)) {
            broken.add("the nodes have not recovered");
        }
        return broken;
    }

    private boolean isSettled() {
        return processed.containsAll(confirmed)
                && ledger.owed().isEmpty()
                && nodes.values().stream().allMatch(RabbitNode::hasRecovered);
    }

    long traceHash() {
        return world.traceHash();
    }

    private Runnable disturb(int number) {
        SimulatedMachine machine = world.machine(Ids.name(number));
        int kind = random.nextInt(6);
        if (kind == 5) {
            nodes.get(number).queues().shutdown();
            machine.end();
            return () -> boot(number);
        }
        if (kind < 2) {
            (kind == 0 ? (Runnable) machine::crash : (Runnable) machine::powerLoss).run();
            return () -> boot(number);
        }
        if (kind == 2) {
            machine.pause();
            return machine::resume;
        }
        Set<NodeName> others = IntStream.rangeClosed(1, NODE_COUNT)
                .filter(other -> other != number)
                .mapToObj(Ids::name)
                .collect(Collectors.toCollection(TreeSet::new));
        Split split = kind == 3
                ? Split.between(world.fabric(), Set.of(machine.name()), others)
                : Split.oneWay(world.fabric(), Set.of(machine.name()), others);
        return split::heal;
    }

    private void boot(int number) {
        world.machine(Ids.name(number)).boot(host -> {
            RabbitNode node = new RabbitNode(
                    host,
                    new NodeSetup(
                            number,
                            NODE_COUNT,
                            new RabbitConfig(Map.of()),
                            ledger,
                            promises,
                            Set::of,
                            new PlainRecording(() -> 0),
                            reason -> {
                                throw new AssertionError(reason);
                            }));
            nodes.put(number, node);
            node.start();
            connect(host, node);
        });
    }

    private void connect(Host host, RabbitNode node) {
        if (node.isServing()) {
            new SimulatedClient(node, this).start();
        } else {
            host.timers().schedule(Duration.ofMillis(20), () -> connect(host, node));
        }
    }
}
