package io.embeddedcluster.redis.internal.real;

import io.embeddedcluster.check.Anomaly;
import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.internal.effect.NothingComparedException;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.InjectedFault;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.engine.process.ProcessEngine;
import io.embeddedcluster.internal.engine.process.ProcessNodes;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.redis.internal.check.LossStory;
import io.embeddedcluster.redis.internal.engine.Sentinels;
import io.embeddedcluster.redis.internal.engine.ServerPlan;
import io.embeddedcluster.redis.internal.engine.ServersEngine;
import io.embeddedcluster.redis.internal.engine.Topology;
import io.embeddedcluster.redis.internal.node.ServerRole;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/**
 * Runs processes of a real Redis or Valkey, each behind a node. So faults of links and requests reach them, also between two servers.
 *
 * <p>Threading: any thread but an event loop.
 */
public final class RealRedisEngine extends ServersEngine implements ProcessEngine {

    private static final Duration CATCH_UP_LIMIT = Duration.ofSeconds(2);

    private final ProcessNodes processes;

    private final List<ServerPorts> ports = new CopyOnWriteArrayList<>();
    private final List<RealServer> servers = new CopyOnWriteArrayList<>();
    private final List<RealServer> sentinels = new CopyOnWriteArrayList<>();

    private RealRedisEngine(ProcessNodes processes, ServerPlan plan) {
        super(processes.live(), plan);
        this.processes = processes;
    }

    /**
     * Starts the servers, and returns when they serve all keys and the replicas have their data.
     *
     * @throws EngineException if a process ends or does not answer in time; the message has its last lines
     */
    public static RealRedisEngine start(Path program, ServerPlan plan) {
        RealRedisEngine engine = new RealRedisEngine(new ProcessNodes(LiveNodes.seedFor(plan.seed())), plan);
        ProcessNodes.orClose(() -> engine.boot(program), engine::close);
        return engine;
    }

    private void boot(Path program) {
        LiveNodes live = processes.live();
        Callers callers = new Callers(ports);
        ServerPlan plan = plan();
        List<NodeSlot<RealServerNode>> slots = new ArrayList<>();
        for (int next = 0; next < plan.nodeCount(); next++) {
            int index = next;
            NodeName name = nameOf(index);
            NodeSlot<RealServerNode> slot = processes.add(
                    name, 0, host -> new RealServerNode(host, processes, ports.get(index), ports, plan.sentinels()));
            ports.add(new ServerPorts(
                    name,
                    slot.address().getPort(),
                    live.openProgramPort(callers),
                    live.openProgramPort(callers),
                    processes.reservePort(name),
                    processes.reservePort(name)));
            slots.add(slot);
        }
        for (int index = 0; index < ports.size(); index++) {
            (ports.get(index).isSentinel() ? sentinels : servers)
                    .add(new RealServer(slots.get(index), ports.get(index), plan, PortTranslation.of(ports)));
            register(slots.get(index));
        }
        ServerFiles files = new ServerFiles(plan, ports, processes.children());
        for (int index = 0; index < ports.size(); index++) {
            List<String> command = new ArrayList<>(
                    List.of(program.toString(), files.write(index).toString()));
            if (ports.get(index).isSentinel()) {
                command.add("--sentinel");
            }
            processes.define(ports.get(index).name(), command, Process::destroy);
        }
        processes.start(() -> "");
        live.await("all servers serve their keys, and all replicas have their data", this::hasRecovered);
        live.markUp();
    }

    @Override
    public String name() {
        return RedisProgram.REAL;
    }

    // Reference redis#real-servers: With real servers, the testkit refuses power loss, `wipe()`, `lose-data`, slow
    // nodes, faults of disks and clocks, `freezeTopology()`, `evict`, `lostWrites()` and the [recording of
    // requests](../checks.md#histories). A fault cannot wait for an event inside a real server.
    // Reference redis#real-servers: With real servers, the testkit does not know which jobs a list or stream has
    // received. So it cannot [check that each job was done](../checks.md#effects).
    @Override
    public Set<Capability> capabilities() {
        return ProcessEngine.capabilitiesWith();
    }

    @Override
    public long evict(Predicate<Bytes> keys) {
        throw unsupported("the eviction of a chosen key");
    }

    @Override
    public Topology topology() {
        return new Topology(
                List.copyOf(servers),
                new Sentinels(sentinels, plan().sentinels().masterName()));
    }

    @Override
    public InjectedFault freezeTopology(String node) {
        throw unsupported("a frozen topology");
    }

    @Override
    public List<LossStory> lostWrites() {
        throw unsupported("a list of lost writes");
    }

    /** Compares each replica with its master, when both have stood at the same offset during the comparison. */
    @Override
    public CheckResult check() {
        List<Anomaly> anomalies = new ArrayList<>();
        processes
                .live()
                .defects()
                .forEach(defect -> anomalies.add(new Anomaly("defect", "the testkit itself failed: " + defect)));
        int comparedCount = 0;
        for (RealServer master : servers) {
            for (int number : topology().replicasOf(master.address())) {
                RealServer replica = servers.get(number - 1);
                Optional<Boolean> isEqual = Polling.ask(
                        replica.slot().name() + " has caught up",
                        CATCH_UP_LIMIT,
                        () -> compare(master, replica),
                        Optional::isPresent);
                comparedCount += isEqual.isPresent() ? 1 : 0;
                if (!isEqual.orElse(true)) {
                    anomalies.add(new Anomaly(
                            "diverged-replica",
                            replica.slot().name() + " has caught up with its master "
                                    + master.slot().name() + ", but has other data"));
                }
            }
        }
        return NothingComparedException.unless(
                comparedCount > 0,
                new CheckResult(
                        anomalies,
                        comparedCount + " replicas were compared with their masters; engine " + name()
                                + " does not look for lost writes"),
                "engine " + name()
                        + " compares only replicas with their masters (expected: a replica that has caught up)");
    }

    /** A key that expires during the comparison moves the offset, so it cannot count as a difference. */
    private static Optional<Boolean> compare(RealServer master, RealServer replica) {
        Optional<Long> before = offset(master);
        boolean hasCaughtUp = before.isPresent() && before.equals(offset(replica));
        Optional<String> original = master.ask("DEBUG", "DIGEST");
        Optional<String> copy = replica.ask("DEBUG", "DIGEST");
        return hasCaughtUp && original.isPresent() && copy.isPresent() && before.equals(offset(master))
                ? Optional.of(original.equals(copy))
                : Optional.empty();
    }

    private static Optional<Long> offset(RealServer server) {
        return server.role().filter(ServerRole::hasData).map(ServerRole::offset);
    }

    @Override
    protected void closeNodes() {
        try {
            processes.close();
        } finally {
            super.closeNodes();
        }
    }
}
