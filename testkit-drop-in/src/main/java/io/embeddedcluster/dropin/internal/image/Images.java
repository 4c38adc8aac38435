package io.embeddedcluster.dropin.internal.image;

import io.embeddedcluster.dropin.internal.served.Settings;
import io.embeddedcluster.sql.internal.server.PostgresPrograms;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The images that this module serves. */
public final class Images {

    static final String KAFKA = "apache/kafka(-native)?|confluentinc/(cp-kafka|confluent-local)|bitnami(legacy)?/kafka";
    static final String ZOOKEEPER = "zookeeper|confluentinc/cp-zookeeper|bitnami(legacy)?/zookeeper";
    static final String JMS = "apache/(activemq|activemq-classic|activemq-artemis|artemis)";
    private static final String REDIS = "(bitnami(legacy)?/)?redis";
    static final String VALKEY = "(valkey|bitnami(legacy)?)/valkey";

    private static final String RABBITMQ = "rabbitmq|heidiks/rabbitmq-delayed-message-exchange";

    /** The servers of one system can connect to each other. */
    private static final List<String> SYSTEMS =
            List.of(KAFKA + "|" + KafkaServers.REDPANDA + "|" + ZOOKEEPER, REDIS + "|" + VALKEY, RABBITMQ, JMS);

    private Images() {}

    /** {@return whether a container may connect to a broker} A database does not, and neither does a broker of another system. */
    public static boolean mayUse(ImageName client, ImageName broker) {
        return DatabaseImage.of(client).isEmpty()
                && SYSTEMS.stream().filter(client::is).allMatch(broker::is);
    }

    /** {@return the function that starts servers instead of an image; it throws an {@link IllegalArgumentException} if it refuses the recipe} */
    public static Optional<Function<Recipe, Servers>> find(ImageName image) {
        Map<String, Function<Recipe, Servers>> all = Map.of(
                KAFKA + "|" + KafkaServers.REDPANDA,
                KafkaServers::start,
                ZOOKEEPER,
                ZooKeeperServers::start,
                RegistryServers.IMAGE,
                RegistryServers::start,
                REDIS + "|" + VALKEY,
                RedisServers::start,
                "grokzen/redis-cluster",
                RedisServers::startCluster,
                RABBITMQ,
                RabbitServers::start,
                JMS,
                Images::startJms,
                "postgres",
                PostgresServers::start,
                "shopify/toxiproxy",
                ProxyServers::new,
                "testcontainers/ryuk",
                recipe -> new ReaperServers());
        return all.entrySet().stream()
                .filter(entry -> image.is(entry.getKey()) && lack(image).isEmpty())
                .map(Map.Entry::getValue)
                .findFirst();
    }

    /** {@return what the user must add, so that this module can serve an image} */
    public static Optional<String> lack(ImageName image) {
        return Optional.of(PostgresPrograms.EXPECTED).filter(any -> image.is("postgres") && !PostgresPrograms.exist());
    }

    /** {@return whether the image runs in Docker if there is a Docker} It serves other containers, or its version or its addresses matter. */
    public static boolean prefersDocker(ImageName image) {
        return image.is("shopify/toxiproxy|postgres|grokzen/redis-cluster|" + RegistryServers.IMAGE) || isReaper(image);
    }

    /** {@return whether Testcontainers itself starts this image, to remove the other containers after the tests} */
    public static boolean isReaper(ImageName image) {
        return image.is("testcontainers/ryuk");
    }

    /** {@return whether the image has another major release than Redis 7, of which our servers have only a part} */
    public static boolean differs(ImageName image) {
        int major = image.release().orElse(0) / 100;
        return (image.is(REDIS) && major != 7) || (image.is(VALKEY) && major != 7 && major != 8);
    }

    /** {@return a container without a server} */
    public static Servers empty() {
        return new EmptyServers("an empty container", List.of());
    }

    private static Servers startJms(Recipe recipe) {
        if (!Settings.has("io.embeddedcluster.jms.JmsCluster")) {
            throw new IllegalArgumentException(
                    "a JMS broker (expected: the test dependency io.embeddedcluster:testkit-jms, in the version of testkit-drop-in)");
        }
        return JmsServers.start(recipe);
    }
}
