package io.embeddedcluster.rabbitmq.internal.real;

import io.embeddedcluster.internal.config.ShownConfigs;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.engine.process.ChildProcesses;
import io.embeddedcluster.rabbitmq.internal.cluster.Alarm;
import io.embeddedcluster.rabbitmq.internal.cluster.Ids;
import io.embeddedcluster.rabbitmq.internal.engine.ClusterPlan;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * The folder of one real node, and the command that starts the node. The node reads no settings of the machine or of its user.
 *
 * @spec https://www.rabbitmq.com/docs/configure Configuration
 */
record NodeFiles(ChildProcesses children, NodePorts ports) {

    private static final String AGENT = "agent.erl";

    /** The shell writes its process id, and then becomes the node. */
    private static final String STARTER = "echo $$ > \"$0\" && cd \"$HOME\" && exec \"$@\"";

    /** A node starts a second Erlang to find its cluster, which must inherit these flags. */
    private static final String ERLANG_FLAGS =
            "-start_epmd false -kernel inet_dist_use_interface {127,0,0,1} +S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none";

    /** Writes the files that all nodes share. */
    static void writeShared(ChildProcesses children) {
        try (InputStream agent = Objects.requireNonNull(NodeFiles.class.getResourceAsStream(AGENT))) {
            Files.copy(agent, children.folder().resolve(AGENT));
            Path cookie = Files.writeString(
                    children.folder().resolve(".erlang.cookie"),
                    UUID.randomUUID().toString());
            Files.setPosixFilePermissions(cookie, PosixFilePermissions.fromString("r--------"));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the files of the nodes", e);
        }
    }

    private Path folder() {
        return children.folder().resolve(ports.name().value());
    }

    /** {@return the folder with all that the node stores} */
    Path data() {
        return folder().resolve("data");
    }

    // Reference rabbitmq#real-nodes: a network split, a paused node | Real nodes notice this only after a minute. To
    // shorten this time, set `config = "net_ticktime=8"` in `@EmbeddedRabbit`
    /** Writes the settings of this node. */
    void write(ClusterPlan plan) {
        List<String> lines = new ArrayList<>(List.of(
                "listeners.tcp.1 = " + LiveNodes.ADDRESS + ":" + ports.amqp(),
                "management.tcp.ip = " + LiveNodes.ADDRESS,
                "management.tcp.port = " + ports.http(),
                "log.console.level = warning"));
        if (plan.nodeCount() > 1) {
            lines.add("cluster_formation.peer_discovery_backend = classic_config");
            IntStream.rangeClosed(1, plan.nodeCount())
                    .forEach(number -> lines.add("cluster_formation.classic_config.nodes." + number + " = "
                            + NodePorts.erlangName(Ids.name(number))));
        }
        plan.config().explicit().forEach((name, value) -> lines.add(name + " = " + quoted(name, value)));
        try {
            Files.createDirectories(folder());
            Files.write(folder().resolve("rabbitmq.conf"), lines);
            Files.writeString(folder().resolve("plugins"), "[rabbitmq_management].\n");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the files of " + ports.name(), e);
        }
    }

    private static String quoted(String name, String value) {
        if (value.isEmpty() || value.chars().anyMatch(each -> each == '\'' || each == '\\' || each < ' ')) {
            throw new IllegalArgumentException(name + ": \"" + ShownConfigs.value(name, value)
                    + "\" (expected: a value that rabbitmq.conf can hold, which is one line without ' and \\)");
        }
        return value.contains("#") || !value.strip().equals(value) ? "'" + value + "'" : value;
    }

    // Reference rabbitmq#real-nodes: your machine | the nodes listen only on 127.0.0.1, and read no settings of the
    // machine. Their processes and files vanish even if the JVM is killed
    /** {@return the command that starts the node} */
    List<String> command(RabbitProgram program) {
        List<String> command = new ArrayList<>(List.of("env"));
        System.getenv().keySet().stream()
                .filter(name -> name.startsWith("RABBITMQ_") || name.startsWith("ERL_"))
                .forEach(name -> command.addAll(List.of("-u", name)));
        command.addAll(List.of(
                "PATH=" + program.searchPath(),
                "HOME=" + children.folder(),
                "TERM=dumb", // no colours in the output
                "ERL_AFLAGS=" + ERLANG_FLAGS,
                "ERL_CRASH_DUMP_SECONDS=0",
                "ERL_EPMD_PORT=" + ports.mapper(),
                "RABBITMQ_ALLOW_INPUT=true", // otherwise the script runs Erlang as its child
                "RABBITMQ_SCHEDULER_BIND_TYPE=u", // otherwise all nodes share the first core
                "RABBITMQ_NODENAME=" + NodePorts.erlangName(ports.name()),
                "RABBITMQ_DIST_PORT=" + ports.distribution(),
                "RABBITMQ_CONFIG_FILE=" + folder().resolve("rabbitmq.conf"),
                "RABBITMQ_CONF_ENV_FILE=" + folder().resolve("no-env.conf"),
                "RABBITMQ_CONFIG_FILES=" + folder().resolve("no-more.conf"),
                "RABBITMQ_ADVANCED_CONFIG_FILE=" + folder().resolve("no-advanced.config"),
                "RABBITMQ_ENABLED_PLUGINS_FILE=" + folder().resolve("plugins"),
                "RABBITMQ_MNESIA_BASE=" + data(),
                "RABBITMQ_LOG_BASE=" + folder(),
                "RABBITMQ_LOGS=-",
                "TESTKIT_FOLDER=" + folder(),
                "TESTKIT_PORT=" + ports.agent()));
        command.addAll(List.of(
                "sh", "-c", STARTER, children.pidFile(ports.name().value()).toString()));
        command.addAll(List.of(program.script().toString(), "-noinput", "+B", "i"));
        // By default, a channel looks for late acknowledgements only once a minute.
        // Reference rabbitmq#real-nodes: the consumer timeout | the nodes check it five times a second. RabbitMQ's
        // default is once a minute
        command.addAll(List.of("-rabbit", "channel_tick_interval", "200"));
        command.addAll(
                List.of("-eval", "{ok, _} = file:script(filename:join(os:getenv(\"HOME\"), \"" + AGENT + "\"))"));
        return command;
    }

    /** Writes or deletes the file that tells the agent to raise an alarm. */
    void mark(Alarm alarm, boolean isRaised) {
        Path file = folder().resolve(alarm.word() + ".alarm");
        try {
            if (isRaised) {
                Files.writeString(file, "");
            } else {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot change the alarms of " + ports.name(), e);
        }
    }
}
