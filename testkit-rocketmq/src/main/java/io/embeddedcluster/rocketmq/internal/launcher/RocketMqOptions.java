package io.embeddedcluster.rocketmq.internal.launcher;

import io.embeddedcluster.internal.command.LaunchedSystem;
import io.embeddedcluster.rocketmq.RocketMqCluster;
import io.embeddedcluster.rocketmq.RocketMqClusterBuilder;
import io.embeddedcluster.rocketmq.internal.catalog.NodeFaults;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options that describe the RocketMQ cluster of a program. */
@Command(name = "rocketmq", description = "RocketMQ name servers and brokers.")
public final class RocketMqOptions implements LaunchedSystem {

    @Option(names = "--name-servers", paramLabel = "<n>", description = "Number of name servers; 1 by default.")
    private int nameServerCount = 1;

    @Option(names = "--groups", paramLabel = "<n>", description = "Number of groups of brokers; 1 by default.")
    private int groupCount = 1;

    @Option(
            names = "--replicas",
            paramLabel = "<n>",
            description = "Brokers in each group, with the master; 1 by default.")
    private int replicaCount = 1;

    @Option(
            names = "--topic",
            paramLabel = "<name[:queues]>",
            description = "A topic, by default with 4 queues in each group; repeatable.")
    private List<String> topics = new ArrayList<>();

    @Option(
            names = "--config",
            paramLabel = "<key=value>",
            description = "A config of all nodes, by RocketMQ's name; repeatable.")
    private Map<String, String> config = new LinkedHashMap<>();

    @Option(
            names = "--port",
            paramLabel = "<port>",
            description = "The port of the first name server; any free port by default.")
    private int port;

    @Override
    public Launched start(long seed, boolean hasHistory) {
        RocketMqClusterBuilder builder = RocketMqCluster.builder()
                .nameServers(nameServerCount)
                .groups(groupCount)
                .replicasPerGroup(replicaCount)
                .port(port)
                .seed(seed)
                .history(hasHistory);
        topics.forEach(builder::topic);
        config.forEach(builder::config);
        RocketMqCluster rocket = builder.start();
        return new Launched(
                rocket,
                List.of(NodeFaults.NAME_SERVER_KEY + "=" + rocket.nameServerAddress()),
                new RocketMqCommands(rocket).table());
    }
}
