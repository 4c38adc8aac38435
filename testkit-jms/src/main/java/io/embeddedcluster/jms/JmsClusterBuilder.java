package io.embeddedcluster.jms;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.config.SettingNames;
import io.embeddedcluster.internal.engine.BuilderWithDefaults;
import io.embeddedcluster.internal.fault.RunningClusters;
import io.embeddedcluster.internal.history.HistorySetting;
import io.embeddedcluster.jms.internal.engine.ClusterPlan;
import io.embeddedcluster.jms.internal.engine.JmsEngine;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The settings of a cluster, which {@link #start()} starts. {@link JmsCluster#builder()} makes a builder. Threading: one thread. */
public final class JmsClusterBuilder extends BuilderWithDefaults {

    /** The number of brokers in one cluster: an active broker and its backup. The builder refuses a higher number. */
    @Limit("JMS")
    private static final int MOST_NODES = 2;

    private static final int MOST_PORT = 65_535;

    private final Set<String> queues = new LinkedHashSet<>();
    private final Set<String> topics = new LinkedHashSet<>();
    private final Map<String, String> config = new LinkedHashMap<>();
    private final Map<String, String> logins = new LinkedHashMap<>();
    private JmsBroker broker = JmsBroker.ARTEMIS;
    private int nodeCount = 1;
    private int port;
    private boolean hasHistory;
    private long seed;

    JmsClusterBuilder() {}

    /** Selects the broker; Artemis by default. */
    public JmsClusterBuilder broker(JmsBroker broker) {
        this.broker = Objects.requireNonNull(broker, "broker");
        return this;
    }

    /**
     * Sets the number of brokers.
     *
     * @param count 1, which is the default, or 2 for a pair
     */
    public JmsClusterBuilder nodes(int count) {
        if (count < 1 || count > MOST_NODES) {
            throw new IllegalArgumentException("nodes: " + count + " (expected: 1, or 2 for a pair)");
        }
        nodeCount = count;
        return this;
    }

    /** Adds a durable queue. The brokers create other queues when a client first uses them. */
    public JmsClusterBuilder queue(String name) {
        queues.add(requireName("queue", name));
        return this;
    }

    /** Adds a topic. The brokers create other topics when a client first uses them. */
    public JmsClusterBuilder topic(String name) {
        topics.add(requireName("topic", name));
        return this;
    }

    private static String requireName(String kind, String name) {
        if (!name.matches("[^\\s,*#>]+") || name.contains("::")) {
            throw new IllegalArgumentException(
                    kind + ": \"" + name + "\" (expected: one name, without spaces and wildcards)");
        }
        return name;
    }

    /** Adds a user with all rights. The brokers then refuse each client that does not log in as such a user. By default, they accept each client. */
    public JmsClusterBuilder login(String user, String password) {
        logins.put(Objects.requireNonNull(user, "user"), Objects.requireNonNull(password, "password"));
        return this;
    }

    /**
     * Sets a config of all brokers, by the broker's own name for it. {@link #start()} refuses a name that the broker does not know.
     *
     * <p>Artemis takes broker properties. Classic takes the XML attributes of {@code <broker>} and of the default
     * {@code <policyEntry>}. The testkit also refuses the settings for folders, connectors, clusters and security.
     */
    public JmsClusterBuilder config(String name, String value) {
        config.put(Objects.requireNonNull(name, "name"), Objects.requireNonNull(value, "value"));
        return this;
    }

    /**
     * Fixes the port of the first broker, for programs that cannot be told an address.
     *
     * @param port 0 for any free port, which is the default
     */
    public JmsClusterBuilder port(int port) {
        if (port < 0 || port > MOST_PORT) {
            throw new IllegalArgumentException("port: " + port + " (expected: 0 to " + MOST_PORT + ")");
        }
        this.port = port;
        return this;
    }

    /** Decides whether the nodes record the {@linkplain JmsCluster#history() history} of their clients from the start; false by default. */
    public JmsClusterBuilder history(boolean isRecorded) {
        hasHistory = isRecorded;
        return this;
    }

    /** Sets the seed of the faults. The brokers have their own threads and clocks, so a seed does not repeat their work. By default, each start has another seed. */
    public JmsClusterBuilder seed(long seed) {
        this.seed = seed;
        return this;
    }

    /**
     * Starts the brokers. Returns when the first broker serves clients, and the second broker can take over.
     *
     * @throws IllegalArgumentException if the broker refuses a config
     * @throws IllegalStateException if a fixed port is taken, if the broker's library is missing or too old, or if a broker ends during its start
     */
    public JmsCluster start() {
        SettingNames.check();
        boolean isRecorded = HistorySetting.isOn(Map.of()) || hasHistory;
        ClusterPlan plan = new ClusterPlan(
                broker == JmsBroker.ARTEMIS, nodeCount, List.copyOf(queues), List.copyOf(topics), config, logins, port);
        JmsEngine engine = JmsEngine.start(plan, seed, defaultSettings());
        if (isRecorded) {
            engine.history().start();
        }
        return RunningClusters.add(new JmsCluster(engine));
    }
}
