package io.embeddedcluster.redis.internal.real;

import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.engine.process.ChildProcesses;
import io.embeddedcluster.internal.host.RandomStreams;
import io.embeddedcluster.redis.internal.command.RenamedCommands;
import io.embeddedcluster.redis.internal.data.RandomId;
import io.embeddedcluster.redis.internal.engine.ServerPlan;
import io.embeddedcluster.redis.internal.sentinel.SentinelSeat;
import io.embeddedcluster.redis.internal.sentinel.SentinelSpec;
import io.embeddedcluster.redis.internal.slots.ClusterPlan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Writes the files with which real servers start. The servers of a cluster know one another from the start. */
record ServerFiles(ServerPlan plan, List<ServerPorts> servers, ChildProcesses children) {

    /** {@return the configuration file of a server} */
    Path write(int index) {
        ServerPorts ports = servers.get(index);
        try {
            Path folder = Files.createDirectories(
                    children.folder().resolve(ports.name().value()));
            if (plan.isCluster()) {
                Files.write(folder.resolve("nodes.conf"), nodes(index));
            }
            return Files.write(folder.resolve("redis.conf"), config(index, folder));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the files of " + ports.name(), e);
        }
    }

    // Reference redis#real-servers: Sentinels, users and the configs of your test also work on real servers. The
    // exceptions are `aof-sync-on-wait` and the configs `cluster-announce-…`.
    private List<String> config(int index, Path folder) {
        ServerPorts ports = servers.get(index);
        List<String> lines = new ArrayList<>(List.of(
                "bind " + LiveNodes.ADDRESS,
                "port " + ports.process(),
                "dir " + quoted(folder.toString()),
                "pidfile " + quoted(children.pidFile(ports.name().value()).toString())));
        lines.addAll(ports.isSentinel() ? ofSentinel(ports) : ofServer(index));
        return lines;
    }

    private List<String> ofSentinel(ServerPorts own) {
        SentinelSpec spec = plan.sentinels();
        List<String> lines = new ArrayList<>(List.of(
                "sentinel myid " + SentinelSeat.id(own.announced()),
                "sentinel announce-ip " + spec.host(),
                "sentinel announce-port " + own.announced()));
        if (spec.resolvesHostnames()) {
            lines.add("sentinel resolve-hostnames yes");
            lines.add("sentinel announce-hostnames " + (spec.announcesHostnames() ? "yes" : "no"));
        }
        BiConsumer<String, Object> ofMaster =
                (name, value) -> lines.add("sentinel " + name + " " + spec.masterName() + " " + value);
        ofMaster.accept("monitor", address(servers.get(0)) + " " + spec.quorum());
        ofMaster.accept("down-after-milliseconds", spec.downAfterMillis());
        ofMaster.accept("failover-timeout", spec.failoverTimeoutMillis());
        ofMaster.accept("parallel-syncs", spec.parallelSyncCount());
        spec.renamed()
                .newNames()
                .forEach((command, name) -> ofMaster.accept(RenamedCommands.SETTING, command + " " + quoted(name)));
        if (!plan.operatorLogin().isEmpty()) {
            ofMaster.accept("auth-user", plan.operatorLogin().get(0));
            ofMaster.accept("auth-pass", quoted(plan.operatorLogin().get(1)));
        }
        for (ServerPorts peer : servers.subList(1, servers.size())) {
            if (!peer.isSentinel()) {
                ofMaster.accept("known-replica", address(peer));
            } else if (!peer.equals(own)) {
                ofMaster.accept("known-sentinel", address(peer) + " " + SentinelSeat.id(peer.announced()));
            }
        }
        spec.password().ifPresent(password -> lines.add("requirepass " + quoted(password)));
        return lines;
    }

    private String address(ServerPorts node) {
        return plan.sentinels().host() + " " + node.announced();
    }

    private List<String> ofServer(int index) {
        ServerPorts ports = servers.get(index);
        List<String> lines = new ArrayList<>(List.of(
                "save \"\"",
                "enable-debug-command local",
                "repl-diskless-sync-delay 0",
                "replica-announce-port " + ports.announced()));
        if (plan.isCluster()) {
            lines.addAll(List.of(
                    "cluster-enabled yes",
                    "cluster-port " + ports.processBus(),
                    "cluster-announce-ip " + LiveNodes.ADDRESS,
                    "cluster-announce-port " + ports.announced(),
                    "cluster-announce-bus-port " + ports.announcedBus()));
        } else if (index > 0) {
            lines.add("replicaof " + address(servers.get(0)));
        }
        if (!plan.operatorLogin().isEmpty()) {
            lines.addAll(List.of(
                    "masteruser " + plan.operatorLogin().get(0),
                    "masterauth " + quoted(plan.operatorLogin().get(1))));
        }
        plan.users()
                .forEach(user -> lines.add("user " + quoted(user.name()) + " "
                        + user.rules().stream().map(ServerFiles::quoted).collect(Collectors.joining(" "))));
        plan.config().forEach((name, value) -> {
            if (!name.equals(RenamedCommands.SETTING)) {
                lines.add(name + " " + quoted(value));
            }
        });
        renamedCommands(plan)
                .newNames()
                .forEach((command, name) -> lines.add(RenamedCommands.SETTING + " " + command + " " + quoted(name)));
        return lines;
    }

    // Reference redis#renamed-commands: On [real servers](#real-servers), `COMMAND` still lists a command that
    // `rename-command` has disabled. A fault there cannot select a command by its new name.
    /** {@return the names of the commands on real servers} A disabled command gets a name, because checks and faults still need it. */
    static RenamedCommands renamedCommands(ServerPlan plan) {
        Map<String, String> names =
                new TreeMap<>(RenamedCommands.parse(plan.config().getOrDefault(RenamedCommands.SETTING, ""))
                        .newNames());
        names.replaceAll((command, name) -> name.isEmpty() ? "TESTKIT-" + command : name);
        return new RenamedCommands(names);
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
    }

    /** The file has the lines of {@code CLUSTER NODES}. */
    private List<String> nodes(int own) {
        List<String> lines = new ArrayList<>();
        int masterCount = plan.masterCount();
        for (int index = 0; index < servers.size(); index++) {
            int master = index % masterCount;
            String role = index == master
                    ? "master - 0 0 " + (master + 1) + " connected " + ClusterPlan.slotsOf(master, masterCount)
                    : "slave " + id(master) + " 0 0 " + (master + 1) + " connected";
            lines.add(id(index) + " " + LiveNodes.ADDRESS + ":"
                    + servers.get(index).announced() + "@" + servers.get(index).announcedBus()
                    + (index == own ? " myself," : " ") + role);
        }
        lines.add("vars currentEpoch " + masterCount + " lastVoteEpoch 0");
        return lines;
    }

    private String id(int index) {
        return RandomId.next(new RandomStreams(plan.seed()).stream("id " + index));
    }
}
