package io.embeddedcluster.rabbitmq;

import io.embeddedcluster.internal.config.SettingNames;
import io.embeddedcluster.internal.engine.BuilderWithDefaults;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.fault.RunningClusters;
import io.embeddedcluster.internal.history.HistorySetting;
import io.embeddedcluster.internal.journal.Log;
import io.embeddedcluster.rabbitmq.internal.cluster.Ids;
import io.embeddedcluster.rabbitmq.internal.cluster.RabbitConfig;
import io.embeddedcluster.rabbitmq.internal.definitions.Accounts;
import io.embeddedcluster.rabbitmq.internal.definitions.UnsupportedParts;
import io.embeddedcluster.rabbitmq.internal.engine.ClusterPlan;
import io.embeddedcluster.rabbitmq.internal.engine.ConfigFile;
import io.embeddedcluster.rabbitmq.internal.engine.EngineChoice;
import io.embeddedcluster.rabbitmq.internal.engine.InputFile;
import io.embeddedcluster.rabbitmq.internal.engine.NodesEngine;
import io.embeddedcluster.rabbitmq.internal.real.RealRabbitEngine;
import io.embeddedcluster.rabbitmq.internal.topology.QueueArguments;
import io.embeddedcluster.rabbitmq.internal.topology.QueueKind;
import io.embeddedcluster.rabbitmq.internal.topology.RabbitRelease;
import io.embeddedcluster.rabbitmq.internal.wire.AmqpException;
import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;
import io.embeddedcluster.rabbitmq.internal.wire.FieldValue;
import io.embeddedcluster.rabbitmq.internal.wire.Table;
import io.embeddedcluster.rabbitmq.internal.wire.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The settings of a cluster, which {@link #start()} starts. {@link RabbitCluster#builder()} makes a builder. Threading: one thread. */
public final class RabbitClusterBuilder extends BuilderWithDefaults {

    private static final Log LOG = Log.of(RabbitClusterBuilder.class);
    private static final int MOST_PORT = 65_535;
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,18}");

    private final Map<String, String> config = new TreeMap<>();
    private final List<ClientMethod.DeclareQueue> queues = new ArrayList<>();
    private int nodeCount = 3;
    private Optional<RabbitRelease> release = Optional.empty();
    private boolean hasDelayedPlugin;
    private Optional<String> definitions = Optional.empty();
    private ConfigFile configFile = new ConfigFile(Map.of());
    private boolean skipsUnsupported;
    private boolean hasTls;
    private int port;
    private int httpPort;
    private Optional<String> engine = Optional.empty();
    private boolean hasHistory;
    private long seed;

    RabbitClusterBuilder() {}

    /**
     * Sets the number of nodes.
     *
     * @param count 1 to 7; 3 by default
     */
    public RabbitClusterBuilder nodes(int count) {
        if (count < 1 || count > Ids.MOST_NODES) {
            throw new IllegalArgumentException("nodes: " + count + " (expected: 1 to " + Ids.MOST_NODES + ")");
        }
        nodeCount = count;
        return this;
    }

    /**
     * Lets the nodes answer as another release, with its delivery limit, its order of messages and its headers.
     *
     * @param version {@code 3.13}, {@code 4.3}, or {@code 4.2}, which is the default
     * @throws IllegalArgumentException if the nodes do not serve this release
     */
    public RabbitClusterBuilder rabbitVersion(String version) {
        release = Optional.of(RabbitRelease.named(version));
        return this;
    }

    /**
     * Enables a plugin.
     *
     * <p>With the plugin for delayed messages, an exchange of the type {@code x-delayed-message} follows these rules. RabbitMQ 4.3 has no
     * such plugin.
     *
     * <ul>
     *   <li>The exchange keeps a delayed message only on the node of the publisher. So the message is not delivered while this node is
     *       down.
     *   <li>The node confirms a delayed message before the message is on the disk.
     *   <li>The rollback of a transaction does not cancel a delayed message.
     *   <li>If the message is {@code mandatory}, the publisher gets it back at once, although the exchange still delivers it later.
     *   <li>The exchange routes the message by the bindings that exist when the delay ends.
     * </ul>
     *
     * @param name {@code rabbitmq_delayed_message_exchange}
     * @throws IllegalArgumentException if the nodes have no such plugin
     */
    public RabbitClusterBuilder plugin(String name) {
        if (!name.equals(RabbitConfig.DELAYED_PLUGIN)) {
            throw new IllegalArgumentException("plugin: " + name + " (expected: " + RabbitConfig.DELAYED_PLUGIN + ")");
        }
        hasDelayedPlugin = true;
        return this;
    }

    /** Adds a quorum queue. */
    public RabbitClusterBuilder queue(String name) {
        return queue(name, QueueType.QUORUM, Map.of());
    }

    /**
     * Adds a durable queue. The first queue begins on the first node, the second queue on the second node, and so on.
     *
     * @param arguments such as {@code x-max-length}; digits become a number, and {@code true} and {@code false} a boolean
     */
    public RabbitClusterBuilder queue(String name, QueueType type, Map<String, String> arguments) {
        if (name.isEmpty() || Text.bytes(name).length > AmqpException.MOST_TEXT_BYTES) {
            throw new IllegalArgumentException(
                    "queue: \"" + name + "\" (expected: a name of 1 to " + AmqpException.MOST_TEXT_BYTES + " bytes)");
        }
        Map<String, FieldValue> fields = new TreeMap<>(Map.of(
                QueueArguments.TYPE,
                FieldValue.of(QueueKind.valueOf(type.name()).word())));
        arguments.forEach(
                (key, text) -> fields.put(key, key.startsWith("x-dead-letter-") ? FieldValue.of(text) : value(text)));
        queues.add(new ClientMethod.DeclareQueue(name, false, true, false, false, false, new Table(fields)));
        return this;
    }

    private static FieldValue value(String text) {
        if (text.equals("true") || text.equals("false")) {
            return new FieldValue.Flag(Boolean.parseBoolean(text));
        }
        return NUMBER.matcher(text).matches() ? FieldValue.of(Long.parseLong(text)) : FieldValue.of(text);
    }

    /**
     * Sets a config of all nodes, with its name in {@code rabbitmq.conf}.
     *
     * @throws IllegalArgumentException if the nodes have no such config, or if it does not take the value
     */
    public RabbitClusterBuilder config(String name, String value) {
        config.putAll(new RabbitConfig(Map.of(name, value)).explicit());
        return this;
    }

    /**
     * Imports a file that RabbitMQ 3 or 4 has exported, before the cluster declares its {@linkplain #queue(String) queues}.
     * If the file has users, they replace {@code guest}, and the {@linkplain RabbitCluster#user() default user} is {@code testkit}.
     *
     * <p>The nodes import users with a password or a hash (SHA-256, SHA-512, MD5), virtual hosts, permissions, topic permissions, policies,
     * operator policies, the cluster's name, exchanges, queues and bindings. Regular expressions have Java's syntax.
     *
     * <p>The nodes refuse streams, shovels, federation, the exchange types of missing plugins, tracing, the limits of users and virtual
     * hosts, and {@code ha-mode} unless the release is 3.13. {@link #skipUnsupported} skips these parts.
     *
     * <p>The default user is an administrator. A {@code default_user} in your config exists beside the users of the file. It gets all
     * rights in each imported virtual host, unless the file gives it other rights. If the file changes the password of this user, also set
     * this password in {@code default_pass}, so that injected clients can log in.
     *
     * @param location a resource of the class path, or else the path of a file
     * @throws IllegalArgumentException if there is no such resource or file
     */
    public RabbitClusterBuilder definitions(String location) {
        definitions = Optional.of(InputFile.read("definitions", location));
        return this;
    }

    /**
     * Takes the configs of a {@code rabbitmq.conf}. A {@link #config} replaces the line with its name.
     *
     * <p>The testkit does not read the file that {@code load_definitions} names, so you must pass your copy of it to {@link #definitions}.
     *
     * <p>The testkit refuses a file with a carriage return without a line feed, a no-break space or another invisible character, and names
     * the line. RabbitMQ would take such a character for a part of the value or comment. These characters are allowed inside single quotes.
     * In a comment, all but the carriage return are allowed.
     *
     * @param location a resource of the class path, or else the path of a file
     * @throws IllegalArgumentException if there is no such resource or file, or if a line is malformed
     */
    public RabbitClusterBuilder configFile(String location) {
        configFile = ConfigFile.read(location);
        return this;
    }

    /**
     * Decides whether the start skips the parts of the {@link #configFile} and the {@link #definitions} that the testkit lacks. By default,
     * it refuses them. {@link RabbitCluster#warnings()} names each skipped part.
     *
     * <p>The start also skips the bindings of a skipped exchange or stream. If only one setting of a user, a virtual host or a policy is
     * refused, its other settings still apply. The cluster still does not start if the definitions have a mistake, or have {@code stream}
     * as a default queue type.
     */
    public RabbitClusterBuilder skipUnsupported(boolean skips) {
        skipsUnsupported = skips;
        return this;
    }

    /** Decides whether clients of AMQP must use TLS; false by default. They must trust the {@link RabbitCluster#trustedCertificate()}. */
    public RabbitClusterBuilder tls(boolean isRequired) {
        hasTls = isRequired;
        return this;
    }

    /**
     * Fixes the AMQP port of the first node, for programs that cannot be told an address.
     *
     * @param port 0 for any free port, which is the default
     */
    public RabbitClusterBuilder port(int port) {
        this.port = requirePort("port", port);
        return this;
    }

    /**
     * Fixes the port of the first node's management API.
     *
     * @param port 0 for any free port, which is the default
     */
    public RabbitClusterBuilder httpPort(int port) {
        httpPort = requirePort("httpPort", port);
        return this;
    }

    private static int requirePort(String name, int port) {
        if (port < 0 || port > MOST_PORT) {
            throw new IllegalArgumentException(name + ": " + port + " (expected: 0 to " + MOST_PORT + ")");
        }
        return port;
    }

    /**
     * Selects which nodes run. By default, the setting {@code embeddedrabbit.engine} decides.
     *
     * @param name {@code embedded} for the nodes of the testkit, or {@code rabbitmq} for processes of {@code rabbitmq-server}
     * @throws IllegalArgumentException if there is no such engine
     */
    public RabbitClusterBuilder engine(String name) {
        engine = Optional.of(EngineChoice.require("engine", name));
        return this;
    }

    /** Decides whether the nodes record the {@linkplain RabbitCluster#history() history} of their clients from the start; false by default. */
    public RabbitClusterBuilder history(boolean isRecorded) {
        hasHistory = isRecorded;
        return this;
    }

    /** Sets the seed of all random choices. By default, each start has another seed. */
    public RabbitClusterBuilder seed(long seed) {
        this.seed = seed;
        return this;
    }

    /**
     * Starts the nodes, and returns when they serve clients and have their queues.
     *
     * @throws IllegalArgumentException if the nodes refuse a queue, the config file or the definitions, or if the engine lacks the history, the release or the plugin
     * @throws IllegalStateException if a fixed port is taken, or if the machine lacks the program of the engine {@code rabbitmq}
     */
    public RabbitCluster start() {
        SettingNames.check();
        boolean isRecorded = HistorySetting.isOn(Map.of()) || hasHistory;
        ClusterPlan plan = plan();
        plan.warnings().forEach(LOG::warn);
        if (engine.orElseGet(() -> EngineChoice.of(defaultSettings())).equals(EngineChoice.REAL)) {
            if (isRecorded) {
                throw new IllegalArgumentException(
                        "history: true with the engine rabbitmq (expected: the engine embedded, which alone has it)");
            }
            if (release.isPresent() || hasDelayedPlugin) {
                throw new IllegalArgumentException(
                        (release.isPresent() ? "rabbitVersion" : "plugin")
                                + " with the engine rabbitmq (expected: the engine embedded; a real node has the release of its program, and only the management plugin)");
            }
            return RunningClusters.add(new RabbitCluster(RealRabbitEngine.start(plan, seed, defaultSettings())));
        }
        NodesEngine nodes = new NodesEngine(new LiveNodes(LiveNodes.seedFor(seed)), plan);
        if (isRecorded) {
            nodes.history().start();
        }
        return RunningClusters.add(new RabbitCluster(nodes));
    }

    private Map<String, String> settings() {
        Map<String, String> all = configFile.with(config);
        // RabbitMQ creates no guest if it starts with definitions.
        if (definitions.filter(json -> !Accounts.names(json, "users").isEmpty()).isPresent()
                && !all.containsKey("default_user")) {
            all.put("default_user", RabbitConfig.OWN_USER);
            all.putIfAbsent("default_pass", RabbitConfig.OWN_USER);
        }
        if (nodeCount == 1) { // No split can divide one node.
            all.putIfAbsent(RabbitConfig.PARTITION_HANDLING, RabbitConfig.PAUSE_MINORITY);
        }
        return all;
    }

    private ClusterPlan plan() {
        List<String> skipped = new ArrayList<>(configFile.unsupportedNames());
        if (!skipsUnsupported && !skipped.isEmpty()) {
            throw new IllegalArgumentException("configFile: the testkit has no " + String.join(", ", skipped)
                    + " (expected: a file without them, or skipUnsupported)");
        }
        if (configFile.pathOfDefinitions().isPresent() && definitions.isEmpty()) {
            throw new IllegalArgumentException(
                    "configFile: the file loads definitions from a path of its server (expected: your copy in definitions)");
        }
        RabbitConfig all = new RabbitConfig(release.orElse(RabbitRelease.DEFAULT), hasDelayedPlugin, settings());
        Optional<String> imported =
                definitions.map(json -> skipsUnsupported ? UnsupportedParts.removeFrom(json, all, skipped::add) : json);
        List<String> warnings = new ArrayList<>();
        if (!skipped.isEmpty()) {
            warnings.add("The start has skipped what the testkit lacks: " + String.join(", ", skipped));
        }
        if (imported.isPresent() && Accounts.changesPassword(imported.get(), all.user(), all.password())) {
            warnings.add("The definitions change the password of user '" + all.user()
                    + "', so injected clients cannot log in (expected: this password also in the config default_pass)");
        }
        return new ClusterPlan(nodeCount, all, queues, imported, hasTls, port, httpPort, warnings);
    }
}
