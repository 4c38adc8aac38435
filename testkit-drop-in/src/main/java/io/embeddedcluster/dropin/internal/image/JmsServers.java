package io.embeddedcluster.dropin.internal.image;

import io.embeddedcluster.dropin.internal.served.Settings;
import io.embeddedcluster.jms.JmsBroker;
import io.embeddedcluster.jms.JmsCluster;
import io.embeddedcluster.world.RunningCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** One broker instead of a container of Artemis or of ActiveMQ Classic. Only this class needs testkit-jms. */
record JmsServers(JmsCluster jms) implements Servers {
    /** The ports of OpenWire and CORE, of AMQP, and of STOMP. */
    private static final List<Integer> PORTS = List.of(61616, 5672, 61613);

    static Servers start(Recipe recipe) {
        recipe.requireCommand("run|activemq console");
        recipe.dropVariables(
                "ANONYMOUS_LOGIN|ARTEMIS_(USER|PASSWORD)|ACTIVEMQ_(CONNECTION|WEB|JMX)_(USER|PASSWORD)|ACTIVEMQ_OPTS\\w*");
        recipe.tolerateVariables(
                "JAVA_ARGS_APPEND=.*|EXTRA_ARGS=(\\s*--(nio|aio|mapped|no-autotune|no-fsync|relax-jolokia|no-web|silent|force|allow-anonymous|no-(mqtt|hornetq)-acceptor|(http-host|http-port|host|name|java-memory)[ =]+\\S+))*\\s*");
        recipe.requireAllTaken();
        JmsBroker broker = recipe.image().is("apache/.*artemis") ? JmsBroker.ARTEMIS : JmsBroker.CLASSIC;
        return new JmsServers(JmsCluster.builder()
                .broker(broker)
                .nodes(1)
                .seed(Settings.seed())
                .start());
    }

    @Override
    public String description() {
        return (jms.broker() == JmsBroker.ARTEMIS ? "Artemis" : "ActiveMQ Classic") + ", which accepts each login";
    }

    @Override
    public Optional<RunningCluster> cluster() {
        return Optional.of(jms);
    }

    @Override
    public Map<Integer, String> addresses() {
        return PORTS.stream().collect(Collectors.toMap(port -> port, port -> jms.addresses()));
    }

    @Override
    public List<String> log() {
        return jms.broker() == JmsBroker.ARTEMIS
                ? List.of(
                        "INFO  [org.apache.activemq.artemis.core.server] AMQ221020: Started NIO Acceptor at 0.0.0.0:61616",
                        "AMQ221007: Server is now active",
                        "INFO  [org.apache.activemq.artemis.core.server] AMQ221007: Server is now live",
                        "AMQ241001: HTTP Server started",
                        "INFO  [org.apache.activemq.artemis] AMQ241004: Artemis Console available")
                : List.of(
                        " INFO | Listening for connections at: tcp://localhost:61616",
                        " INFO | Connector openwire started",
                        "Apache ActiveMQ (localhost) started");
    }
}
