package io.embeddedcluster.redis.internal.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.simulated.NetworkConditions;
import io.embeddedcluster.internal.host.simulated.SimulatedMachine;
import io.embeddedcluster.internal.host.simulated.SimulatedWorld;
import io.embeddedcluster.internal.host.simulated.Split;
import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.Settings;
import io.embeddedcluster.redis.internal.history.WriteLedger;
import io.embeddedcluster.redis.internal.node.ClusterHeap;
import io.embeddedcluster.redis.internal.node.FrozenTopology;
import io.embeddedcluster.redis.internal.node.NodeSetup;
import io.embeddedcluster.redis.internal.node.RedisNode;
import io.embeddedcluster.redis.internal.recording.RedisRecording;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three servers and three or five sentinels in virtual time, under the faults that one seed chooses. */
final class SentinelSimulation {

    private static final int SERVER_COUNT = 3;
    private static final int FAULT_COUNT = 10;

    private final SimulatedWorld world;
    private final RandomGenerator random;
    private final WriteLedger ledger = new WriteLedger();
    private final List<NodeName> names = new ArrayList<>();
    private final Map<NodeName, RedisNode> running = new TreeMap<>();
    private final List<Split> splits = new ArrayList<>();
    private final SentinelSeat seat;

    SentinelSimulation(long seed, SentinelRules rules) {
        world = new SimulatedWorld(seed);
        random = world.randoms().stream("faults");
        int count = random.nextInt(4) == 0 ? 5 : 3;
        IntStream.rangeClosed(1, SERVER_COUNT).forEach(id -> names.add(NodeName.of("redis", id)));
        IntStream.rangeClosed(1, count).forEach(id -> names.add(NodeName.of(SentinelSeat.KIND, id)));
        List<Integer> ports = names.stream().map(name -> world.add(name).port()).toList();
        SentinelSpec spec = SentinelSpec.of(count, Map.of("quorum", Integer.toString(random.nextInt(1, count))));
        seat = new SentinelSeat(
                spec, ports.subList(0, SERVER_COUNT), ports.subList(SERVER_COUNT, ports.size()), List.of(), rules);
        world.network(new NetworkConditions(
                0, 0, Duration.ofNanos(50_000), Duration.ofMillis(random.nextBoolean() ? 1 : 60), 0, Duration.ZERO));
    }

    /** {@return how many elections the sentinels have won} */
    int run() {
        heal();
        for (int count = 0; count < FAULT_COUNT; count++) {
            world.runFor(Duration.ofMillis(random.nextInt(2_500)));
            servers().forEach(server -> ask(server, "RPUSH", "log", server));
            disturb();
        }
        heal();
        for (int second = 0; second < 60 && !agree(); second++) {
            world.runFor(Duration.ofSeconds(1));
        }
        assertThat(ledger.elections())
                .as("one master in each epoch")
                .map(WriteLedger.Election::epoch)
                .doesNotHaveDuplicates();
        assertThat(agree())
                .as(() -> "all nodes agree after healing\n" + world.journal().story(40))
                .isTrue();
        return ledger.elections().size();
    }

    private void disturb() {
        NodeName any = names.get(random.nextInt(names.size()));
        NodeName victim =
                random.nextBoolean() ? any : masters().stream().findFirst().orElse(any);
        Map<Boolean, Set<NodeName>> sides = names.stream()
                .collect(Collectors.partitioningBy(
                        name -> name.equals(victim) || random.nextInt(4) == 0, Collectors.toCollection(TreeSet::new)));
        switch (random.nextInt(8)) {
            case 0 -> end(victim, SimulatedMachine::crash);
            case 1 -> end(victim, SimulatedMachine::powerLoss);
            case 2, 3 -> splits.add(Split.between(world.fabric(), sides.get(true), sides.get(false)));
            case 4 -> splits.add(Split.oneWay(world.fabric(), sides.get(true), sides.get(false)));
            case 5 -> names.forEach(this::start);
            default -> heal();
        }
    }

    private void end(NodeName name, Consumer<SimulatedMachine> how) {
        if (running.remove(name) != null) {
            how.accept(world.machine(name));
        }
    }

    private void heal() {
        splits.forEach(Split::heal);
        splits.clear();
        names.forEach(this::start);
    }

    private void start(NodeName name) {
        if (running.containsKey(name)) {
            return;
        }
        int index = names.indexOf(name);
        Map<String, String> config = index >= SERVER_COUNT
                ? Map.of()
                : Map.of(
                        "appendonly",
                        "yes",
                        "replicaof",
                        index == 0
                                ? ""
                                : seat.spec().host() + " " + seat.serverPorts().get(0));
        world.machine(name).boot(host -> {
            RedisNode node = new RedisNode(
                    host,
                    new NodeSetup(
                            new Settings(config),
                            (address, port) -> names.stream()
                                    .filter(other -> world.machine(other).port() == port)
                                    .findFirst(),
                            AssertionError::new,
                            ledger,
                            new ClusterHeap(1),
                            Optional.empty(),
                            new FrozenTopology(),
                            new RedisRecording(() -> 0),
                            List.of(),
                            true,
                            Optional.of(seat).filter(_ -> index >= SERVER_COUNT)));
            node.start();
            running.put(name, node);
        });
        world.runUntil(() -> running.containsKey(name), Duration.ofSeconds(1));
    }

    private List<NodeName> servers() {
        return names.subList(0, SERVER_COUNT).stream()
                .filter(running::containsKey)
                .toList();
    }

    private List<NodeName> masters() {
        return servers().stream()
                .filter(name -> running.get(name).role().master().isEmpty())
                .toList();
    }

    /** {@return whether there is one master, whose data the other servers have, and which all sentinels name} */
    private boolean agree() {
        if (masters().size() != 1) {
            return false;
        }
        NodeName master = masters().get(0);
        String address = seat.spec().host() + ":" + world.machine(master).port();
        return servers().stream()
                        .allMatch(name -> running.get(name)
                                        .role()
                                        .master()
                                        .orElse(address)
                                        .equals(address)
                                && running.get(name).role().hasData()
                                && ask(name, "LRANGE", "log", 0, -1).equals(ask(master, "LRANGE", "log", 0, -1)))
                && names.stream()
                        .skip(SERVER_COUNT)
                        .allMatch(name -> String.join(":", ask(name, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", "mymaster"))
                                .equals(address));
    }

    private List<String> ask(NodeName name, Object... request) {
        List<String> words = new ArrayList<>();
        running.get(name).run(Call.command(request), reply -> words.addAll(Reply.words(reply)));
        return words;
    }
}
