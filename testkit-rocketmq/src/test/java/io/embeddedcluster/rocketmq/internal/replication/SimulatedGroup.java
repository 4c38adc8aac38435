package io.embeddedcluster.rocketmq.internal.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.simulated.SimulatedWorld;
import io.embeddedcluster.internal.host.simulated.Split;
import io.embeddedcluster.internal.observer.ClusterEvent;
import io.embeddedcluster.rocketmq.internal.broker.Broker;
import io.embeddedcluster.rocketmq.internal.broker.Replication;
import io.embeddedcluster.rocketmq.internal.config.FailoverRules;
import io.embeddedcluster.rocketmq.internal.config.Layout;
import io.embeddedcluster.rocketmq.internal.config.NodeSetup;
import io.embeddedcluster.rocketmq.internal.config.RocketMqConfig;
import io.embeddedcluster.rocketmq.internal.controller.Controller;
import io.embeddedcluster.rocketmq.internal.controller.GroupState;
import io.embeddedcluster.rocketmq.internal.event.FailoverEvent;
import io.embeddedcluster.rocketmq.internal.store.Message;
import io.embeddedcluster.rocketmq.internal.store.MessageProperties;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** One group with its controllers in virtual time. A producer on each broker writes whenever this broker takes itself for the master. */
final class SimulatedGroup {

    static final String GROUP = "broker-a";
    static final Map<String, String> SYNCHRONOUS = Map.of("allAckInSyncStateSet", "true");

    final SimulatedWorld world;
    final Layout layout;

    /** The messages that a master has answered with success. */
    final Set<String> acknowledged = new TreeSet<>();

    /** The acknowledged messages that must survive kills and splits. */
    final Set<String> promised = new TreeSet<>();

    final Set<String> timedOut = new TreeSet<>();
    final Set<String> refused = new TreeSet<>();
    final List<FailoverEvent.BecameMaster> elections = new ArrayList<>();
    boolean isProducing = true;

    private final NodeSetup setup;
    private final Map<NodeName, Broker> brokers = new TreeMap<>();
    private final Map<NodeName, Replica> replicas = new TreeMap<>();
    private final Map<NodeName, Controller> controllers = new TreeMap<>();
    private boolean isLastAckPromised;
    private int sentCount;

    SimulatedGroup(long seed, Layout layout, Map<String, String> config, FailoverRules rules) {
        this.world = new SimulatedWorld(seed);
        this.layout = layout;
        this.setup = new NodeSetup(
                layout,
                RocketMqConfig.of(config),
                Map.of("orders", 1),
                this::observe,
                reason -> {
                    throw new AssertionError(reason);
                },
                rules);
        nodes().forEach(world::add);
        nodes().forEach(this::boot);
    }

    List<NodeName> nodes() {
        List<NodeName> all = new ArrayList<>(layout.nameServers());
        all.addAll(layout.brokers());
        return all;
    }

    private void observe(NodeName node, ClusterEvent event) {
        if (event instanceof FailoverEvent.Acknowledged ack) {
            isLastAckPromised = ack.isPromised();
        } else if (event instanceof FailoverEvent.BecameMaster election) {
            assertThat(elections).as("one master for each epoch").noneMatch(other -> other.epoch() == election.epoch());
            elections.add(election);
        }
    }

    void boot(NodeName name) {
        world.machine(name).boot(host -> {
            if (layout.nameServers().contains(name)) {
                Controller controller = new Controller(host, setup);
                controllers.put(name, controller);
                controller.start();
                host.network().listen(controller::accept);
                return;
            }
            Broker broker = new Broker(host, setup);
            broker.recover();
            Replica replica = new Replica(broker);
            broker.replicateWith(replica);
            brokers.put(name, broker);
            replicas.put(name, replica);
            host.network().listen(replica::accept);
            replica.start();
            produce(broker);
        });
    }

    private void produce(Broker broker) {
        if (isProducing && broker.replication().isMaster()) {
            String key = Integer.toString(1_000_000 + sentCount++);
            if (broker.replication().refusesWrites()) {
                refused.add(key);
            } else {
                Message message = new Message(
                        "orders",
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        Map.of(MessageProperties.UNIQUE_KEY, key),
                        ByteBuffer.allocate(1));
                broker.store().append(List.of(message), 0);
                broker.replication().awaitAck(broker.store().endOffset(), ack -> answered(key, ack));
            }
        }
        broker.host()
                .timers()
                .schedule(Duration.ofMillis(broker.host().random("producer").nextInt(1, 60)), () -> produce(broker));
    }

    private void answered(String key, Replication.Ack ack) {
        (ack == Replication.Ack.OK ? acknowledged : timedOut).add(key);
        if (ack == Replication.Ack.OK && isLastAckPromised) {
            promised.add(key);
        }
    }

    Broker broker(NodeName name) {
        return Objects.requireNonNull(brokers.get(name));
    }

    Replica replica(NodeName name) {
        return Objects.requireNonNull(replicas.get(name));
    }

    /** {@return the newest state that a controller has applied} */
    GroupState state() {
        return controllers.values().stream()
                .map(controller -> controller.group(GROUP))
                .max(Comparator.comparingLong(GroupState::version))
                .orElse(GroupState.NEW);
    }

    NodeName master() {
        return Objects.requireNonNull(state().master());
    }

    Split isolate(NodeName node) {
        return Split.between(world.fabric(), Set.of(node), others(node));
    }

    Set<NodeName> others(NodeName node) {
        return nodes().stream().filter(other -> !other.equals(node)).collect(Collectors.toCollection(TreeSet::new));
    }

    void runFor(int millis) {
        world.runFor(Duration.ofMillis(millis));
    }

    /** Runs until the sync set is full. All nodes must be running. */
    boolean settles() {
        for (int i = 0; i < 100; i++) {
            runFor(200);
            if (replicas.values().stream()
                            .allMatch(replica -> replica.isSettled() && replica.epoch() == state().epoch())
                    && state().syncSet().size() == layout.replicasPerGroup()) {
                return true;
            }
        }
        return false;
    }

    /** Stops the producers, lets the group recover, and returns what is wrong with it, if it must have these messages. */
    List<String> problems(Set<String> owed) {
        isProducing = false;
        runFor(3_000);
        if (!settles()) {
            return List.of("no recovery: " + state());
        }
        List<String> problems = new ArrayList<>();
        lost(owed).forEach(key -> problems.add("lost: " + key));
        layout.brokers().stream()
                .filter(name -> !log(name).equals(log(master())))
                .forEach(name -> problems.add("diverged: " + name));
        return List.copyOf(problems);
    }

    Set<String> lost(Set<String> keys) {
        Set<String> lost = new TreeSet<>(keys);
        log(master()).forEach(lost::remove);
        return lost;
    }

    private List<String> log(NodeName name) {
        return broker(name)
                .store()
                .messages()
                .map(stored -> stored.message().uniqueKey())
                .toList();
    }
}
