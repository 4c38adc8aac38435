package io.embeddedcluster.dropin.internal.image;

import io.embeddedcluster.dropin.internal.served.KafkaReleases;
import io.embeddedcluster.dropin.internal.served.Settings;
import io.embeddedcluster.jms.JmsBroker;
import io.embeddedcluster.jms.JmsCluster;
import io.embeddedcluster.jms.JmsClusterBuilder;
import io.embeddedcluster.jms.internal.library.Brokers;
import io.embeddedcluster.jms.internal.library.Library;
import io.embeddedcluster.world.RunningCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** One broker instead of a container of Artemis or of ActiveMQ Classic. Only this class needs testkit-jms. */
record JmsServers(JmsCluster jms, String description) implements Servers {
    /** The ports of OpenWire and CORE, of AMQP, and of STOMP. */
    private static final List<Integer> PORTS = List.of(61616, 5672, 61613);

    // Reference drop-in#releases: Artemis, ActiveMQ Classic | Artemis 2.58, Classic 6.4 | To run another release,
    // unpack it, and [give the testkit its folder](jms.md#another-release-of-the-broker)
    static Servers start(Recipe recipe) {
        boolean isArtemis = recipe.image().is("apache/.*artemis");
        Library library = isArtemis ? Library.ARTEMIS : Library.CLASSIC;
        // The open library serves the start too.
        try (Brokers brokers = new Brokers(library, Map.of())) {
            String name = (isArtemis ? "Artemis " : "ActiveMQ Classic ") + brokers.version();
            int release = KafkaReleases.number(brokers.version());
            Releases.require(
                    recipe.image(),
                    recipe.image().release().stream().allMatch(tag -> ImageName.covers(tag, release)),
                    "an image of " + name + ", or the folder of your release in " + library.homeSetting());
            return new JmsServers(builder(recipe, isArtemis).start(), name);
        }
    }

    // Reference drop-in#images: `apache/activemq-artemis`, `apache/artemis` | an Artemis broker, if you add the
    // dependency [`testkit-jms`](../jms.md) | Clients must log in with the values of `ARTEMIS_USER` and
    // `ARTEMIS_PASSWORD`, which are both `artemis` by default. With `ANONYMOUS_LOGIN=true`, they need no login
    // Reference drop-in#images: `apache/activemq`, `apache/activemq-classic` | an ActiveMQ Classic broker, if you add
    // the dependency [`testkit-jms`](../jms.md) | Clients must log in only if you set `ACTIVEMQ_CONNECTION_USER` and
    // `ACTIVEMQ_CONNECTION_PASSWORD`
    private static JmsClusterBuilder builder(Recipe recipe, boolean isArtemis) {
        recipe.requireCommand("run|activemq console");
        JmsClusterBuilder builder = JmsCluster.builder()
                .broker(isArtemis ? JmsBroker.ARTEMIS : JmsBroker.CLASSIC)
                .seed(Settings.seed());
        // The script of each image reads only its own variables. Artemis takes a wrong login for the login of a guest,
        // if it has guests.
        if (!isArtemis) {
            recipe.takeVariable("ACTIVEMQ_CONNECTION_USER")
                    .filter(user -> !user.isEmpty())
                    .ifPresent(user -> builder.login(
                            user,
                            recipe.takeVariable("ACTIVEMQ_CONNECTION_PASSWORD").orElse("")));
        } else if (!recipe.takeVariable("ANONYMOUS_LOGIN").orElse("").equalsIgnoreCase("true")) {
            builder.login(
                    recipe.takeVariable("ARTEMIS_USER").orElse("artemis"),
                    recipe.takeVariable("ARTEMIS_PASSWORD").orElse("artemis"));
        }
        recipe.dropVariables(
                "ANONYMOUS_LOGIN|ARTEMIS_(USER|PASSWORD)|ACTIVEMQ_(CONNECTION|WEB|JMX)_(USER|PASSWORD)|ACTIVEMQ_OPTS\\w*");
        recipe.tolerateVariables(
                "JAVA_ARGS_APPEND=.*|EXTRA_ARGS=(\\s*--(nio|aio|mapped|no-autotune|no-fsync|relax-jolokia|no-web|silent|force|allow-anonymous|no-(mqtt|hornetq)-acceptor|(http-host|http-port|host|name|java-memory)[ =]+\\S+))*\\s*");
        recipe.requireAllTaken();
        return builder;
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
