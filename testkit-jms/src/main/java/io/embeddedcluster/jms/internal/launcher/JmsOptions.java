package io.embeddedcluster.jms.internal.launcher;

import io.embeddedcluster.internal.command.LaunchedSystem;
import io.embeddedcluster.jms.JmsBroker;
import io.embeddedcluster.jms.JmsCluster;
import io.embeddedcluster.jms.JmsClusterBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options that describe the JMS brokers of a program. */
@Command(name = "jms", description = "Artemis or ActiveMQ Classic.")
public final class JmsOptions implements LaunchedSystem {

    @Option(names = "--broker", paramLabel = "<name>", description = "artemis, which is the default, or classic.")
    private JmsBroker broker = JmsBroker.ARTEMIS;

    @Option(names = "--nodes", paramLabel = "<n>", description = "Number of brokers: 1 by default, or 2 for a pair.")
    private int nodeCount = 1;

    @Option(names = "--queue", paramLabel = "<name>", description = "A durable queue; repeatable.")
    private List<String> queues = new ArrayList<>();

    @Option(names = "--topic", paramLabel = "<name>", description = "A topic; repeatable.")
    private List<String> topics = new ArrayList<>();

    @Option(
            names = "--config",
            paramLabel = "<key=value>",
            description = "A config of all brokers, by the broker's own name; repeatable.")
    private Map<String, String> config = new LinkedHashMap<>();

    @Option(
            names = "--port",
            paramLabel = "<port>",
            description = "The port of the first broker, for all protocols; any free port by default.")
    private int port;

    @Override
    public Launched start(long seed, boolean hasHistory) {
        JmsClusterBuilder builder = JmsCluster.builder()
                .broker(broker)
                .nodes(nodeCount)
                .port(port)
                .seed(seed)
                .history(hasHistory);
        queues.forEach(builder::queue);
        topics.forEach(builder::topic);
        config.forEach(builder::config);
        JmsCluster jms = builder.start();
        List<String> lines = List.of(
                "jms.nodes=" + jms.addresses(),
                "jms.url=" + jms.url(),
                "jms.openwire.url=" + jms.openWireUrl(),
                "jms.amqp.url=" + jms.amqpUrl());
        return new Launched(jms, lines, new JmsCommands(jms).table());
    }
}
