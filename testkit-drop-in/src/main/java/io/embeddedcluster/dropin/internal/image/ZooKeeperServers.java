package io.embeddedcluster.dropin.internal.image;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.ClusterBuilder;
import io.embeddedcluster.dropin.internal.command.MetadataShells;
import io.embeddedcluster.dropin.internal.command.Program;
import io.embeddedcluster.dropin.internal.served.Settings;
import io.embeddedcluster.internal.config.WrongInputException;
import io.embeddedcluster.world.RunningCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** One quorum node instead of a container of ZooKeeper. */
record ZooKeeperServers(Cluster ensemble, int port) implements Servers {
    /** The names in {@code zoo.cfg}, by the ends of the names of their variables. */
    private static final Map<String, String> CONFIGS = Map.of(
            "TICK_TIME", "tickTime",
            "INIT_LIMIT", "initLimit",
            "SYNC_LIMIT", "syncLimit",
            "MAX_CLIENT_CNXNS", "maxClientCnxns",
            "4LW_COMMANDS_WHITELIST", "4lw.commands.whitelist");

    // Reference drop-in#releases: ZooKeeper | 3.6 to 3.9 | For each of these tags, the testkit's server behaves as
    // ZooKeeper 3.9. Confluent's images work from Confluent Platform 7.0 on
    /** These releases have the same znodes, watches and sessions. */
    private static final Releases RELEASES = new Releases("ZooKeeper", List.of("3.6", "3.7", "3.8", "3.9"));

    static Servers start(Recipe recipe) {
        ImageName image = recipe.image();
        // Confluent Platform 7.0 has ZooKeeper 3.6.
        String unusedIsTheSame =
                RELEASES.of(image, image.release().filter(tag -> !image.is("confluentinc/.*") || tag < 700));
        recipe.requireCommand("zkServer.sh start-foreground");
        recipe.dropVariables(
                "ALLOW_ANONYMOUS_LOGIN|ZOO(KEEPER)?_(MY_ID|SERVER_ID|\\w*LOG4J_\\w+|ADMINSERVER_ENABLED|AUTOPURGE_\\w+)");
        ClusterBuilder builder = Cluster.builder().brokers(0).seed(Settings.seed());
        CONFIGS.forEach((variable, name) -> recipe.takeVariable("ZOO_" + variable)
                .or(() -> recipe.takeVariable("ZOOKEEPER_" + variable))
                .ifPresent(value -> builder.quorumConfig(name, value)));
        recipe.takeVariable("ZOO_CFG_EXTRA").stream()
                .flatMap(Pattern.compile("\\s+")::splitAsStream)
                .map(pair -> pair.split("=", 2))
                .forEach(pair -> builder.quorumConfig(pair[0], pair[pair.length - 1]));
        int port = WrongInputException.number(
                "ZOOKEEPER_CLIENT_PORT",
                recipe.takeVariable("ZOOKEEPER_CLIENT_PORT").orElse("2181"));
        recipe.tolerateVariables(
                "KAFKA_(HEAP_OPTS|JMX_\\w+)=.*|ZOO_(HEAP_SIZE|LOG_LEVEL|DATA_(LOG_)?DIR)=.*|ZOO_STANDALONE_ENABLED=true");
        recipe.requireAllTaken();
        return new ZooKeeperServers(builder.start(), port);
    }

    @Override
    public String description() {
        return "ZooKeeper 3.9";
    }

    @Override
    public Optional<RunningCluster> cluster() {
        return Optional.of(ensemble);
    }

    @Override
    public Map<Integer, String> addresses() {
        return Map.of(port, ensemble.quorumConnectString());
    }

    @Override
    public Map<String, Program> programs() {
        return Map.of("zookeeper-shell", new MetadataShells(ensemble)::zookeeper);
    }

    @Override
    public List<String> log() {
        return List.of("binding to port 0.0.0.0/0.0.0.0:" + port, "Started AdminServer");
    }
}
