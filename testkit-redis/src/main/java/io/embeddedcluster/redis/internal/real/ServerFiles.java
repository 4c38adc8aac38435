package io.embeddedcluster.redis.internal.real;

import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.engine.process.ChildProcesses;
import io.embeddedcluster.internal.host.RandomStreams;
import io.embeddedcluster.redis.internal.slots.ClusterPlan;
import io.embeddedcluster.redis.internal.slots.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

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

    private List<String> config(int index, Path folder) {
        ServerPorts ports = servers.get(index);
        List<String> lines = new ArrayList<>(List.of(
                "bind " + LiveNodes.ADDRESS,
                "port " + ports.process(),
                "dir " + quoted(folder.toString()),
                "pidfile " + quoted(children.pidFile(ports.name().value()).toString()),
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
            lines.add("replicaof " + LiveNodes.ADDRESS + " " + servers.get(0).announced());
        }
        plan.password().ifPresent(password -> lines.add("masterauth " + quoted(password)));
        plan.config().forEach((name, value) -> lines.add(name + " " + quoted(value)));
        return lines;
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
        return NodeId.random(new RandomStreams(plan.seed()).stream("id " + index));
    }
}
