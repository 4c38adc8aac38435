package io.embeddedcluster.redis.internal.slots;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.simulated.SimulatedMachine;
import io.embeddedcluster.internal.host.simulated.SimulatedWorld;
import io.embeddedcluster.redis.internal.slots.KnownNode.Health;
import io.embeddedcluster.redis.internal.wire.CommandException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A cluster in simulated time. Its masters write all the time, and its replicas copy. */
final class SimulatedCluster {

    private static final Duration WRITE_INTERVAL = Duration.ofMillis(50);

    private final SimulatedWorld world;
    private final ClusterSpec spec;
    private final ClusterRules rules;
    private final RandomGenerator writes;
    private final List<Member> members = new ArrayList<>();
    private final ClusterPlan plan;
    private final Elections elections = new Elections();
    private final Votes votes = new Votes();

    /** @param nodes how many nodes, the masters included */
    SimulatedCluster(SimulatedWorld world, ClusterSpec spec, ClusterRules rules, int masters, int nodes) {
        this.world = world;
        this.spec = spec;
        this.rules = rules;
        this.writes = world.randoms().stream("writes");
        for (int i = 1; i <= nodes; i++) {
            members.add(new Member(world.add(NodeName.of("redis", i))));
        }
        plan = new ClusterPlan(
                members.stream().map(member -> member.address).toList(), masters, world.randoms().stream("ids"));
    }

    void start() {
        members.forEach(Member::boot);
        world.schedule(WRITE_INTERVAL, this::replicate);
    }

    Elections elections() {
        return elections;
    }

    Votes votes() {
        return votes;
    }

    List<Member> members() {
        return members;
    }

    /** {@return a node; the first one has index 0 and is a master at the start} */
    Member member(int index) {
        return members.get(index);
    }

    private void replicate() {
        for (Member member : members) {
            SimulatedServer server = member.server;
            if (server != null && server.master() == null && !server.isPaused()) {
                server.write(writes.nextInt(100));
            } else if (server != null && writes.nextInt(4) > 0) {
                members.stream()
                        .filter(other -> other.address.equals(server.master()))
                        .map(other -> other.server)
                        .filter(Objects::nonNull)
                        .forEach(server::copy);
            }
        }
        world.schedule(WRITE_INTERVAL, this::replicate);
    }

    /** {@return whether all nodes serve, and know the same of each other} */
    boolean agrees() {
        return members.stream().allMatch(member -> member.cluster != null && member.cluster.isOk())
                && members.stream().map(Member::view).distinct().count() == 1;
    }

    /** {@return what each node knows of the others} */
    @Override
    public String toString() {
        return members.stream()
                .map(member -> member.machine.name() + ": " + member.view())
                .collect(Collectors.joining("\n"));
    }

    /** A node and all its runs. */
    final class Member {

        private final SimulatedMachine machine;
        private final NodeAddress address;
        private @Nullable ClusterMember cluster;
        private @Nullable SimulatedServer server;
        private @Nullable Host host;
        /** Survives restarts, as the data of a real server does. */
        private long offset = 1;

        private final List<String> refusals = new ArrayList<>();

        private Member(SimulatedMachine machine) {
            this.machine = machine;
            this.address = new NodeAddress("127.0.0.1", machine.port(), machine.port() + 10_000);
        }

        SimulatedMachine machine() {
            return machine;
        }

        NodeAddress address() {
            return address;
        }

        /** {@return the present run; empty if the node is down} */
        Optional<ClusterMember> cluster() {
            return Optional.ofNullable(cluster);
        }

        /** {@return the present run, which must exist} */
        ClusterMember running() {
            return cluster().orElseThrow();
        }

        /** {@return the node as it knows itself} */
        KnownNode self() {
            return running().table().myself();
        }

        void boot() {
            machine.boot(this::program);
        }

        private void program(Host newHost) {
            host = newHost;
            server = new SimulatedServer(machine.name(), newHost.clock()::millis, elections, offset);
            ClusterMember started = new ClusterMember(
                    () -> spec,
                    rules,
                    votes.watch(newHost),
                    server,
                    plan.seat(members.indexOf(this)),
                    SimulatedCluster.this::nodeAt,
                    AssertionError::new);
            cluster = started;
            started.start();
        }

        /** Lets a user change something. The node can refuse it. */
        void command(Consumer<ClusterAdmin> change) {
            if (host != null) {
                host.execute(() -> {
                    try {
                        change.accept(running().admin());
                    } catch (CommandException refusal) {
                        refusals.add(String.valueOf(refusal.getMessage()));
                    }
                    running().whenSaved(() -> {});
                });
            }
        }

        /** {@return the errors that the node has answered to users} */
        List<String> refusals() {
            return refusals;
        }

        void kill() {
            down(machine::crash);
        }

        void losePower() {
            down(machine::powerLoss);
        }

        private void down(Runnable how) {
            offset = server == null ? offset : server.offset();
            how.run();
            host = null;
            cluster = null;
            server = null;
        }

        /** {@return what the node knows of all nodes: roles, epochs, health and slots} */
        private String view() {
            return cluster == null
                    ? "down"
                    : cluster.table().all().stream().map(this::view).collect(Collectors.joining("; "));
        }

        private String view(KnownNode node) {
            NodeTable table = running().table();
            return shortId(node)
                    + (node.isMaster()
                            ? " master"
                            : " of "
                                    + table.masterOf(node)
                                            .map(Member.this::shortId)
                                            .orElse("?"))
                    + " epoch " + table.shardMaster(node).configEpoch()
                    + (node.health() == Health.OK ? " " : " " + node.health() + " ") + node.ranges();
        }

        private String shortId(KnownNode node) {
            return node.id().substring(0, 4);
        }
    }

    private Optional<NodeName> nodeAt(String host, int port) {
        return members.stream()
                .filter(member -> member.address.port() == port)
                .findFirst()
                .map(member -> member.machine.name());
    }
}
